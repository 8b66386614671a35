package live

import (
	"context"
	"encoding/gob"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
)

const retryAfter = 250 * time.Millisecond

// stream is an origin's answer with the heads of a show.
type stream struct {
	io.Closer
	in        *gob.Decoder
	withBytes bool
	head      *hls.Head // the last one that was read
}

// follow keeps a view current. Without an origin, viewers keep what is known, marked as interrupted.
func (s *Shows) follow(ctx context.Context, f *follower) {
	s.following.Add(1)
	defer s.following.Add(-1)
	defer s.followed.Delete(f.id)

	for ctx.Err() == nil && !f.idle() {
		if h := f.view.Load().Head; h == nil || !h.Ended {
			err := s.read(ctx, f)
			if h = f.view.Load().Head; err != nil && h != nil && !h.Interrupted && ctx.Err() == nil {
				s.log.Warn("stream of a show lost: retrying", zap.String("video", string(f.id)), zap.Error(err))
				h = h.Clone()
				h.Interrupted = true
				f.publish(h)
			}
		}
		select {
		case <-ctx.Done():
		case <-time.After(retryAfter):
		}
	}
}

// read publishes heads until the show ends or has no viewers. When this edge becomes the relay or ceases to be, it opens
// the other kind of stream before it closes the present one, so that playlists do not pause.
func (s *Shows) read(ctx context.Context, f *follower) error {
	var tasks sync.WaitGroup
	defer tasks.Wait()
	ctx, cancel := context.WithCancel(ctx) // ends all streams
	defer cancel()

	current, err := s.open(ctx, f, s.needsBytes(f))
	if err != nil {
		return err
	}
	f.getsBytes.Store(current.withBytes)
	tasks.Go(func() { s.keepDeputy(ctx, f) })

	var other chan *stream // nil unless one is being opened; it yields nil if that fails
	for !f.idle() {
		if err := s.show(f, current.head); err != nil || current.head.Ended {
			return err
		}

		if wanted := s.needsBytes(f); other == nil && wanted != current.withBytes {
			opened := make(chan *stream, 1)
			other = opened
			tasks.Go(func() {
				next, _ := s.open(ctx, f, wanted) // the next head causes another attempt
				opened <- next
			})
		}

		if err := current.next(); err != nil {
			return err
		}
		select {
		case next := <-other:
			other = nil
			current = f.changeTo(next, current)
		default:
		}
	}
	return nil
}

// open reads the first head of a new stream, which is closed when ctx ends.
func (s *Shows) open(ctx context.Context, f *follower, withBytes bool) (*stream, error) {
	body, err := s.upstream.FollowShow(ctx, f.id, withBytes)
	if err != nil {
		return nil, err
	}

	closeOnce := sync.OnceValue(body.Close)
	stop := context.AfterFunc(ctx, func() { _ = closeOnce() })
	opened := &stream{in: gob.NewDecoder(counted{body, &f.received}), withBytes: withBytes}
	opened.Closer = closerFunc(func() error {
		stop()
		return closeOnce()
	})

	if err := opened.next(); err != nil {
		_ = opened.Close() // it has failed already
		return nil, err
	}
	return opened, nil
}

func (st *stream) next() error {
	head := new(hls.Head)
	if err := st.in.Decode(head); err != nil {
		return err
	}
	if err := head.Complete(st.head); err != nil {
		return err
	}

	st.head = head
	return nil
}

// changeTo returns the stream to continue with, and closes the other. A new one must first catch up, because a playlist
// may not shrink.
func (f *follower) changeTo(next, current *stream) *stream {
	if next == nil {
		return current
	}
	for isBehind(next.head, current.head) {
		if next.next() != nil {
			_ = next.Close() // it has failed already
			return current
		}
	}

	_ = current.Close() // nothing more is read
	keepOlderParts(next.head, current.head)
	f.changedAt.setNow()
	f.getsBytes.Store(next.withBytes)
	return next
}

// keepOlderParts gives the head of a new stream the parts that playlists have dropped, and that players may still request.
func keepOlderParts(h, old *hls.Head) {
	for r := range min(len(h.Parts), len(old.Parts)) {
		if len(h.Parts[r]) == 0 {
			continue
		}
		if last := old.Part(r, h.Parts[r][0].ID-1); last != nil {
			h.Parts[r] = slices.Concat(old.Parts[r][:last.ID-old.Parts[r][0].ID+1], h.Parts[r])
		}
	}
}

// isBehind reports whether a head lacks parts that another has.
func isBehind(h, other *hls.Head) bool {
	if h.Ended || h.Run != other.Run {
		return !h.Ended && h.Run < other.Run
	}

	for r := range min(len(h.Parts), len(other.Parts)) {
		if h.NextID(r) < other.NextID(r) {
			return true
		}
	}
	return false
}

// show makes a head the newest view.
func (s *Shows) show(f *follower, head *hls.Head) error {
	if shown := f.view.Load().Head; shown != nil && head.Run < shown.Run && head.Interrupted && !head.Ended {
		return fault.New("edge/content/live.read", fault.Stale, "the origin has run %d, not %d", head.Run, shown.Run)
	}

	f.publish(head)
	s.fetchAhead(f)
	return nil
}

type closerFunc func() error

func (f closerFunc) Close() error { return f() }

// counted counts the bytes that are read.
type counted struct {
	io.Reader
	bytes *atomic.Int64
}

func (c counted) Read(p []byte) (int, error) {
	n, err := c.Reader.Read(p)
	c.bytes.Add(int64(n))
	return n, err
}
