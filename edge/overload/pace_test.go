package overload

import (
	"context"
	"math"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// arrivals is what became of the viewers of a test.
type arrivals struct {
	in, refused int
	longest     time.Duration // wait
	pressed     int           // seconds in which responses waited
}

// crowd lets viewers arrive evenly for some seconds. Waiting returns the load of a second in which so
// many got in.
func crowd(p *pace, aSecond, seconds int, waiting func(second, in int) float64) arrivals {
	var a arrivals
	var all sync.WaitGroup
	var mu sync.Mutex
	for second := range seconds {
		for range aSecond {
			all.Go(func() {
				begun := time.Now()
				ok := p.enter(context.Background(), Arrival{})
				mu.Lock()
				defer mu.Unlock()
				if a.longest = max(a.longest, time.Since(begun)); ok {
					a.in++
				} else {
					a.refused++
				}
			})
			time.Sleep(time.Second / time.Duration(aSecond))
		}
		p.mu.Lock()
		in := p.admitted
		p.mu.Unlock()
		w := waiting(second, in)
		if w >= pressed {
			a.pressed++
		}
		p.adapt(calm(w, slowest))
	}
	all.Wait()
	return a
}

// getsATurn adds a viewer who never leaves the queue, and reports whether it took them.
func getsATurn(p *pace) bool {
	_, place := p.join(Arrival{})
	return place != nil
}

// queueLength takes the lock even after synctest.Wait, which does not order the read before the pace's next timer.
func queueLength(p *pace) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.queue.len()
}

// calm returns a second of an edge whose responses have not waited for long.
func calm(waiting, least float64) second {
	return second{waiting: waiting, least: least, most: fastest * 2, processors: 2}
}

func TestCalmEdgeLetsAWholeSchoolInAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, begun := newPace(), time.Now()
		for range 5000 {
			if !p.enter(t.Context(), Arrival{}) {
				t.Fatal("a viewer was refused")
			}
		}
		if took := time.Since(begun); took > 0 {
			t.Errorf("the last one waited for %v", took)
		}
	})
}

// The garbage collection of a large heap uses the processors for a second or two.
func TestShortPeaksRefuseNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := crowd(newPace(), 80, 50, func(second, _ int) float64 {
			if second%10 == 5 || second%10 == 6 {
				return 1
			}
			return 0.4
		})
		if a.refused > 0 || a.pressed != 10 {
			t.Errorf("%+v", a)
		}
	})
}

func TestCrowdGetsInAsFastAsTheProcessorsAllow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const capacity = 100 // new viewers a second for whom there is time
		p := newPace()
		load := func(_, in int) float64 { return pressed * float64(in) / capacity }
		crowd(p, 400, 10, load)
		a := crowd(p, 400, 60, load)
		if aSecond := a.in / 60; aSecond < capacity*7/10 || aSecond > capacity || a.refused == 0 {
			t.Errorf("%d a second got in, capacity %d: %+v", aSecond, capacity, a)
		}
		if a.longest > maxWait {
			t.Errorf("somebody waited for %v", a.longest)
		}
		if a.pressed > 30 {
			t.Errorf("responses waited in %d of 60 seconds", a.pressed)
		}
		if a = crowd(p, slowest, 60, load); a.refused > 0 {
			t.Errorf("after the crowd: %+v", a)
		}
	})
}

func TestFullEdgeOpensSlowly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPace()
		p.adapt(second{waiting: 1, least: 3, processors: 2, full: true})
		let := 0
		for range 1000 {
			if getsATurn(p) {
				let++
			}
		}
		if let < together || let > together+4 {
			t.Errorf("%d got in at once, want about %d", let, together)
		}
		for range 180 {
			p.adapt(calm(0, 3))
		}
		if !math.IsInf(p.aSecond, 1) {
			t.Errorf("three minutes later: pace %v", p.aSecond)
		}
	})
}

func TestLateWatchersLowerThePace(t *testing.T) {
	p := newPace()
	second := func(late int) (limited bool) {
		for range 20 {
			p.join(Arrival{})
		}
		for range late {
			p.wasLate()
		}
		p.adapt(calm(0.1, 1))
		return !math.IsInf(p.aSecond, 1)
	}
	if second(fewLate - 1) {
		t.Error("two late answers limit new viewers")
	}
	if !second(fewLate) {
		t.Error("many late answers do not")
	}
}

func TestViewerWhoLeavesLosesTheTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPace()
		p.adapt(second{waiting: 1, least: 2, processors: 2, full: true})
		for range together {
			p.enter(t.Context(), Arrival{})
		}
		ctx, cancel := context.WithCancel(t.Context())
		got := make(chan bool, 1)
		go func() { got <- p.enter(ctx, Arrival{}) }()
		synctest.Wait()
		cancel()
		if <-got {
			t.Error("a viewer who left got in")
		}
	})
}

func TestCrowdWithNoOtherEdgeGetsInInOrderAndEarlyViewersLast(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const early, viewers = 20, 500
		p := newPace()
		p.adapt(second{least: 20, most: fastest * 2, processors: 2, full: true})
		for range together {
			p.enter(t.Context(), Arrival{})
		}
		var all sync.WaitGroup
		admitted := make([]time.Time, early+viewers)
		for i := range admitted {
			all.Go(func() {
				if p.enter(t.Context(), Arrival{LastResort: true, Early: i < early}) {
					admitted[i] = time.Now()
				}
			})
			synctest.Wait()
		}
		for range 5 { // 20, 40, 80, 160 and 320 a second
			time.Sleep(time.Second)
			p.adapt(second{least: 20, processors: 2, relaxed: true})
		}
		all.Wait()
		inTurn := slices.Concat(admitted[early:], admitted[:early])
		if inTurn[0].IsZero() || !slices.IsSortedFunc(inTurn, time.Time.Compare) {
			t.Errorf("viewers were refused or overtaken: %v", inTurn)
		}
	})
}

func TestNobodyWaitsLongerThanThePageDoes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, begun := newPace(), time.Now()
		p.adapt(second{least: 2, most: fastest * 2, processors: 2, full: true})
		var all sync.WaitGroup
		for range 1000 {
			all.Go(func() { p.enter(t.Context(), Arrival{LastResort: true}) })
		}
		synctest.Wait()
		if queued := queueLength(p); queued > 60 {
			t.Errorf("%d wait, although 2 a second get in", queued)
		}
		all.Wait()
		if took := time.Since(begun); took != maxWaitLastResort || queueLength(p) != 0 {
			t.Errorf("the last one had an answer after %v, and %d are left", took, queueLength(p))
		}
	})
}
