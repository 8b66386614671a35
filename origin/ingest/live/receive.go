package live

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

// received is a frame from the encoder.
type received struct {
	encoder.Frame
	waited time.Duration // how long the origin waited for it
	sentAt time.Time     // an estimate
}

// receive returns why the broadcast has ended, once its segments are stored. One connection can feed any number of
// rehearsals, and then the show. Each begins as if the encoder had just connected.
func (b *broadcast) receive(ctx context.Context) error {
	err := b.conn.Accept()
	for err == nil {
		var o opening
		if o, err = b.probe(); err != nil {
			break
		}
		if b.isRehearsal(b.unread[0]) {
			err = b.rehearse(ctx, o)
		} else {
			err = b.perform(ctx, o)
		}
	}
	return err
}

// next returns the next frame.
func (b *broadcast) next() (received, error) {
	if len(b.unread) > 0 {
		f := b.unread[0]
		b.unread = b.unread[1:]
		return f, nil
	}
	since := time.Now()
	b.waiting.Store(&since)
	f, err := b.conn.Next()
	if err != nil {
		return received{}, err
	}
	b.waiting.Store(nil)
	b.show.shows.Metrics.bytes.Add(float64(len(f.Data)))
	now := time.Now()
	return received{Frame: f, waited: now.Sub(since), sentAt: b.backlog.sentAt(f, now)}, nil
}

// putBack makes next return these frames again.
func (b *broadcast) putBack(frames ...received) {
	b.unread = append(frames, b.unread...)
}

// rehearse feeds one rehearsal. It returns nil if the stream goes on in another, or in the show.
func (b *broadcast) rehearse(ctx context.Context, o opening) error {
	s := b.show.shows
	r, err := newRehearsal(b.show.id, s.cfg)
	if err != nil {
		return cannotStore(err)
	}
	s.rehearsals.add(r)
	defer s.rehearsals.finish(r)
	p, err := b.startPacker(ctx, r, o)
	if err != nil {
		return err
	}
	err = b.feed(p, o, limits{rehearsal: true}, func(f received) bool {
		canBeginWith := f.Key && (!f.Sound || !p.mender.Moving())
		return canBeginWith && (r.isFull() || !b.isRehearsal(f))
	})
	if err == nil || errors.Is(err, errTooLong) {
		_ = p.close(true) // a rehearsal that loses its last segment must not hold up the show
		return nil
	}
	return cmp.Or(p.close(errors.Is(err, encoder.ErrGone)), err)
}

// perform feeds the show. It returns nil if the creator has gone back to rehearsing before the first segment.
func (b *broadcast) perform(ctx context.Context, o opening) error {
	p, err := b.startPacker(ctx, b.show, o)
	if err != nil {
		return err
	}
	err = b.feed(p, o, limits{}, func(received) bool {
		return p.next.segment == 0 && b.show.updateCue().rehearses
	})
	return cmp.Or(p.close(errors.Is(err, encoder.ErrGone) || errors.Is(err, errTooLong)), err)
}

// feed passes frames to a packer, from the first that the probe has put back. If stopsAt is true for a frame, feed
// puts that frame back and returns nil.
func (b *broadcast) feed(p *packer, o opening, l limits, stopsAt func(received) bool) error {
	l.Config = b.show.shows.cfg
	l.at = p.start
	for {
		f, err := b.next()
		if err != nil {
			return err
		}
		if stopsAt(f) {
			b.putBack(f)
			return nil
		}
		f.At = p.timeline.Place(f.Frame, f.waited)
		if err := l.check(f.Frame); err != nil {
			return err
		}
		if o.excludes(p.start - f.At) {
			continue
		}
		if err := p.add(f.Frame); err != nil {
			return err
		}
	}
}
