package encode

import (
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/cmaf"
	"github.com/streamgate/streamgate/origin/media/ladder"
)

// check compares a track of a chunk with the plan. The error is Invalid if the source did not have all frames, Internal if
// ffmpeg's output is wrong.
func check(p model.Plan, c model.Chunk, t Track) error {
	if err := checkInit(t.Rendition, t.Init); err != nil {
		return err
	}
	if c.Audio != "" {
		return checkAudio(p, c, t)
	}
	return checkVideo(p, c, t)
}

// checkInit compares an init segment with its rendition.
func checkInit(r model.Rendition, i cmaf.Init) error {
	const op = "origin/media/encode.check"
	switch {
	case strings.HasPrefix(r.Name, model.AV1Prefix) != strings.HasPrefix(i.Codec, "av01."):
		return fault.New(op, fault.Internal, "init segment: codec %s in rendition %s", i.Codec, r.Name)
	case r.Kind == model.VideoRendition && (i.Handler != "vide" || i.Width != r.Width || i.Height != r.Height || i.Skip != 0):
		return fault.New(op, fault.Internal, "init segment: %s track, %d×%d, start %d; want %d×%d, start 0", i.Handler, i.Width, i.Height, i.Skip, r.Width, r.Height)
	case r.Kind == model.AudioRendition && (i.Handler != "soun" || i.Timescale != ladder.AudioRate || i.Channels != 2 || i.Skip != ladder.AudioFrame):
		return fault.New(op, fault.Internal, "init segment: %s track, %d channels, timescale %d, start %d", i.Handler, i.Channels, i.Timescale, i.Skip)
	}
	return nil
}

// checkVideo compares the frame count and the timestamps of each segment.
func checkVideo(p model.Plan, c model.Chunk, t Track) error {
	const op = "origin/media/encode.check"
	made := 0
	for i, s := range t.Segments {
		first := c.First + i*p.GOP
		at, exact := ticks(p, first, t.Init.Timescale)
		end, exactEnd := ticks(p, first+s.Samples, t.Init.Timescale)
		switch {
		case !exact || !exactEnd || s.Start != at || s.Earliest != int64(at) || s.End() != end:
			return fault.New(op, fault.Internal, "segment %d: %d frames, decoded from %d, shown from %d to %d; want %d to %d",
				c.FirstSegment+i, s.Samples, s.Start, s.Earliest, s.End(), at, end)
		case !s.Sync:
			return fault.New(op, fault.Internal, "segment %d does not begin with a key frame", c.FirstSegment+i)
		case s.Samples != p.GOP && i < len(t.Segments)-1:
			return fault.New(op, fault.Internal, "segment %d has %d frames, want %d", c.FirstSegment+i, s.Samples, p.GOP)
		}
		made += s.Samples
	}
	if made != c.Count || len(t.Segments) != c.Segments {
		return fault.At(op, fault.Invalid, "file", "the file is damaged: it has %[3]d of %[1]d frames from %[2]v on", c.Count, ladder.At(p, c.First), made)
	}
	return nil
}

// ticks returns the time of a frame in units of a timescale, and whether it is exact.
func ticks(p model.Plan, frame int, timescale uint32) (uint64, bool) {
	n := uint64(frame) * uint64(p.Source.FrameDen) * uint64(timescale)
	return n / uint64(p.Source.FrameNum), n%uint64(p.Source.FrameNum) == 0
}

// checkAudio compares the length and the segment boundaries. An audio segment starts with the first AAC frame after the
// start of its video segment.
func checkAudio(p model.Plan, c model.Chunk, t Track) error {
	const op = "origin/media/encode.check"
	from, to, _ := ladder.AudioRange(p, c)
	at := uint64(from)
	for i, s := range t.Segments {
		if want := ladder.AudioStart(p, c.FirstSegment+i); s.Start != at || s.Start != uint64(want) {
			return fault.New(op, fault.Internal, "audio segment %d: starts at %d, want %d, %d after the segment before", c.FirstSegment+i, s.Start, want, at)
		}
		at = s.End()
	}
	if at != uint64(to) || len(t.Segments) != c.Segments {
		return fault.New(op, fault.Internal, "%d samples in %d segments, want %d in %d", at-uint64(from), len(t.Segments), to-from, c.Segments)
	}
	return nil
}
