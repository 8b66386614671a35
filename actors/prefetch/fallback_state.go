package prefetch

import (
	"fmt"
	"time"
)

const (
	// fallbackEvery is the time between two rounds, and before the first. A viewer who leaves sooner costs nothing.
	fallbackEvery = 10 * time.Second
	// Requests within a stretch of this many segments count as one position, of which a round has at most maxPositions.
	stretch      = 32
	maxPositions = 256
)

type (
	// keepFallback starts a round of fetching the fallback, and fallbackKept is its end.
	keepFallback struct{ From []key }
	fallbackKept struct{}
)

func (e keepFallback) String() string { return fmt.Sprintf("keep the fallback from %v", e.From) }
func (fallbackKept) event()           {}

// fallbackRounds decides when the fallback of a video is fetched, and for which positions.
type fallbackRounds struct {
	positions map[key]int // the first segment requested in each stretch since the last round began
	next      time.Time   // zero until the first request
	running   bool
}

func (f *fallbackRounds) note(now time.Time, k key) {
	if f.next.IsZero() {
		f.next, f.positions = now.Add(fallbackEvery), map[key]int{}
	}

	at := key{k.Rendition, k.Number / stretch}
	if first, known := f.positions[at]; known {
		f.positions[at] = min(first, k.Number)
	} else if len(f.positions) < maxPositions {
		f.positions[at] = k.Number
	}
}

// begin starts a round if one is due. It takes a request to start one, so a page that is left paused causes none.
func (f *fallbackRounds) begin(now time.Time) []effect {
	if f.running || now.Before(f.next) {
		return nil
	}

	var from []key
	for _, at := range sorted(f.positions) {
		from = append(from, key{at.Rendition, f.positions[at]})
	}
	clear(f.positions)
	f.running = true
	f.next = now.Add(fallbackEvery)
	return []effect{keepFallback{from}}
}
