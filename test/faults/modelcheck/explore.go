package main

import (
	"context"
	"fmt"
	"hash/maphash"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"
)

// Machine is a system whose possible steps can be listed. Each is used by one goroutine. All
// machines of an exploration return the same steps in the same order.
type machine interface {
	// Start returns the initial states.
	Start() []world
	// Steps calls a function for each possible step from w, always in the same order.
	Steps(w world, take func(s step, next world))
	// Wrong returns the promise that w breaks, or an empty string.
	Wrong(w world) string
}

// chunkSize is the number of states that a worker takes at once.
const chunkSize = 256

// maxStates limits an exploration. A state needs about 60 bytes, an open one 300.
const maxStates = 60_000_000

// shards of the set of visited states, enough to make lock contention rare.
const shards = 64

// Found is the result of an exploration.
type Found struct {
	States, Transitions, Depth int
	Took                       time.Duration
	// Cut reports that the exploration stopped early.
	Cut bool
	// Wrong is the broken promise, or an empty string. Trace is a shortest path to it.
	Wrong string
	Trace []link
}

// link is a step of a trace with its resulting state.
type link struct {
	step step
	at   world
}

// visited is the set of visited states, each stored as a 128-bit hash. For 10 million states, the
// probability of a collision is below 1 in 10^24.
type visited struct {
	seeds [2]maphash.Seed
	sets  [shards]struct {
		mu   sync.Mutex // guards seen
		seen map[[2]uint64]struct{}
	}
}

func newVisited() *visited {
	v := &visited{seeds: [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}}
	for i := range v.sets {
		v.sets[i].seen = map[[2]uint64]struct{}{}
	}
	return v
}

// add reports whether w is new.
func (v *visited) add(w *world) bool {
	raw := unsafe.Slice((*byte)(unsafe.Pointer(w)), unsafe.Sizeof(*w)) // int32 only, so there is no padding
	key := [2]uint64{maphash.Bytes(v.seeds[0], raw), maphash.Bytes(v.seeds[1], raw)}
	s := &v.sets[key[0]%shards]
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, ok := s.seen[key]; ok {
		return false
	}
	s.seen[key] = struct{}{}
	return true
}

// origin is how a state was first reached.
type origin struct {
	parent uint32
	nth    uint16 // index among the parent's steps
}

// explorer searches level by level, so the first violation has a shortest path.
type explorer struct {
	machines []machine
	seen     *visited
	origins  []origin // of all states, by number
	starts   []world

	transitions atomic.Int64
	wrong       atomic.Pointer[origin]
	why         atomic.Pointer[string]
}

// explore visits all reachable states, with a worker per machine.
func explore(ctx context.Context, machines []machine) Found {
	began := time.Now()
	x := &explorer{machines: machines, seen: newVisited()}
	var level []world
	for _, w := range machines[0].Start() {
		if x.seen.add(&w) {
			x.starts = append(x.starts, w)
			x.origins = append(x.origins, origin{})
			level = append(level, w)
		}
	}
	out := Found{}
	first := uint32(0)
	for len(level) > 0 && ctx.Err() == nil && len(x.origins) < maxStates {
		next, from := x.advance(ctx, level, first)
		if bad := x.wrong.Load(); bad != nil {
			out.Wrong = *x.why.Load()
			out.Trace = x.trace(*bad)
			break
		}
		first += uint32(len(level))
		x.origins = append(x.origins, from...)
		level = next
		if len(level) > 0 {
			out.Depth++
		}
	}
	out.Cut = out.Wrong == "" && len(level) > 0
	out.States, out.Transitions, out.Took = len(x.origins), int(x.transitions.Load()), time.Since(began)
	return out
}

// advance takes every step from every state of a level. first is the number of the level's first
// state.
func (x *explorer) advance(ctx context.Context, level []world, first uint32) ([]world, []origin) {
	type part struct {
		worlds []world
		from   []origin
	}
	parts := make([]part, (len(level)+chunkSize-1)/chunkSize)
	var turn atomic.Int64
	var wg sync.WaitGroup
	for _, m := range x.machines {
		wg.Go(func() {
			for ctx.Err() == nil && x.wrong.Load() == nil {
				n := int(turn.Add(1)) - 1
				if n >= len(parts) {
					return
				}
				p := &parts[n]
				for i := n * chunkSize; i < min(len(level), (n+1)*chunkSize); i++ {
					nth := 0
					m.Steps(level[i], func(_ step, next world) {
						from := origin{first + uint32(i), uint16(nth)}
						nth++
						if !x.seen.add(&next) {
							return
						}
						if why := m.Wrong(next); why != "" && x.wrong.CompareAndSwap(nil, &from) {
							x.why.Store(&why)
						}
						p.worlds, p.from = append(p.worlds, next), append(p.from, from)
					})
					x.transitions.Add(int64(nth))
				}
			}
		})
	}
	wg.Wait()
	var worlds []world
	var from []origin
	for _, p := range parts {
		worlds, from = append(worlds, p.worlds...), append(from, p.from...)
	}
	return worlds, from
}

// trace returns the path to a state.
func (x *explorer) trace(o origin) []link {
	way := []origin{o}
	for int(way[len(way)-1].parent) >= len(x.starts) {
		way = append(way, x.origins[way[len(way)-1].parent])
	}
	at := x.starts[way[len(way)-1].parent]
	out := []link{{at: at}}
	for i := len(way) - 1; i >= 0; i-- {
		nth := 0
		var took link
		x.machines[0].Steps(at, func(s step, next world) {
			if nth == int(way[i].nth) {
				took = link{s, next}
			}
			nth++
		})
		at = took.at
		out = append(out, took)
	}
	return out
}

// String formats the results on one line.
func (f Found) String() string {
	end := "complete"
	switch {
	case f.Wrong != "":
		end = "stopped at a counterexample"
	case f.Cut:
		end = "CUT SHORT"
	}
	return fmt.Sprintf("%d states, %d transitions, depth %d, %s (%d of %d cores), %s",
		f.States, f.Transitions, f.Depth, f.Took.Round(10*time.Millisecond), workers, runtime.NumCPU(), end)
}
