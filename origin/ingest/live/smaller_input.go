package live

import (
	"context"
	"io"
	"sync/atomic"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

// flvInput is the standard input of one ffmpeg for the small rendition. It ends before a picture that needs another
// filter.
type flvInput struct {
	ctx    context.Context
	filter string
	frames <-chan encoder.Frame
	rest   []byte
	ended  atomic.Bool                   // the stream has
	other  atomic.Pointer[encoder.Frame] // the picture that needs another filter
}

func newFLVInput(ctx context.Context, first encoder.Frame, frames <-chan encoder.Frame) *flvInput {
	return &flvInput{ctx: ctx, filter: smallFilter(first.Format.Picture), frames: frames,
		rest: append(first.FLVStart(), first.FLV()...)}
}

// following returns the first picture for the next ffmpeg. Its Data is nil if there is none.
func (in *flvInput) following() encoder.Frame {
	if f := in.other.Load(); f != nil {
		return *f
	}
	return encoder.Frame{}
}

func (in *flvInput) Read(p []byte) (int, error) {
	if len(in.rest) == 0 && in.other.Load() == nil {
		select {
		case <-in.ctx.Done():
		case f, open := <-in.frames:
			switch {
			case !open:
				in.ended.Store(true)
			case f.Key && smallFilter(f.Format.Picture) != in.filter:
				in.other.Store(&f)
			default:
				in.rest = f.FLV()
			}
		}
	}
	if len(in.rest) == 0 {
		return 0, io.EOF
	}
	n := copy(p, in.rest)
	in.rest = in.rest[n:]
	return n, nil
}
