package gctune

import (
	"context"
	"math"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"testing"
	"time"
)

const (
	mib  = 1 << 20
	hang = 30 * time.Second
)

func TestPercentReachesTheFloorAndNoFurther(t *testing.T) {
	for _, c := range []struct {
		name  string
		floor uint64
		m     heap
		want  int
	}{
		{"nothing is known yet", 768 * mib, heap{}, maxPercent},
		{"no floor", 0, heap{live: 50 * mib}, defaultPercent},
		{"no floor, nothing live", 0, heap{}, defaultPercent},
		{"little is live", 768 * mib, heap{live: mib}, maxPercent},
		{"just below the bound", 768 * mib, heap{live: 160 * mib}, 380},
		{"an edge", 768 * mib, heap{live: 192 * mib}, 300},
		{"stacks count", 768 * mib, heap{live: 192 * mib, roots: 96 * mib}, 200},
		{"nothing live but stacks", 64 * mib, heap{roots: 32 * mib}, 200},
		{"half of it is live", 768 * mib, heap{live: 384 * mib}, defaultPercent},
		{"more than half", 768 * mib, heap{live: 500 * mib}, defaultPercent},
		{"all of it", 768 * mib, heap{live: 768 * mib}, defaultPercent},
		{"above", 768 * mib, heap{live: 4 << 30}, defaultPercent},
		{"as large as it gets", math.MaxUint64, heap{live: 1, roots: 1}, maxPercent},
	} {
		if got := percent(c.floor, c.m); got != c.want {
			t.Errorf("%s: %d, want %d", c.name, got, c.want)
		}
	}
}

func TestFloorIsAShareOfTheMemory(t *testing.T) {
	for _, c := range []struct{ memory, want uint64 }{{0, 0}, {512 * mib, 64 * mib}, {4 << 30, 512 * mib}, {6 << 30, 768 * mib}, {64 << 30, 1280 * mib}} {
		if got := Floor(c.memory); got != c.want {
			t.Errorf("%d MiB: %d MiB, want %d", c.memory/mib, got/mib, c.want/mib)
		}
	}
}

func metric(name string) uint64 {
	s := []metrics.Sample{{Name: name}}
	metrics.Read(s)
	return s[0].Value.Uint64()
}

var (
	kept []byte
	junk []byte
)

// allocate makes garbage.
func allocate(bytes int) {
	for range bytes / (64 << 10) {
		junk = make([]byte, 64<<10)
	}
}

// await waits until ok accepts the heap size at which Go must have finished the next collection.
func await(t *testing.T, what string, ok func(goal uint64) bool) {
	t.Helper()
	for until := time.Now().Add(hang); !ok(metric("/gc/heap/goal:bytes")); runtime.Gosched() {
		if time.Now().After(until) {
			t.Fatalf("%s: Go's limit is %d MiB", what, metric("/gc/heap/goal:bytes")/mib)
		}
	}
}

const live, floor = 32 * mib, 128 * mib

// nearLimit accepts a limit that leaves half as much room again as the floor does.
func nearLimit(goal uint64) bool {
	const want = live + (floor-live)*3/2
	return goal > want*9/10 && goal < want*11/10
}

// tuned starts to tune a heap with some live memory. tick returns when the heap has been checked.
func tuned(t *testing.T) (tick, stop func()) {
	t.Helper()
	before := debug.SetGCPercent(defaultPercent)
	kept = make([]byte, live)
	runtime.GC()
	from := metric("/gc/cycles/total:gc-cycles")
	allocate(64 * mib)
	// Without a floor this starts a collection. It runs concurrently, and counts only when it has finished.
	await(t, "no collection without a floor", func(uint64) bool { return metric("/gc/cycles/total:gc-cycles") > from })
	runtime.GC()
	ctx, cancel := context.WithCancel(t.Context())
	ticks := make(chan time.Time)
	var running sync.WaitGroup
	running.Go(func() { run(ctx, floor, ticks) })
	stop = func() { cancel(); running.Wait() }
	t.Cleanup(func() { stop(); kept, junk = nil, nil; debug.SetGCPercent(before) })
	await(t, "begun", nearLimit)
	return func() { ticks <- time.Time{}; ticks <- time.Time{} }, stop // the second is taken when the first is done
}

func TestCollectionStartsShortlyBeforeTheFloor(t *testing.T) {
	tick, _ := tuned(t)
	for round := range 2 {
		from, forced := metric("/gc/cycles/total:gc-cycles"), metric("/gc/cycles/forced:gc-cycles")
		allocate(64 * mib)
		if tick(); metric("/gc/cycles/total:gc-cycles") != from {
			t.Fatalf("round %d: a collection 32 MiB below the floor", round)
		}
		allocate(24 * mib)
		tick()
		if all, own := metric("/gc/cycles/total:gc-cycles")-from, metric("/gc/cycles/forced:gc-cycles")-forced; all != 1 || own != 1 {
			t.Fatalf("round %d, 8 MiB below the floor: %d collections, %d of them started early; want 1 and 1", round, all, own)
		}
	}
}

func TestCollectionOfGoIsNotRepeated(t *testing.T) {
	tick, _ := tuned(t)
	allocate(64 * mib)
	runtime.GC()
	from := metric("/gc/cycles/total:gc-cycles")
	allocate(24 * mib)
	if tick(); metric("/gc/cycles/total:gc-cycles") != from {
		t.Error("memory that was already collected started another collection")
	}
}

func TestLimitFollowsTheLiveMemory(t *testing.T) {
	_, stop := tuned(t)
	kept = make([]byte, 2*floor) // Go's default allows more than the floor
	runtime.GC()
	await(t, "large", func(goal uint64) bool { return goal > 5*floor && goal < 6*floor })
	kept = make([]byte, live)
	runtime.GC()
	await(t, "small again", nearLimit)
	stop()
	if p := debug.SetGCPercent(defaultPercent); p != defaultPercent {
		t.Errorf("GOGC is still %d", p)
	}
}
