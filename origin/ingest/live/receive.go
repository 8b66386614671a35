package live

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/streamgate/streamgate/origin/ingest/cutter"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

// probeLength is how much of a stream is read until a track counts as missing.
const probeLength = 2 * time.Second

// received is a frame from the encoder.
type received struct {
	encoder.Frame
	waited time.Duration // how long the origin waited for it
	sentAt time.Time     // an estimate
	probed bool          // the probe has read it, so its Format may still lack a track
}

// receive returns why the broadcast has ended, once its segments are stored. One connection can feed any number of
// rehearsals, and then the show. Each begins as if the encoder had just connected.
func (b *broadcast) receive(ctx context.Context) error {
	err := b.conn.Accept()
	for err == nil {
		var format encoder.Format
		if format, err = b.probe(); err != nil {
			break
		}
		if b.isRehearsal(b.unread[0]) {
			err = b.rehearse(ctx, format)
		} else {
			err = b.perform(ctx, format)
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

// probe reads frames until the tracks are known. It puts back those from the first that a player can begin with.
func (b *broadcast) probe() (format encoder.Format, err error) {
	const maxFrames = 4096
	var frames []received
	size, limit := int64(0), b.show.shows.cfg.MaxBitrate/8*int64(probeLength.Seconds()+burstSeconds)
	var longestStall time.Duration // a stalled uplink must not be blamed on the key frame interval
	for began := time.Now(); time.Since(began) < maxWithout+longestStall && len(frames) < maxFrames; {
		f, err := b.next()
		if err != nil {
			return format, err
		}
		longestStall = max(longestStall, f.waited)
		format = f.Format
		needsKeyFrame := format.HasPicture() && (len(frames) == 0 || frames[0].Sound)
		if needsKeyFrame {
			frames = nil
			if f.Sound || !f.Key {
				continue
			}
		}
		f.probed = true
		frames = append(frames, f)
		size += int64(len(f.Data))
		hasBothTracks := format.HasPicture() && format.HasSound()
		if hasBothTracks || (f.At-frames[0].At).Abs() >= probeLength || size > limit {
			b.putBack(frames...)
			return format, nil
		}
	}
	return format, refusal("the encoder sent no key frame: set its key frame interval to 2 s")
}

// rehearse feeds one rehearsal. It returns nil if the stream goes on in another, or in the show.
func (b *broadcast) rehearse(ctx context.Context, format encoder.Format) error {
	s := b.show.shows
	r, err := newRehearsal(b.show.id, s.cfg)
	if err != nil {
		return cannotStore(err)
	}
	s.rehearsals.add(r)
	defer s.rehearsals.finish(r)
	p, err := b.show.startPacker(ctx, r, format)
	if err != nil {
		return err
	}
	err = b.feed(p, limits{rehearsal: true, format: format}, func(f received) bool {
		if !f.probed && tracksOf(f.Format) != tracksOf(format) {
			return true
		}
		canBeginWith := !format.HasPicture() || (f.Key && !f.Sound)
		return canBeginWith && (r.isFull() || !b.isRehearsal(f))
	})
	if err == nil || errors.Is(err, errTooLong) {
		_ = p.close(true) // a rehearsal that loses its last segment must not hold up the show
		return nil
	}
	return cmp.Or(p.close(errors.Is(err, encoder.ErrGone)), err)
}

// perform feeds the show. It returns nil if the creator has gone back to rehearsing before the first segment.
func (b *broadcast) perform(ctx context.Context, format encoder.Format) error {
	p, err := b.show.startPacker(ctx, b.show, format)
	if err != nil {
		return err
	}
	err = b.feed(p, limits{format: format}, func(received) bool {
		return p.next.segment == 0 && b.show.updateCue().rehearses
	})
	return cmp.Or(p.close(errors.Is(err, encoder.ErrGone) || errors.Is(err, errTooLong)), err)
}

// feed passes frames to a packer, from the first that the probe has put back. If stopsAt is true for a frame, feed
// puts that frame back and returns nil.
func (b *broadcast) feed(p *packer, l limits, stopsAt func(received) bool) error {
	timeline := cutter.NewTimeline(b.unread[0].At, p.start)
	l.Config = b.show.shows.cfg
	l.at, l.picture = p.start, p.start
	for {
		f, err := b.next()
		if err != nil {
			return err
		}
		if stopsAt(f) {
			b.putBack(f)
			return nil
		}
		hasTrack := (f.Sound && l.format.HasSound()) || (!f.Sound && l.format.HasPicture())
		if !hasTrack {
			b.show.warn("tracks", "a track began more than 2 s after the other, so the show has only "+tracksOf(l.format))
			continue
		}
		if f.probed {
			f.waited = maxWithout // encoders send their first frames in a burst
		}
		f.At = timeline.Place(f.Frame, f.waited)
		if err := l.check(f.Frame); err != nil {
			return err
		}
		if err := p.add(f.Frame); err != nil {
			return err
		}
	}
}
