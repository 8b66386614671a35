package overload

import (
	"math"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestFullEdgeStaysFullUntilItsLoadIsWellBelow(t *testing.T) {
	l := NewLoad(1000)
	changed := l.Changed()
	send := func(share float64, seconds int) {
		for range seconds {
			l.sample(time.Second, usage{sent: int64(share * 1000 * fullEgress), processors: 2})
		}
	}
	send(2, 1) // a burst
	if l.Full() || l.Percent() >= 100 {
		t.Fatal("full after a second")
	}
	send(1.2, 20)
	if !l.Full() || l.Percent() != 100 {
		t.Fatalf("at 120 %%: %d %%, full %v", l.Percent(), l.Full())
	}
	select {
	case <-changed:
	default:
		t.Fatal("the change was not reported")
	}
	send(0.9, 20)
	if !l.Full() {
		t.Error("not full at 90 %: it would be full again at once")
	}
	send(0.5, 20)
	if l.Full() || l.Percent() < 45 || l.Percent() > 55 {
		t.Errorf("at half: %d %%, full %v", l.Percent(), l.Full())
	}
	changed = l.Changed()
	send(0.52, 5)
	select {
	case <-changed:
		t.Error("a change of 2 % was reported")
	default:
	}
}

func TestProcessorTimeAndWaitingCount(t *testing.T) {
	const cpu = time.Second / 10
	for name, tc := range map[string]struct {
		usage
		want int
	}{
		"all processors":                           {usage{cpu: 2 * time.Second, processors: 2}, 100},
		"half of them":                             {usage{cpu: time.Second, processors: 2}, 55},
		"other processes use the rest":             {usage{cpu: time.Second, waited: time.Second, processors: 2, delay: time.Second}, 100},
		"they do, without a delay":                 {usage{cpu: time.Second, waited: time.Second, processors: 2, delay: time.Millisecond}, 55},
		"they do, with some delay":                 {usage{cpu: time.Second, waited: time.Second, processors: 2, delay: lastingDelay * 3 / 4}, 55},
		"they do, with more delay than can last":   {usage{cpu: time.Second, waited: time.Second, processors: 2, delay: lastingDelay}, 100},
		"they do, and packets wait in the backlog": {usage{cpu: time.Second, waited: time.Second, processors: 2, late: manyLatePackets}, 100},
		"they do, and a few packets wait":          {usage{cpu: time.Second, waited: time.Second, processors: 2, late: manyLatePackets / 5}, 55},
		"short waits":                              {usage{cpu: time.Second, waited: 200 * time.Millisecond, processors: 2, delay: time.Second}, 66},
		"quota of a fifth of a processor":          {usage{cpu: 2 * cpu, processors: 0.2}, 100},
		"nearly idle on a busy machine":            {usage{cpu: cpu, waited: 20 * time.Second, processors: 2, delay: time.Second}, 22},
		"a thread ended, and its waits are gone":   {usage{cpu: time.Second, waited: -time.Hour, processors: 2, delay: time.Second}, 55},
	} {
		l := NewLoad(0)
		for range 40 {
			l.sample(time.Second, tc.usage)
		}
		if got := l.Percent(); got != tc.want || l.Full() != (tc.want == 100) {
			t.Errorf("%s: %d %%, full %v, want %d", name, got, l.Full(), tc.want)
		}
	}
}

// The garbage collection of a large heap uses the processors for a second or two.
func TestShortPeakDoesNotMakeAnEdgeFull(t *testing.T) {
	l := NewLoad(0)
	sample := func(u usage, seconds int) {
		for range seconds {
			l.sample(time.Second, u)
		}
	}
	sample(usage{cpu: time.Second, processors: 2}, 40)
	peak := usage{cpu: 2 * time.Second, waited: time.Minute, processors: 2, delay: time.Second}
	sample(peak, 3)
	if l.Full() {
		t.Error("full after three seconds")
	}
	sample(peak, 10)
	if !l.Full() {
		t.Error("not full after thirteen seconds")
	}
}

// New viewers go on arriving, and nobody leaves. Those who watch must not wait because of them.
func TestAudienceGrowsOnlyToWhatTheEdgeCanServe(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const capacity, arrivals = 5000, 80 // viewers with whom responses wait for lastingDelay, and new ones a second
		l, watching := NewLoad(0), 0
		for second := range 600 {
			for range arrivals {
				if !l.Full() && getsATurn(l.pace) {
					watching++
				}
				time.Sleep(time.Second / arrivals)
			}
			delay := lastingDelay * time.Duration(watching) / capacity
			if second%25 < 2 { // a garbage collection
				delay = time.Second
			}
			l.sample(time.Second, usage{cpu: time.Second, waited: time.Second, processors: 2, delay: delay})
			if second == 50 && watching < capacity/2 {
				t.Errorf("only %d viewers after 50 s", watching)
			}
		}
		if watching < capacity*6/10 || watching > capacity {
			t.Errorf("%d viewers watch, capacity %d", watching, capacity)
		}
	})
}

