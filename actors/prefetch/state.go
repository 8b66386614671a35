package prefetch

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Limits per video.
const (
	maxPrefetching = 2               // prefetches under way; viewers' own requests come first
	maxQueue       = 32              // planned prefetches, enough for a few viewers; the oldest are dropped
	maxWaiting     = 64              // requests remembered while the manifest loads
	maxKnown       = 8192            // segments remembered as cached: four hours in two renditions
	failedPause    = 5 * time.Second // before a failed prefetch is repeated
	idleAfter      = 15 * time.Second
	retireAfter    = time.Minute
)

// key names a segment of the video.
type key struct {
	Rendition string
	Number    int
}

func (k key) String() string { return fmt.Sprintf("%s/%d", k.Rendition, k.Number) }

type event interface{ event() }

type (
	// requested is a viewer's request. Missed: the segment was not in the cache.
	requested struct {
		Key    key
		Missed bool
		// again is set once the manifest was loaded for this request.
		again bool
	}
	// viewersChanged changes the number of viewers.
	viewersChanged struct{ Delta int }
	// loaded has the number of segments by rendition, nil if the manifest could not be loaded.
	loaded struct{ Segments map[string]int }
	// filled is the end of a prefetch.
	filled struct {
		ID  uint64
		Key key
		OK  bool
	}
	// idleChecked comes every few seconds.
	idleChecked struct{}
)

func (requested) event()      {}
func (viewersChanged) event() {}
func (loaded) event()         {}
func (filled) event()         {}
func (idleChecked) event()    {}

type effect interface{ String() string }

type (
	load struct{}
	fill struct {
		ID  uint64
		Key key
	}
	cancel struct{ ID uint64 }
	// used reports a prefetched segment that a viewer requested, unneeded those that no viewer
	// will request.
	used     struct{ Key key }
	unneeded struct{ Keys []key }
	retire   struct{}
)

func (load) String() string       { return "load the manifest" }
func (e fill) String() string     { return fmt.Sprintf("fill #%d %s", e.ID, e.Key) }
func (e cancel) String() string   { return fmt.Sprintf("cancel #%d", e.ID) }
func (e used) String() string     { return "used " + e.Key.String() }
func (e unneeded) String() string { return fmt.Sprintf("cold %v", e.Keys) }
func (retire) String() string     { return "retire" }

// State decides which segments of one video are prefetched. It only knows which ones are wanted,
// being fetched or cached.
type State struct {
	depth       int // segments to prefetch for each viewer
	viewers     int
	lastRequest time.Time // when a viewer last arrived or requested a segment

	segments map[string]int // by rendition, nil until loaded
	loading  bool
	waiting  []requested

	fills          uint64 // number of the newest prefetch
	fetching       map[key]fetch
	queue          []key        // planned prefetches, the most urgent first
	filledSegments map[key]bool // cached segments; true if prefetched and not requested since
	failed         map[key]time.Time

	fallback *fallbackRounds // nil if no fallback is kept
}

// fetch is a prefetch under way.
type fetch struct {
	id     uint64
	wanted bool // a viewer requested it meanwhile
}

func newState(now time.Time, depth int) *State {
	return &State{depth: depth, lastRequest: now, fetching: map[key]fetch{}, filledSegments: map[key]bool{}, failed: map[key]time.Time{}}
}

func (s *State) apply(now time.Time, e event) []effect {
	switch e := e.(type) {
	case requested:
		s.lastRequest = now
		return s.requested(now, e)
	case viewersChanged:
		return s.viewersChanged(now, e.Delta)
	case loaded:
		return s.loaded(now, e.Segments)
	case filled:
		return s.filled(now, e)
	case fallbackKept:
		s.fallback.running = false
	case idleChecked:
		return s.checkIdle(now)
	}
	return nil
}

// requested plans the segments after the requested one. The requested segment itself is fetched by the
// viewer's request, and dropped if the viewer leaves.
func (s *State) requested(now time.Time, e requested) []effect {
	if e.Key.Number >= s.segments[e.Key.Rendition] && !e.again {
		s.segments = nil // the video has grown, or has new renditions
	}
	if s.segments == nil {
		e.again = true
		if len(s.waiting) < maxWaiting {
			s.waiting = append(s.waiting, e)
		}
		if s.loading {
			return nil
		}
		s.loading = true
		return []effect{load{}}
	}
	if e.Key.Number < 0 || e.Key.Number >= s.segments[e.Key.Rendition] {
		return nil
	}
	var out []effect
	if s.filledSegments[e.Key] {
		s.filledSegments[e.Key] = false
		out = append(out, used{e.Key})
	}
	if e.Missed {
		if f, flying := s.fetching[e.Key]; flying {
			f.wanted = true
			s.fetching[e.Key] = f
		} else {
			s.remember(e.Key, false)
		}
		s.queue = slices.DeleteFunc(s.queue, func(k key) bool { return k == e.Key })
	}
	s.planAhead(now, e.Key)
	out = append(out, s.startPrefetches(now)...)

	if s.fallback == nil {
		return out
	}
	s.fallback.note(now, e.Key)
	return append(out, s.fallback.begin(now)...)
}

