package seats

import (
	"maps"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"
)

var twoKeys = []string{"1/c/1", "1/c/2"}

// step does one of the named things, at random.
func (w *simulation) step(limit int, what []string) {
	m := w.edges[rapid.SampledFrom(edgeNames).Draw(w.t, "edge")]
	switch what := rapid.SampledFrom(what).Draw(w.t, "what"); what {
	case "open":
		if m.up {
			w.open(m, rapid.SampledFrom(twoKeys).Draw(w.t, "key"), limit)
		}
	case "ask again":
		for _, id := range slices.Sorted(maps.Keys(m.claims)) {
			w.ask(m, id)
		}
	case "leave", "close":
		if ids := slices.Sorted(maps.Keys(m.held)); len(ids) > 0 {
			w.free(m, rapid.SampledFrom(ids).Draw(w.t, "session"), what == "close")
		}
	case "move": // the session moves to another edge
		o := w.edges[rapid.SampledFrom(edgeNames).Draw(w.t, "to")]
		if ids := slices.Sorted(maps.Keys(m.held)); len(ids) > 0 && o.up && o.held[ids[0]].Key == "" {
			seat := m.held[ids[0]]
			o.claims[seat.Session] = claim{seat, o.count()}
			w.ask(o, seat.Session)
		}
	case "die":
		w.stop(m)
	case "start":
		if !m.up {
			w.start(m)
		}
	case "see":
		w.see(m)
	case "all see":
		for _, n := range edgeNames {
			w.see(w.edges[n])
		}
	case "deliver":
		for range rapid.IntRange(1, 8).Draw(w.t, "messages") {
			w.deliver()
		}
	case "all arrive":
		w.flush()
	case "time":
		w.pass(time.Duration(rapid.IntRange(1, 100).Draw(w.t, "ms")) * time.Millisecond)
	case "much time":
		w.pass(time.Duration(rapid.IntRange(100, 4000).Draw(w.t, "ms")) * time.Millisecond)
	case "cut":
		for _, n := range edgeNames {
			w.edges[n].side = rapid.IntRange(0, 1).Draw(w.t, "side")
		}
	case "heal":
		for _, o := range w.edges {
			o.side = 0
		}
	case "trouble":
		w.lossy = !w.lossy
	}
}

// The limit holds at every moment, even while edges join, leave or get their view late, as long as
// messages arrive within the second that an owner waits.
func TestLimitIsNeverExceededWhileMessagesArrive(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := newSimulation(rt)
		limit := rapid.IntRange(1, 3).Draw(rt, "limit")
		for range rapid.IntRange(20, 120).Draw(rt, "steps") {
			w.step(limit, []string{"open", "open", "ask again", "leave", "move", "die", "start", "start", "see", "see", "all see", "deliver", "deliver", "deliver", "all arrive"})
			for _, key := range twoKeys {
				if got := w.seats(key); len(got) > limit {
					rt.Fatalf("%s: %d sessions have a seat, limit %d: %v", key, len(got), limit, got)
				}
			}
		}
	})
}

// After partitions, lost, duplicated and reordered messages and crashes, only as many sessions as
// allowed keep their seats: the oldest ones. A seat that ended just after it was confirmed counts as taken, as the next
// test explains.
func TestNewestSessionsLoseTheirSeatsAfterAPartition(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := newSimulation(rt)
		limit := rapid.IntRange(1, 3).Draw(rt, "limit")
		for range rapid.IntRange(20, 120).Draw(rt, "steps") {
			w.step(limit, []string{"open", "open", "open", "ask again", "leave", "close", "move", "die", "start", "start", "see", "all see", "cut", "heal", "trouble",
				"deliver", "deliver", "deliver", "all arrive", "all arrive", "time", "much time"})
		}
		for _, m := range w.edges {
			clear(m.claims) // no new sessions
		}
		w.wire = nil
		clear(w.unnoticedEnds)
		before := map[string][]Seat{}
		for _, key := range twoKeys {
			before[key] = w.seats(key)
		}
		w.calm()
		for _, key := range twoKeys {
			got := w.seats(key)
			if len(got) > limit {
				rt.Fatalf("%s: limit %d, but these sessions have seats: %v", key, limit, got)
			}
			for _, seat := range before[key] {
				first := slices.IndexFunc(got, func(o Seat) bool { return byRank(seat, o) <= 0 })
				if first < 0 {
					first = len(got)
				}
				takenByOlder := first + w.unnoticedEnds[seat.Session]
				if !slices.Contains(got, seat) && !w.closed[seat.Session] && takenByOlder < limit {
					rt.Fatalf("%s: %s lost its seat; limit %d, seats of %v", key, seat.Session, limit, got)
				}
			}
		}
		w.pass(forgetAfter) // unused seats are removed
		w.calm()
		for _, key := range twoKeys {
			for range limit {
				w.open(w.edges["e1"], key, limit)
			}
			w.flush()
			if got := w.seats(key); len(got) != limit {
				rt.Fatalf("%s: %d sessions claim seats, limit %d, %d have one", key, len(before[key])+limit, limit, len(got))
			}
			if n := w.edges[w.edges["e1"].owner(key)].state.count; n > 2*limit {
				rt.Fatalf("%s: the owner still counts %d seats", key, n)
			}
		}
	})
}

