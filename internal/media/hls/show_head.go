package hls

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// PartTarget is the longest part: half a second, also at 29.97 frames a second with times in milliseconds.
	PartTarget = 502 * time.Millisecond
	// partsListed is how far back playlists list parts.
	partsListed = 4 * time.Second
	// PartsPerRun keeps the ids of two runs apart, and all below a billion.
	PartsPerRun = 120_000
)

// Head is a running show as origins send it to edges. It is shared: change only a Clone.
type Head struct {
	// Manifest has the segments that are stored, and the key windows that have begun.
	Manifest model.Manifest
	// Parts has the recent parts of each rendition. Later segments exist only there.
	Parts [][]*Part
	// Run increases with each connection of an encoder. Parts of earlier runs are void.
	Run                int
	Interrupted, Ended bool
}

// Part is a piece of a segment, encrypted on its own with that segment's key and IV.
type Part struct {
	ID              int
	Segment, Window int
	Duration        time.Duration
	Independent     bool        // it begins with a key frame
	Last            bool        // of its segment
	EndsWindow      bool        // the next part has the next key
	Take            *model.Take // that begins with it
	Data            []byte
	// Blob replaces Data at an edge whose link is too slow for the parts of all renditions.
	Blob *model.Blob
}

// Recorded returns the head of a show that has ended.
func Recorded(m *model.Manifest) *Head {
	return &Head{Manifest: *m, Parts: make([][]*Part, len(m.Renditions)), Ended: true}
}

// Clone returns a head to change. Segments may only be appended, and only to the newest clone.
func (h *Head) Clone() *Head {
	next := *h
	next.Manifest.Renditions, next.Parts = slices.Clone(h.Manifest.Renditions), slices.Clone(h.Parts)
	return &next
}

// Index returns the position of a rendition, or -1.
func (h *Head) Index(name string) int {
	return slices.IndexFunc(h.Manifest.Renditions, func(rc model.RenditionContent) bool { return rc.Name == name })
}

// NextID returns the id of a rendition's next part.
func (h *Head) NextID(r int) int {
	if parts := h.Parts[r]; len(parts) > 0 {
		return parts[len(parts)-1].ID + 1
	}
	return h.Run * PartsPerRun
}

// Part finds a part, nil if it is gone or yet to come.
func (h *Head) Part(r, id int) *Part {
	if parts := h.Parts[r]; len(parts) > 0 && id >= parts[0].ID && id-parts[0].ID < len(parts) {
		return parts[id-parts[0].ID]
	}
	return nil
}

// Add appends parts. Old ones stay for three target durations after playlists have dropped them (RFC 8216bis, 6.2.2).
func (h *Head) Add(r int, parts ...*Part) {
	h.Parts[r] = slices.Concat(h.recent(r, partsListed+3*h.Target()), parts)
}

// Target returns the target duration of segments.
func (h *Head) Target() time.Duration { return time.Duration(h.Manifest.TargetSeconds) * time.Second }

// recent returns the parts of the segments that end within a time of the newest part, or are not stored yet.
func (h *Head) recent(r int, within time.Duration) []*Part {
	parts, stored := h.Parts[r], len(h.Manifest.Renditions[r].Segments)
	for i, p := range slices.Backward(parts) {
		if within <= 0 && p.Last && p.Segment < stored {
			return parts[i+1:]
		}
		within -= p.Duration
	}
	return parts
}

// newest returns the segment of a rendition's newest part, that part's index in it, and whether it is the last.
func (h *Head) newest(r int) (segment, part int, last bool) {
	parts := h.Parts[r]
	if len(parts) == 0 {
		return len(h.Manifest.Renditions[r].Segments) - 1, 0, true
	}
	p := parts[len(parts)-1]
	first := slices.IndexFunc(parts, func(q *Part) bool { return q.Segment == p.Segment })
	return p.Segment, len(parts) - 1 - first, p.Last
}

// Reaches reports whether a playlist has this part or a later one. A negative part stands for the whole segment, and
// one beyond the segment's end for the first of the next. Soon is false if a request may not wait for it.
func (h *Head) Reaches(r, segment, part int) (has, soon bool) {
	n, i, last := h.newest(r)
	return segment < n || segment == n && (part < 0 && last || part >= 0 && part <= i), segment <= n+2
}

// Since returns what a reader lacks who has the head known, which may be nil.
func (h *Head) Since(known *Head) *Head {
	news := h.Clone()
	for r := range news.Parts {
		news.Parts[r] = h.recent(r, partsListed)
		if known == nil || r >= len(known.Parts) {
			continue
		}
		rc := &news.Manifest.Renditions[r]
		rc.Segments = rc.Segments[len(known.Manifest.Renditions[r].Segments):]
		if next := known.NextID(r); next == h.NextID(r) || h.Part(r, next) != nil {
			news.Parts[r] = h.Parts[r][len(h.Parts[r])-(h.NextID(r)-next):]
		}
	}
	return news
}

// Complete reverses Since, in place. A show can gain a rendition after its others, and lose that again.
func (h *Head) Complete(known *Head) error {
	n := len(h.Manifest.Renditions)
	if n == 0 || n != len(h.Parts) || !h.Manifest.IsShow() {
		return fault.New("internal/media/hls.Complete", fault.Corrupt, "malformed head of show %q", h.Manifest.Video)
	}
	if known == nil {
		return nil
	}
	for r, parts := range h.Parts[:min(n, len(known.Parts))] {
		rc := &h.Manifest.Renditions[r]
		rc.Segments = append(known.Manifest.Renditions[r].Segments, rc.Segments...)
		if h.Run == known.Run && (len(parts) == 0 || parts[0].ID == known.NextID(r)) {
			h.Parts[r] = known.Parts[r]
			h.Add(r, parts...)
		}
	}
	return nil
}