// Between two garbage collections the edge has time for more viewers, but during one it has not.
func TestAudienceStopsGrowingWhilePeaksMakePacketsLate(t *testing.T) {
	calm := usage{cpu: time.Second, waited: time.Second, processors: 2, delay: lastingDelay / 2}
	after := func(late float64) *Load {
		l := NewLoad(0)
		for second := range 120 {
			u := calm
			if second%30 < 3 {
				u.delay, u.late = time.Second, late
			}
			l.sample(time.Second, u)
		}
		return l
	}
	if l := after(0); l.pace.aSecond < 50 {
		t.Errorf("without late packets: %.0f new viewers a second", l.pace.aSecond)
	}
	l := after(0.75)
	if l.pace.aSecond > 5 || l.Full() {
		t.Errorf("with late packets: %.0f new viewers a second, full %v", l.pace.aSecond, l.Full())
	}
	for range 120 {
		l.sample(time.Second, calm)
	}
	if l.pace.aSecond > 20 {
		t.Errorf("two minutes after the last peak: %.0f new viewers a second", l.pace.aSecond)
	}
	for range 330 {
		l.sample(time.Second, calm)
	}
	if l.pace.aSecond < 50 {
		t.Errorf("long after the last peak: %.0f new viewers a second", l.pace.aSecond)
	}
}

// The host of a virtual machine may stop it for seconds.
func TestEdgeWithRoomTakesViewersSoonAfterAPause(t *testing.T) {
	l := NewLoad(0)
	for range 4 {
		l.sample(time.Second, usage{cpu: 2 * time.Second, processors: 2, delay: time.Second, late: 1})
	}
	for range 10 {
		l.sample(time.Second, usage{cpu: time.Second / 2, processors: 2, delay: lastingDelay / 10})
	}
	if l.pace.aSecond < slowest || l.Full() {
		t.Errorf("%.0f new viewers a second, full %v", l.pace.aSecond, l.Full())
	}
}

func TestBurstsOfPacketsDoNotSlowDownANearlyIdleEdge(t *testing.T) {
	l := NewLoad(0)
	for second := range 120 {
		u := usage{cpu: time.Second / 20, processors: 2}
		if second%10 == 0 {
			u.late = 0.9
		}
		l.sample(time.Second, u)
	}
	if !math.IsInf(l.pace.aSecond, 1) {
		t.Errorf("%.0f new viewers a second, want no limit", l.pace.aSecond)
	}
}

func TestRoomToWaitIsWhatCurrentViewersLeave(t *testing.T) {
	for name, c := range map[string]struct {
		maxEgress int64
		steady    usage
		want      int
	}{
		"an idle edge":        {0, usage{processors: 2}, 720},
		"one core is in use":  {0, usage{processors: 2, cpu: time.Second}, 320},
		"both are":            {0, usage{processors: 2, cpu: 2 * time.Second}, 0},
		"100 Mbit/s":          {12_500_000, usage{processors: 2}, 30},
		"60 of them are used": {12_500_000, usage{processors: 2, sent: 7_500_000}, 10},
	} {
		l := NewLoad(c.maxEgress)
		for range steadySamples {
			l.sample(time.Second, c.steady)
		}
		for range 5 { // many sign in at once
			l.sample(time.Second, usage{processors: 2, cpu: 2 * time.Second, sent: c.maxEgress})
		}
		if got := l.RoomToWait(0); got != c.want {
			t.Errorf("%s: room for %d, want %d", name, got, c.want)
		}
	}
}

func TestRoomOfWaitingViewersIsNotGivenAwayAtTheirStart(t *testing.T) {
	l := NewLoad(0)
	for range steadySamples {
		l.sample(time.Second, usage{processors: 2, waitingViewers: 700})
	}
	if before, after := l.RoomToWait(700), l.RoomToWait(0); before != 20 || after != 20 || l.pace.roomLeft() != 20 {
		t.Errorf("room for %d before the start and %d after it, and for a crowd of %d", before, after, l.pace.roomLeft())
	}
	if l.Full() || !l.Enter(t.Context(), Arrival{}) {
		t.Error("waiting viewers keep another one out")
	}
	l.sample(time.Second, usage{processors: 2})
	if room := l.RoomToWait(0); room != 720 {
		t.Errorf("they have left instead, and there is room for %d", room)
	}
}

func TestCrowdThatSurelyFitsGetsInAsFastAsSessionsOpen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const crowd, opensIn = 1000, 50 * time.Millisecond
		l := NewLoad(0)
		l.sample(time.Second, usage{processors: 2})
		for range 3 { // their handshakes
			l.sample(time.Second, usage{cpu: time.Second, waited: time.Second, processors: 2, delay: time.Second, late: 1})
		}
		l.pace.aSecond = 2
		var in, opening atomic.Int32
		var all sync.WaitGroup
		for range crowd {
			all.Go(func() {
				if !l.Enter(t.Context(), Arrival{LastResort: true}) {
					return
				}
				in.Add(1)
				if n := opening.Add(1); n > 2*openingAtOnce+together {
					t.Errorf("%d sessions are opened at once", n)
				}
				time.Sleep(opensIn)
				opening.Add(-1)
				l.Entered()
			})
		}
		time.Sleep(1500 * time.Millisecond)
		if n := in.Load(); n < 720 || n > 725 {
			t.Errorf("%d got in, want the 720 who fit, and then 2 a second", n)
		}
		all.Wait()
	})
}
