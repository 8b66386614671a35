package cache

import (
	"context"
	"io"
	"sync"
	"time"

	"github.com/streamgate/streamgate/edge/content/priority"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// fill is a blob that is arriving: a growing buffer and the readers that follow it. Visible bytes
// never change, so readers may keep slices of them.
type fill struct {
	blob    model.Blob
	done    chan struct{} // closed when it has ended, successfully or not
	cancel  context.CancelFunc
	fetch   *priority.Fetch
	silence *time.Timer // cancels the fill
	trusted bool        // some of it came from an origin; used only by the goroutine of the fill

	mu       sync.Mutex // guards the rest
	buf      []byte
	visible  int           // bytes that readers may have
	verified int           // bytes of complete blocks with the right hash
	more     chan struct{} // closed and replaced when visible or verified grows
	err      error
	waiting  int           // callers whose context has not ended
	stops    []func() bool // each stops watching a caller's context
}

func newFill(b model.Blob, fetch *priority.Fetch, cancel context.CancelFunc) *fill {
	silence := time.AfterFunc(fillSilence, func() {
		if fetch.Urgent() { // otherwise it may be waiting for its turn
			cancel()
		}
	})
	return &fill{blob: b, fetch: fetch, cancel: cancel, silence: silence, done: make(chan struct{}), more: make(chan struct{})}
}

// add appends bytes of the next block. If visible is true, readers get them at once.
func (f *fill) add(p []byte, visible bool) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if int64(len(f.buf)+len(p)) > f.blob.Size {
		return fault.New("edge/content/cache.fill", fault.Corrupt, "blob %s is longer than %d bytes", f.blob.CID, f.blob.Size)
	}
	if f.buf == nil {
		f.buf = make([]byte, 0, f.blob.Size) // never reallocated, because readers hold slices
	}
	f.buf = append(f.buf, p...)
	f.silence.Reset(fillSilence)
	if visible {
		f.visible = len(f.buf)
		f.wake()
	}
	return nil
}

// addVerified appends a verified block. If it is the whole blob, it is not copied.
func (f *fill) addVerified(p []byte) error {
	f.mu.Lock()
	whole := len(f.buf) == 0 && int64(len(p)) == f.blob.Size
	if whole {
		f.buf = p[:len(p):len(p)]
	}
	f.mu.Unlock()
	if !whole {
		if err := f.add(p, false); err != nil {
			return err
		}
	}
	f.markVerified()
	return nil
}

// show makes all bytes so far visible.
func (f *fill) show() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.visible = len(f.buf)
	f.wake()
}

// truncate discards bytes that are not visible.
func (f *fill) truncate(to int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.buf = f.buf[:to]
}

// markVerified makes all bytes so far verified, and visible.
func (f *fill) markVerified() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.visible, f.verified = len(f.buf), len(f.buf)
	f.wake()
}

// wake wakes the readers. The caller holds f.mu.
func (f *fill) wake() {
	close(f.more)
	f.more = make(chan struct{})
}

func (f *fill) len() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return len(f.buf)
}

// addWaiter counts a caller until its ctx ends. It arranges for abandoned to be called if the last
// caller leaves before the fill has ended.
func (f *fill) addWaiter(ctx context.Context, abandoned func()) {
	viewer := !isPrefetch(ctx)
	if viewer {
		if !f.fetch.Urgent() { // it may have waited for its turn until now
			f.silence.Reset(fillSilence)
		}
		f.fetch.Join()
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	f.waiting++
	stop := context.AfterFunc(ctx, func() {
		if viewer {
			f.fetch.Leave()
		}
		f.mu.Lock()
		f.waiting--
		last := f.waiting == 0
		f.mu.Unlock()
		if last {
			abandoned()
		}
	})
	f.stops = append(f.stops, stop)
}

// isAbandoned reports whether nobody waits for the fill and, unless room is scarce, less than half of it has arrived.
func (f *fill) isAbandoned(scarce bool) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.waiting == 0 && (scarce || int64(len(f.buf)) < f.blob.Size/2)
}

// hadSeveralWaiters reports whether more than one caller has waited.
func (f *fill) hadSeveralWaiters() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return len(f.stops) > 1
}

func (f *fill) finish(err error) {
	f.silence.Stop()
	f.fetch.Done()

	f.mu.Lock()
	f.err = err
	stops := f.stops
	f.stops = nil
	f.mu.Unlock()
	close(f.done)
	for _, stop := range stops {
		stop()
	}
}

func (f *fill) failure() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.err
}

// next returns the visible bytes of [off, end), and waits until there is at least one. It holds
// back the last byte until all are verified. Otherwise, a client that had received as many bytes
// as promised would accept them, however the response ended.
func (f *fill) next(ctx context.Context, off, end int64) ([]byte, error) {
	for {
		f.mu.Lock()
		visible, verified, more, err := f.buf[:f.visible], int64(f.verified), f.more, f.err
		f.mu.Unlock()
		if err != nil {
			return nil, err
		}
		limit := min(int64(len(visible)), end)
		if limit == end && verified < end {
			limit--
		}
		if limit > off {
			return visible[off:limit], nil
		}
		select {
		case <-more:
		case <-f.done:
			// After a success, all bytes are visible, so the next iteration returns them.
			if err := f.failure(); err == nil && int64(f.len()) < end {
				return nil, io.ErrUnexpectedEOF
			}
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}
