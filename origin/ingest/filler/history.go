package filler

import (
	"cmp"
	"slices"
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

const (
	// A longer group of pictures is not kept: its replay would hold up viewers. OBS's longest default is 250 frames.
	maxGroupFrames, maxGroupBytes = 300, 16 << 20
	// replayStep is the length of a replayed picture: one tick of the MP4's clock, so that no screen shows it.
	replayStep = 12 * time.Microsecond
)

// History follows an encoder's pictures as a decoder would, without decoding them. The zero value is ready to use.
type History struct {
	headers headers
	format  encoder.Format
	// group has the pictures since the latest key frame. It is nil if they were too many.
	group      []encoder.Frame
	groupBytes int

	known     bool  // the following are
	reference slice // the latest reference picture
	newest    slice // the picture that is shown last
	copied    slice // the reference picture that is shown last
}

// Add takes the next picture. The first must be a key frame.
func (h *History) Add(f encoder.Frame) {
	if f.Key {
		*h = History{format: f.Format, group: []encoder.Frame{}, known: true}
	}
	h.groupBytes += len(f.Data)
	if h.group != nil && len(h.group) < maxGroupFrames && h.groupBytes <= maxGroupBytes {
		h.group = append(h.group, f)
	} else {
		h.group = nil
	}
	s, ok := h.headers.read(f)
	h.known = h.known && ok
	if s.isReference {
		h.reference = s
	}
	if f.Key || s.shownAt > h.newest.shownAt {
		h.newest = s
	}
	if f.Key || (s.isReference && s.shownAt > h.copied.shownAt) {
		h.copied = s
	}
}

// Continues reports whether a picture follows the latest one, without a reference picture missing in between.
func (h *History) Continues(f encoder.Frame) bool {
	s, ok := h.headers.read(f)
	return ok && h.known && s.number == h.headers.numberAfter(h.reference)
}

// Repeat returns a picture that shows the last one again, and does not affect those that follow. It fails for the few
// streams whose headers it cannot read.
func (h *History) Repeat() (f encoder.Frame, ok bool) {
	if !h.known {
		return f, false
	}
	return Mark(encoder.Frame{Format: h.format, Data: encoder.AppendUnit(nil, h.skippedSlice())}, Repeat), true
}

// Group returns the pictures since the latest key frame, or nil if they were too many to keep.
func (h *History) Group() []encoder.Frame { return slices.Clip(h.group) }

// Replay returns the Group again, squeezed into a few milliseconds from these times. A decoder can begin with it, and
// is then ready for the encoder's next picture.
func (h *History) Replay(at, shownAt time.Duration) []encoder.Frame {
	replay := make([]encoder.Frame, len(h.group))
	order := make([]int, len(h.group))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(h.group[a].ShownAt(), h.group[b].ShownAt()) })
	for rank, i := range order {
		replay[i] = Mark(h.group[i], Replay)
		replay[i].At = at + time.Duration(i)*replayStep
		replay[i].Delay = shownAt + time.Duration(rank)*replayStep - replay[i].At
	}
	return replay
}
