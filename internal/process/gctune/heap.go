// Package gctune tunes the garbage collector: it lets a small heap grow to a minimum size before it
// is collected, up to five times the live memory. This saves CPU, and does not change the size of
// heaps above the minimum. It also starts collections well before Go's heap goal, which reduces
// GC assists.
//
// It sets GOGC for the whole process, so only one Run may run at a time. The caller should not
// use it if the operator has set GOGC or GOMEMLIMIT.
//
// With 50 to 100 MB of live data, the default collects needlessly; GOGC=400 saves 10 % when sending large segments, and
// nothing with small responses. With 5,000 viewers, a collection delays responses for a second, and a floor of 1.25 GiB
// spaces them 30 s apart. Near the heap goal, goroutines that allocate must help with marking (GC assists). That delays
// responses, so viewers retransmit, which allocates even more. A distant goal and allocation-free sending reduce these
// assists.
//
// These alternatives were rejected. A fixed GOGC or a ballast also inflates large heaps, and 10,000 viewers must fit in
// 2 GiB. GOMEMLIMIT with GOGC=off collects continuously near the limit.
package gctune

import (
	"context"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"github.com/streamgate/streamgate/internal/process/sharedtick"
)

const (
	// defaultPercent is Go's default for GOGC.
	defaultPercent = 100
	// maxPercent limits the growth after a collection until Run has adjusted the percentage to
	// the new live memory. A heap whose live memory is below a fifth of the floor is therefore
	// collected before it reaches the floor.
	maxPercent = 400
	// maxFloor leaves room for the connections of 10,000 viewers within about 2 GiB.
	maxFloor = 1280 << 20
	// memoryShare limits the floor to an eighth of the available memory.
	memoryShare = 8
	// startAt is the share of the allowed growth, in percent, at which a collection starts. The rest is for
	// what is allocated until it ends.
	startAt = 85
	// limitAt is the share at which Go's heap goal is set. Go starts a collection by itself at 70 % of that
	// at the earliest, which must be above startAt.
	limitAt = 150
	// minGrowth keeps a process that has not had a collection yet from starting one at once.
	minGrowth  = 4 << 20
	checkEvery = time.Second
)

// Floor returns a suitable minimum heap size for a process with that much memory available. It is
// 0, which disables the floor, if memory is 0 (unknown).
func Floor(memory uint64) uint64 { return min(maxFloor, memory/memoryShare) }

// Run applies the floor and starts collections until ctx ends, then restores the previous GOGC.
func Run(ctx context.Context, floor uint64) error {
	tick := sharedtick.Ticker(checkEvery)
	defer tick.Stop()
	run(ctx, floor, tick.C)
	return nil
}

// run checks at each tick whether a collection is due.
func run(ctx context.Context, floor uint64, ticks <-chan time.Time) {
	collected := make(chan struct{}, 1)
	s := notify(collected)
	defer func() { s.Stop() }()
	last := read() // after the last collection
	defer debug.SetGCPercent(debug.SetGCPercent(limit(floor, last)))
	for {
		select {
		case <-ctx.Done():
			return
		case <-collected:
			s = notify(collected)
		case <-ticks:
		}
		now := read()
		if now.cycles == last.cycles && now.allocated-last.allocated >= growth(floor, last) {
			runtime.GC()
			now = read()
		}
		if now.cycles == last.cycles {
			continue
		}
		// SetGCPercent stops the world briefly, so only call it for a change.
		if next := limit(floor, now); next != limit(floor, last) {
			debug.SetGCPercent(next)
		}
		last = now
	}
}

// sentinel becomes garbage at once. It has a pointer field, because Go allocates small objects
// without pointers together and frees them late.
type sentinel struct{ _ *sentinel }

// notify sends to collected after the next garbage collection.
func notify(collected chan<- struct{}) runtime.Cleanup {
	return runtime.AddCleanup(new(sentinel), func(collected chan<- struct{}) {
		select {
		case collected <- struct{}{}:
		default: // already notified
		}
	}, collected)
}

// heap is the state of the heap.
type heap struct {
	live, roots uint64 // bytes that the last collection has scanned
	allocated   uint64 // bytes since the process started
	cycles      uint64 // finished collections
}

func read() heap {
	s := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/stack:bytes"}, {Name: "/gc/scan/globals:bytes"},
		{Name: "/gc/heap/allocs:bytes"}, {Name: "/gc/cycles/total:gc-cycles"}}
	metrics.Read(s)
	return heap{live: s[0].Value.Uint64(), roots: s[1].Value.Uint64() + s[2].Value.Uint64(), allocated: s[3].Value.Uint64(), cycles: s[4].Value.Uint64()}
}

// growth returns after how many allocated bytes the next collection starts.
func growth(floor uint64, h heap) uint64 {
	return max((h.live+h.roots)*uint64(percent(floor, h))/100*startAt/100, minGrowth)
}

// limit returns the GOGC to set.
func limit(floor uint64, h heap) int { return percent(floor, h) * limitAt / 100 }

// percent returns the GOGC for which the next collection would end at the floor. For Go, that is at
// live + (live + roots) * percent / 100 (go.dev/doc/gc-guide).
func percent(floor uint64, h heap) int {
	if h.live >= floor {
		return defaultPercent
	}
	room, base := floor-h.live, h.live+h.roots
	if base == 0 || room/base >= maxPercent/100 {
		return maxPercent
	}
	return max(defaultPercent, int(room*100/base))
}
