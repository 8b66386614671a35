package cache

import (
	"context"
	"errors"
	"io"
	"time"
)

// Object is a blob to read, complete or still arriving. The zero Object is empty.
type Object struct {
	data []byte // nil while it is arriving
	fill *fill
	size int64
}

// Size returns the blob's size in bytes. It is known before the bytes arrive.
func (o Object) Size() int64 { return o.size }

// unverifiedWait is how long Ready waits for a block that is arriving, but may be read only once it is verified.
// Players take an edge for dead if the header of a response needs 4 s.
const unverifiedWait = time.Second

// Ready waits for the first byte. If the fill fails before that, Ready returns the error, so that
// the caller can still send an error response.
func (o Object) Ready(ctx context.Context) error {
	if o.fill == nil || o.size == 0 {
		return nil
	}

	for {
		waiting, cancel := context.WithTimeoutCause(ctx, unverifiedWait, errNotYet)
		_, err := o.fill.next(waiting, 0, o.size)
		cancel()
		if !errors.Is(err, errNotYet) {
			return err
		}
		if o.fill.len() > 0 {
			return nil
		}
	}
}

var errNotYet = errors.New("no byte is readable yet")

// CopyTo writes bytes [from, to) to w as they arrive, and returns how many it wrote. If the fill
// fails, it returns the error; if ctx ends, it returns the cause. It writes the last byte only
// after all bytes were verified.
func (o Object) CopyTo(ctx context.Context, w io.Writer, from, to int64) (int64, error) {
	if o.data != nil {
		n, err := w.Write(o.data[from:to])
		return int64(n), err
	}
	begun := from
	for from < to {
		p, err := o.fill.next(ctx, from, to)
		if err != nil {
			return from - begun, err
		}
		n, err := w.Write(p)
		from += int64(n)
		if err != nil {
			return from - begun, err
		}
	}
	return from - begun, nil
}

// Bytes waits for the whole blob. The result is shared: do not modify it.
func (o Object) Bytes(ctx context.Context) ([]byte, error) {
	if o.fill == nil {
		return o.data, nil
	}
	select {
	case <-o.fill.done:
		return o.fill.buf, o.fill.failure()
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}
