package detect

import (
	"bytes"
	"context"
	"math"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// stretch has the decoded frames [first, end) of both variants.
type stretch struct {
	grid       size
	first, end int
	a, b       []byte
}

// selection is which frames of a segment are decoded, as a value of ffmpeg's -skip_frame.
type selection string

const (
	allFrames selection = "default"
	onlyKeys  selection = "nokey" // each segment has one
)

// decode returns the segments that play between two times. The stretch is empty if the video has none there.
func (v *video) decode(ctx context.Context, from, to float64) (stretch, error) {
	first, end := max(0, int(from/v.segmentSeconds())), min(len(v.rendition.Segments), int(math.Ceil(to/v.segmentSeconds())))
	if first >= end {
		return stretch{grid: v.grid}, nil
	}

	s, err := v.decodeBoth(ctx, span{first, end}.spread(end-first), allFrames)
	s.first = first * v.gop
	s.end += s.first
	return s, err
}

// decodeBoth returns frames of some segments, numbered from 0.
func (v *video) decodeBoth(ctx context.Context, segments []int, frames selection) (s stretch, err error) {
	s.grid = v.grid
	if s.a, err = v.decodeVariant(ctx, model.VariantA, segments, frames); err != nil {
		return s, err
	}
	if s.b, err = v.decodeVariant(ctx, model.VariantB, segments, frames); err != nil {
		return s, err
	}

	s.end = min(len(s.a), len(s.b)) / v.grid.area()
	return s, nil
}

func (v *video) decodeVariant(ctx context.Context, variant model.Variant, segments []int, frames selection) ([]byte, error) {
	file := bytes.NewBuffer(slices.Clone(v.init))
	for _, n := range segments {
		plain, err := pack.DecryptedVariant(ctx, v.manifest, v.rendition.Segments[n], n, variant, v.Keys, v.Blocks)
		if err != nil {
			return nil, err
		}
		file.Write(plain)
	}

	count := len(segments)
	if frames == allFrames {
		count *= v.gop
	}
	out := &fixedBuffer{make([]byte, 0, count*v.grid.area())}
	args := slices.Concat([]string{"-hide_banner", "-nostdin", "-v", "error", "-threads", "1", "-skip_frame", string(frames)},
		[]string{"-f", "mov", "-i", "pipe:0"}, toGrey("", v.grid))
	err := v.Sandbox.Run(ctx, sandbox.Job{Tool: sandbox.FFmpeg, Args: args, Stdin: file, Stdout: out})
	return out.bytes, fault.Wrap("origin/media/detect.decodeVariant", err)
}

// fixedBuffer refuses to grow.
type fixedBuffer struct{ bytes []byte }

func (b *fixedBuffer) Write(p []byte) (int, error) {
	if len(b.bytes)+len(p) > cap(b.bytes) {
		return 0, fault.New("origin/media/detect.Write", fault.Corrupt, "the segments have more frames than the manifest says")
	}
	b.bytes = append(b.bytes, p...)
	return len(p), nil
}

func (s stretch) grey(variant []byte, frame int) []byte {
	return variant[(frame-s.first)*s.grid.area():][:s.grid.area()]
}

// picture returns a frame without its mark. In a still picture, the mark of one variant would make a wrong offset look
// better than the right one.
func (s stretch) picture(frame int) picture {
	mean, b := slices.Clone(s.grey(s.a, frame)), s.grey(s.b, frame)
	for i, a := range mean {
		mean[i] = byte((int(a) + int(b[i])) / 2)
	}
	return newPicture(s.grid, mean, s.grid.w)
}

// parts returns a frame without its mark, and the mark of variant A.
func (s stretch) parts(frame int) (plain, mark plane) {
	plain, mark = newPlane(s.grid), newPlane(s.grid)
	b := s.grey(s.b, frame)
	for i, a := range s.grey(s.a, frame) {
		plain.px[i], mark.px[i] = (float32(a)+float32(b[i]))/2, (float32(a)-float32(b[i]))/2
	}
	return plain, mark
}
