package client

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// defaultGiveUp is how long a transfer is retried while no byte gets through.
	defaultGiveUp = 2 * time.Minute
	// stall ends a request when no byte has moved for this long. It is longer than an answer
	// may take, and longer than a server waits for the next byte.
	stall = 45 * time.Second
)

var errStalled = errors.New("no byte was transferred for " + stall.String())

// Watch has callbacks for the progress of a long transfer; nil ones are skipped. Moved and
// Checked may be called from any goroutine.
type Watch struct {
	// Moved reports how many bytes were transferred. The number can fall if bytes were lost
	// on the way.
	Moved func(done, total int64)
	// Checked reports the bytes of an archive that the origin has imported so far or, while a
	// long precheck runs, the bytes that were sent for it.
	Checked func(done, total int64)
	// Waiting reports an error and how long it is until the next attempt.
	Waiting func(err error, wait time.Duration)
	// Note gets messages to show to the person who is waiting.
	Note func(text string)
	// GiveUp is how long to retry while no byte gets through, 0 for two minutes.
	GiveUp time.Duration
}

func (w Watch) moved(done, total int64) {
	if w.Moved != nil {
		w.Moved(done, total)
	}
}

func (w Watch) checked(done, total int64) {
	if w.Checked != nil {
		w.Checked(done, total)
	}
}

func (w Watch) note(text string) {
	if w.Note != nil {
		w.Note(text)
	}
}

// retry calls do until it succeeds, fails permanently (see retryable) or w gives up.
func retry[T any](ctx context.Context, w Watch, do func() (T, error)) (T, error) {
	limit := w.GiveUp
	if limit <= 0 {
		limit = defaultGiveUp
	}
	result, err := backoff.Retry(ctx, do, backoff.WithMaxElapsedTime(limit), backoff.WithNotify(func(err error, wait time.Duration) {
		if w.Waiting != nil {
			w.Waiting(err, wait)
		}
	}))
	return result, backoff.LastError(err)
}

// retryable marks err as permanent unless another attempt may succeed. It may if the kind is
// Unavailable, Internal, TooMany or one of more.
func retryable(err error, more ...fault.Kind) error {
	if err == nil || errors.Is(err, backoff.ErrPermanent) {
		return err
	}
	if k := fault.KindOf(err); k == fault.Unavailable || k == fault.Internal || k == fault.TooMany || slices.Contains(more, k) {
		return err
	}
	return backoff.Permanent(err)
}

// countingReader reports how many bytes were read. It is safe for concurrent use, because an
// HTTP transport may still read after its caller has got an error.
type countingReader struct {
	r      io.Reader
	done   atomic.Int64
	report func(done int64)
}

// Read implements io.Reader.
func (c *countingReader) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	if done := c.done.Add(int64(n)); n > 0 {
		c.report(done)
	}
	return n, err
}