// A session can end between its edge's report and the eviction of another one. If that message is lost, the owner gets
// the same events as if the session went on. It must evict in that case, so it does in both. The next report frees the
// seat, and the evicted session gets it when it retries.
func TestOwnerCannotNoticeASessionThatEndsJustAfterItsReport(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := newSimulation(rt)
		e1, e2 := w.edges["e1"], w.edges["e2"]
		older := Seat{Key: twoKeys[0], Session: "a", Opened: w.now, Limit: 1}
		newer := Seat{Key: twoKeys[0], Session: "b", Opened: w.now, Limit: 1}
		e1.held[older.Session] = older
		e2.held[newer.Session] = newer

		w.report(e2)
		w.report(e1)
		w.flush()

		olderEnds := rapid.Bool().Draw(rt, "the older session ends")
		if olderEnds {
			w.free(e1, older.Session, true)
			w.wire = nil
		}

		w.report(e2)
		w.flush()
		if len(e2.held) > 0 {
			rt.Fatal("the newer session has kept its seat")
		}

		w.report(e1)
		e2.claims[newer.Session] = claim{newer, e2.count()}
		w.ask(e2, newer.Session)
		w.flush()
		if hasSeat := len(e2.held) > 0; hasSeat != olderEnds {
			rt.Fatalf("after its retry, the newer session has a seat: %t", hasSeat)
		}
	})
}

// Edges may have different versions of a gate.
func TestSmallestLimitApplies(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := newSimulation(rt)
		least := 9
		for range rapid.IntRange(1, 9).Draw(rt, "sessions") {
			limit := rapid.IntRange(1, 5).Draw(rt, "limit")
			w.open(w.edges[rapid.SampledFrom(edgeNames).Draw(rt, "edge")], twoKeys[0], limit)
			w.flush()
			for _, s := range w.seats(twoKeys[0]) {
				least = min(least, s.Limit)
			}
		}
		if n := len(w.seats(twoKeys[0])); n == 0 || n > least {
			rt.Fatalf("%d seats taken, limit %d", n, least)
		}
	})
}

// The indexes by edge and by key must be consistent.
func TestSeatIndexesAreConsistent(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := newSimulation(rt)
		for range rapid.IntRange(20, 80).Draw(rt, "steps") {
			w.step(2, []string{"open", "open", "leave", "close", "move", "die", "start", "see", "all see", "cut", "heal", "trouble", "deliver", "deliver", "all arrive", "much time"})
		}
		for _, m := range w.edges {
			n := 0
			for key, seats := range m.state.seats {
				if len(seats) == 0 {
					rt.Fatalf("%s has an empty entry for key %s", m.name, key)
				}
				for id, s := range seats {
					n++
					for on := range s.locations {
						if _, ok := m.state.edges[on].seats[s]; !ok {
							rt.Fatalf("%s: seat of %s is on edge %s, whose index lacks it", m.name, id, on)
						}
					}
					if len(s.locations) == 0 {
						rt.Fatalf("%s: seat of %s is on no edge", m.name, id)
					}
				}
			}
			if n != m.state.count {
				rt.Fatalf("%s counts %d seats, want %d", m.name, m.state.count, n)
			}
		}
	})
}