// planAhead puts the segments after k at the head of the queue.
func (s *State) planAhead(now time.Time, k key) {
	var ahead []key
	for n := k.Number + 1; n <= min(k.Number+s.depth, s.segments[k.Rendition]-1); n++ {
		next := key{k.Rendition, n}
		_, flying := s.fetching[next]
		_, known := s.filledSegments[next]
		if !flying && !known && now.After(s.failed[next]) {
			ahead = append(ahead, next)
		}
	}
	rest := slices.DeleteFunc(s.queue, func(k key) bool { return slices.Contains(ahead, k) })
	s.queue = append(ahead, rest...)
	if len(s.queue) > maxQueue {
		s.queue = s.queue[:maxQueue]
	}
}

// startPrefetches starts planned prefetches, unless the video is idle.
func (s *State) startPrefetches(now time.Time) []effect {
	var out []effect
	for len(s.queue) > 0 && s.prefetching() < maxPrefetching && !s.isIdle(now) {
		k := s.queue[0]
		s.queue = s.queue[1:]
		f := fetch{id: s.nextFill()}
		s.fetching[k] = f
		out = append(out, fill{f.id, k})
	}
	return out
}

func (s *State) nextFill() uint64 {
	s.fills++
	return s.fills
}

// prefetching counts the prefetches that no viewer waits for.
func (s *State) prefetching() int {
	n := 0
	for _, f := range s.fetching {
		if !f.wanted {
			n++
		}
	}
	return n
}

// isIdle reports whether there are no viewers and no recent requests.
func (s *State) isIdle(now time.Time) bool {
	return s.viewers == 0 && now.Sub(s.lastRequest) >= idleAfter
}

func (s *State) viewersChanged(now time.Time, delta int) []effect {
	s.viewers = max(0, s.viewers+delta)
	if delta > 0 {
		s.lastRequest = now
	}
	if s.viewers > 0 || delta >= 0 {
		return nil
	}
	s.lastRequest = now.Add(-idleAfter) // the last viewer has left: idle at once
	return s.stopPrefetching()
}

// stopPrefetching cancels all prefetches. The cache continues those that a viewer waits for.
func (s *State) stopPrefetching() []effect {
	var out []effect
	for _, k := range sorted(s.fetching) {
		out = append(out, cancel{s.fetching[k].id})
		delete(s.fetching, k)
	}
	s.queue = nil
	var unused []key
	for _, k := range sorted(s.filledSegments) {
		if s.filledSegments[k] {
			s.filledSegments[k] = false
			unused = append(unused, k)
		}
	}
	if len(unused) > 0 {
		out = append(out, unneeded{unused})
	}
	return out
}

func (s *State) loaded(now time.Time, segments map[string]int) []effect {
	s.loading = false
	waiting := s.waiting
	s.waiting = nil
	if segments == nil {
		return nil // the next request tries again
	}
	s.segments = segments
	var out []effect
	for _, e := range waiting {
		out = append(out, s.requested(now, e)...)
	}
	return out
}

func (s *State) filled(now time.Time, e filled) []effect {
	f, ok := s.fetching[e.Key]
	if !ok || f.id != e.ID {
		return nil // cancelled
	}
	delete(s.fetching, e.Key)
	if e.OK {
		s.remember(e.Key, !f.wanted)
		delete(s.failed, e.Key)
	} else {
		s.failed[e.Key] = now.Add(failedPause)
	}
	return s.startPrefetches(now)
}

func (s *State) remember(k key, ahead bool) {
	if len(s.filledSegments) >= maxKnown {
		clear(s.filledSegments) // forgetting only costs look-ups in the cache
	}
	s.filledSegments[k] = ahead
}

func (s *State) checkIdle(now time.Time) []effect {
	for k, until := range s.failed {
		if !now.Before(until) {
			delete(s.failed, k)
		}
	}
	if !s.isIdle(now) {
		return nil
	}
	out := s.stopPrefetching()
	if len(s.fetching) == 0 && !s.loading && now.Sub(s.lastRequest) >= retireAfter {
		out = append(out, retire{})
	}
	return out
}

// sorted lists the keys of m in a fixed order, so that effects are deterministic.
func sorted[V any](m map[key]V) []key {
	keys := make([]key, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	slices.SortFunc(keys, func(a, b key) int {
		return cmp.Or(cmp.Compare(a.Rendition, b.Rendition), cmp.Compare(a.Number, b.Number))
	})
	return keys
}
