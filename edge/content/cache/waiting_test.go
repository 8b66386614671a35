package cache_test

import (
	"bytes"
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// steps is a source. Each call of Fetch runs the next function that the test sends.
type steps chan func(ctx context.Context, w cache.Sink) error

func (s steps) Fetch(ctx context.Context, _ model.Blob, _ int, w cache.Sink) error {
	select {
	case step := <-s:
		return step(ctx, w)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// sends writes a block in parts and verifies it.
func sends(parts ...string) func(context.Context, cache.Sink) error {
	return func(_ context.Context, w cache.Sink) error {
		for _, p := range parts {
			if _, err := w.Write([]byte(p)); err != nil {
				return err
			}
		}
		return w.Prove()
	}
}

const text = "0123456789"

// stepped runs a cache with steps as its source. The returned blob contains text.
func stepped(t *testing.T) (*cache.Cache, steps, model.Blob) {
	t.Helper()
	s := make(steps)
	c, stop := runWith(t, cache.Config{MemoryBytes: 1 << 20}, s)
	t.Cleanup(stop)
	return c, s, (&source{blocks: map[string][]byte{}}).add(t, []byte(text))
}

func TestFillEndsWhenNobodyWaitsForIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, s, b := stepped(t)
		viewer, cancelViewer := context.WithCancel(t.Context())
		prefetching, cancelPrefetch := context.WithCancel(t.Context())
		if _, _, err := c.Open(viewer, b); err != nil {
			t.Fatal(err)
		}
		prefetch := make(chan error, 1)
		go func() { prefetch <- c.Fill(prefetching, b) }()
		ended, left := make(chan struct{}), make(chan struct{})
		s <- func(ctx context.Context, w cache.Sink) error {
			w.Trust()
			if _, err := w.Write([]byte("0123")); err != nil {
				return err
			}
			<-left
			synctest.Wait()
			if ctx.Err() != nil {
				t.Error("the fill ended while the prefetch waits for it")
			}
			cancelPrefetch()
			<-ctx.Done()
			if errors.Is(ctx.Err(), context.DeadlineExceeded) {
				t.Error("the fill ended only with its timeout")
			}
			close(ended)
			return ctx.Err()
		}
		synctest.Wait()
		if n := c.Waiting(b.CID); n != 2 {
			t.Fatalf("%d wait for the fill, want the viewer and the prefetch", n)
		}
		cancelViewer()
		close(left)
		<-ended
		if err := <-prefetch; err == nil {
			t.Error("the cancelled prefetch succeeded")
		}
		go func() { s <- sends(text) }()
		if got, outcome, err := read(t, c, b); err != nil || string(got) != text || outcome != cache.Miss {
			t.Errorf("the next reader: %q, %s, %v", got, outcome, err)
		}
	})
}

// countingWriter sends its total after each write.
type countingWriter struct {
	n   int
	got chan int
}

func (k *countingWriter) Write(p []byte) (int, error) {
	k.n += len(p)
	k.got <- k.n
	return len(p), nil
}

func TestLastByteIsHeldBackUntilAllAreVerified(t *testing.T) {
	c, s, b := stepped(t)
	o, _, err := c.Open(t.Context(), b)
	if err != nil {
		t.Fatal(err)
	}
	k := &countingWriter{got: make(chan int, len(text))}
	go func() {
		s <- func(_ context.Context, w cache.Sink) error {
			w.Trust()
			if _, err := w.Write([]byte("012345678x")); err != nil { // the right size, but wrong bytes
				return err
			}
			if n := <-k.got; n != len(text)-1 {
				t.Errorf("a reader had %d of %d bytes before they were verified", n, len(text))
			}
			return w.Prove()
		}
	}()
	if n, err := o.CopyTo(t.Context(), k, 0, o.Size()); fault.KindOf(err) != fault.Corrupt {
		t.Errorf("%d bytes, %v", n, err)
	}
}

// cancelled returns a context that has ended.
func cancelled() context.Context {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	return ctx
}

func TestHalfFinishedFillContinuesWithoutReaders(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, s, b := stepped(t)
		viewer, cancelViewer := context.WithCancel(t.Context())
		o, _, err := c.Open(viewer, b)
		if err != nil {
			t.Fatal(err)
		}
		s <- func(ctx context.Context, w cache.Sink) error {
			w.Trust()
			if _, err := w.Write([]byte("012345")); err != nil {
				return err
			}
			cancelViewer()
			synctest.Wait()
			if ctx.Err() != nil {
				t.Error("the fill ended although more than half had arrived")
			}
			return sends("6789")(ctx, w)
		}
		if got, err := o.Bytes(t.Context()); err != nil || string(got) != text {
			t.Fatalf("%q, %v", got, err)
		}
		c.AwaitFills()
		if _, outcome, err := c.Open(t.Context(), b); err != nil || outcome != cache.Hit {
			t.Errorf("%s, %v", outcome, err)
		}
	})
}

func TestMissingBlobIsNotRequestedAgainAtOnce(t *testing.T) {
	c, s, b := stepped(t)
	go func() {
		s <- func(context.Context, cache.Sink) error { return fault.New("origin", fault.NotFound, "no such block") }
	}()
	if _, _, err := read(t, c, b); fault.KindOf(err) != fault.NotFound {
		t.Fatal(err)
	}
	if _, _, err := c.Open(t.Context(), b); fault.KindOf(err) != fault.NotFound { // a second call of Fetch would hang
		t.Errorf("second attempt: %v", err)
	}
}

func TestBytesOfAnotherEdgeAreVisibleOnceVerified(t *testing.T) {
	c, s, b := stepped(t)
	o, _, err := c.Open(t.Context(), b)
	if err != nil {
		t.Fatal(err)
	}
	s <- func(ctx context.Context, w cache.Sink) error {
		if _, err := w.Write([]byte("01234XXXXX")); err != nil {
			return err
		}
		if err := o.Ready(cancelled()); err == nil {
			t.Error("a reader has unverified bytes")
		}
		if err := w.Prove(); fault.KindOf(err) != fault.Corrupt {
			t.Errorf("wrong bytes: %v", err)
		}
		if err := w.Restart(); err != nil {
			return err
		}
		return sends("01234", "56789")(ctx, w)
	}
	var got bytes.Buffer
	if _, err := o.CopyTo(t.Context(), &got, 0, b.Size); err != nil || got.String() != text {
		t.Errorf("%q, %v", got.String(), err)
	}
}

func TestVisibleBytesCannotBeDiscarded(t *testing.T) {
	c, s, b := stepped(t)
	o, _, err := c.Open(t.Context(), b)
	if err != nil {
		t.Fatal(err)
	}
	s <- func(_ context.Context, w cache.Sink) error {
		w.Trust()
		if _, err := w.Write([]byte("01")); err != nil {
			return err
		}
		if err := o.Ready(t.Context()); err != nil {
			t.Errorf("bytes of an origin are not visible: %v", err)
		}
		return w.Restart()
	}
	if _, err := o.Bytes(t.Context()); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("after Restart: %v", err)
	}
}

func TestUnverifiedBlockIsRejected(t *testing.T) {
	c, s, b := stepped(t)
	go func() {
		s <- func(_ context.Context, w cache.Sink) error { _, err := w.Write([]byte(text)); return err }
	}()
	if got, _, err := read(t, c, b); err == nil {
		t.Errorf("%q was accepted", got)
	}
}
