package video

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Viewers can watch the beginning of a video while the rest is transcoded. Whenever more of it is
// finished, a grow packs that, beside the chunks that are running. The final pack resumes from there.

const (
	// growEvery is the shortest time between two of them. Each edge with viewers then loads the list of segments again.
	growEvery = 5 * time.Second
	// growShare makes it at least a hundredth of the ready length, because the list of a long video has megabytes. That is
	// also how long it may delay viewers who have seen all that is ready.
	growShare = 100
)

// growth is the packing of the beginning.
type growth struct {
	id       uint64 // number of the newest one
	underWay bool
	next     time.Time // not before
	at       time.Time // when to look again, zero for never
}

// grow starts to pack more of the beginning, if viewers could watch it.
func (s *State) grow(now time.Time) []effect {
	g := &s.growth
	g.at = time.Time{}
	if g.underWay || s.v.State != model.Transcoding || s.v.Replaces != nil || !s.v.Publish || len(s.v.Gate) == 0 {
		return nil
	}
	if n := s.v.Plan.Ready(s.v.Done); n == 0 || s.v.Beginning != nil && n <= len(s.v.Beginning.Renditions[0].Segments) {
		return nil
	}
	if now.Before(g.next) {
		g.at = g.next
		return nil
	}
	g.id++
	g.underWay = true
	return []effect{grow{g.id, s.v}}
}

// grown saves the longer beginning. After an error, the next attempt or the final pack has the same segments.
func (s *State) grown(now time.Time, e grown) []effect {
	g := &s.growth
	if !g.underWay || e.ID != g.id { // of an abandoned upload
		if e.Manifest != nil && s.v.Plan == nil && !s.stopped {
			return []effect{discard{s.v, e.Manifest}}
		}
		return nil
	}
	g.underWay = false
	if e.Err != nil {
		g.next = now.Add(pauseMax)
		return s.resume(now)
	}
	g.next = now.Add(max(growEvery, e.Manifest.Duration/growShare))
	v := s.next()
	v.Beginning = e.Manifest
	return s.save(v)
}
