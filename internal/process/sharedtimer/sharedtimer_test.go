package sharedtimer

import (
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// rings notes when a function is called.
type rings struct {
	mu sync.Mutex
	at []time.Time
}

func (r *rings) ring() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.at = append(r.at, time.Now())
}

func (r *rings) all() []time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.at)
}

func TestAlarmsRingWhenTimersDo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		type pair struct {
			alarm     *Alarm
			timer     *time.Timer
			got, want rings
		}
		var clock Clock
		random := rand.New(rand.NewPCG(1, 2))
		pairs := make([]pair, 20)
		for range 5000 {
			p, d := &pairs[random.IntN(len(pairs))], time.Duration(random.IntN(60)-5)*time.Second
			switch {
			case p.alarm == nil:
				p.alarm, p.timer = clock.AfterFunc(d, p.got.ring), time.AfterFunc(d, p.want.ring)
			case random.IntN(4) == 0:
				p.alarm.Stop()
				p.timer.Stop()
			default:
				p.alarm.Reset(d)
				p.timer.Reset(d)
			}
			time.Sleep(time.Duration(random.IntN(100)/33*random.IntN(10)) * time.Second)
			synctest.Wait()
		}
		time.Sleep(time.Minute)
		synctest.Wait()
		for i := range pairs {
			if got, want := pairs[i].got.all(), pairs[i].want.all(); len(want) == 0 || !slices.EqualFunc(got, want, time.Time.Equal) {
				t.Errorf("alarm %d rang at %v, want %v", i, got, want)
			}
		}
		if len(clock.set) > 0 {
			t.Errorf("the clock keeps %d alarms that have rung", len(clock.set))
		}
	})
}

func TestAlarmThatBlocksOrIsFarAwayDelaysNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var clock Clock
		begun, rung := time.Now(), make(chan struct{})
		defer clock.AfterFunc(math.MaxInt64, func() { t.Error("rang centuries early") }).Stop()
		clock.AfterFunc(time.Second, func() { <-rung })
		clock.AfterFunc(2*time.Second, func() { close(rung) })
		<-rung
		if after := time.Since(begun); after != 2*time.Second {
			t.Errorf("rang after %v, want 2s", after)
		}
	})
}
