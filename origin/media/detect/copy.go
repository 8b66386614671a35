package detect

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const (
	// MaxLength is how much of a copy is read. Twenty minutes are enough for two viewers who splice their copies.
	MaxLength = time.Hour
	// copyRate is how many frames of each second are read. More add little, because the errors of compression repeat.
	copyRate = 4
	// copyPixels is the area of these frames. A player that fills half the width of a screen still has enough of them.
	copyPixels = 384 * 216
)

// Room returns the disk space in bytes that reading a copy needs, at most.
func Room(src model.Source) int64 {
	return int64(min(src.Duration, MaxLength)/time.Second+1) * copyRate * int64(copySize(src).area())
}

func copySize(src model.Source) size { return size{src.Width, src.Height}.withArea(copyPixels) }

// toGrey returns the options that end a chain of filters, and write its frames to the standard output. Without
// accurate_rnd, the scaler would round the mark away.
func toGrey(filters string, s size) []string {
	filters += fmt.Sprintf("scale=%d:%d:flags=area+accurate_rnd,format=yuv420p,extractplanes=y", s.w, s.h)
	return []string{"-vf", filters, "-fps_mode", "passthrough", "-f", "rawvideo", "pipe:1"}
}

// Frames are the frames of a copy, in a file.
type Frames struct {
	size
	file    *os.File
	bytes   int64
	limit   int64
	written func(share float64)
}

// Decode writes the frames of the first MaxLength of a copy to a file in its folder. The caller closes them.
func (d Detector) Decode(ctx context.Context, c Copy, progress func(share float64)) (*Frames, error) {
	const op = "origin/media/detect.Decode"
	file, err := os.OpenFile(filepath.Join(c.Dir, "frames"), os.O_CREATE|os.O_TRUNC|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	out := &Frames{size: copySize(c.Source), file: file, limit: Room(c.Source), written: progress}
	args := slices.Concat([]string{"-hide_banner", "-nostdin", "-v", "error", "-threads", "1"}, probe.Flags(),
		[]string{"-f", c.Source.Demuxer, "-i", sandbox.SourcePath, "-map", fmt.Sprintf("0:V:%d", c.Source.Picture),
			"-frames:v", strconv.FormatInt(out.limit/int64(out.area()), 10)},
		toGrey(fmt.Sprintf("fps=%d,", copyRate), out.size))
	// A copy in 4K can take as long as it plays.
	limit := 10*time.Minute + 2*min(c.Source.Duration, MaxLength)
	err = d.Sandbox.Run(ctx, sandbox.Job{Tool: sandbox.FFmpeg, Args: args, Source: c.Path, Stdout: out,
		Limits: sandbox.Limits{Wall: limit, CPU: limit}})
	if err == nil && out.count() == 0 {
		err = fault.New(op, fault.Invalid, "the file has no picture that can be decoded")
	}
	if err != nil {
		out.Close()
		return nil, fault.Wrap(op, err)
	}
	return out, nil
}

// Write takes ffmpeg's output.
func (c *Frames) Write(p []byte) (int, error) {
	const op = "origin/media/detect.Write"
	c.bytes += int64(len(p))
	if c.bytes > c.limit {
		return 0, fault.New(op, fault.Invalid, "ffmpeg wrote more frames than it was asked for")
	}
	c.written(float64(c.bytes) / float64(c.limit))
	n, err := c.file.Write(p)
	return n, fault.As(op, fault.Unavailable, err)
}

// Close releases the file. Nothing is lost if that fails.
func (c *Frames) Close() { _ = c.file.Close() }

func (c *Frames) count() int { return int(c.bytes / int64(c.area())) }

func (c *Frames) grey(n int) ([]byte, error) {
	grey := make([]byte, c.area())
	_, err := c.file.ReadAt(grey, int64(n)*int64(len(grey)))
	return grey, fault.As("origin/media/detect.grey", fault.Unavailable, err)
}

func (c *Frames) frame(n int) (picture, error) {
	grey, err := c.grey(n)
	if err != nil {
		return picture{}, err
	}
	return newPicture(c.size, grey, c.w), nil
}

// halfFrame returns a frame at half its width and height, both of which are even.
func (c *Frames) halfFrame(n int) (picture, error) {
	grey, err := c.grey(n)
	if err != nil {
		return picture{}, err
	}

	half := size{c.w / 2, c.h / 2}
	means := make([]byte, half.area())
	for i := range means {
		at := 2 * (i/half.w*c.w + i%half.w)
		means[i] = byte((int(grey[at]) + int(grey[at+1]) + int(grey[at+c.w]) + int(grey[at+c.w+1]) + 2) / 4)
	}
	return newPicture(half, means, half.w), nil
}

// span is the frames [first, end) of a copy.
type span struct{ first, end int }

// spread returns up to n of the frames, at even distances.
func (s span) spread(n int) []int {
	n = min(n, s.end-s.first)
	out := make([]int, n)
	for i := range out {
		out[i] = s.first + (2*i+1)*(s.end-s.first)/(2*n)
	}
	return out
}

// timeOf returns the time of a copy's frame, in seconds.
func timeOf(frame int) float64 { return float64(frame) / copyRate }
