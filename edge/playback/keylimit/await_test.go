package keylimit_test

import (
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/edge/playback/keylimit"
)

// eagerPlayer requests the key of each window within a minute of its position, all at once, as Apple's player may. It
// gives a request up after 10 s, and repeats it.
type eagerPlayer struct {
	limit  keylimit.Limit
	pause  time.Duration // before it repeats a request
	spread time.Duration // of the times at which its requests arrive, which shuffles them

	mu      sync.Mutex // guards the rest
	random  *rand.Rand
	got     []time.Time
	refused int
}

const (
	eagerBuffer   = time.Minute
	eagerPatience = 10 * time.Second
)

// sleepUntil returns the sleep function of a request that ends at giveUp. These tests run on synctest's fake clock.
func sleepUntil(giveUp time.Time) func(time.Duration) bool {
	return func(d time.Duration) bool {
		left := time.Until(giveUp)
		time.Sleep(min(d, left))
		return d < left
	}
}

func (p *eagerPlayer) fetch(w int) {
	for {
		p.mu.Lock()
		travel := time.Duration(p.random.Int64N(int64(p.spread)))
		p.mu.Unlock()
		time.Sleep(travel)
		giveUp := time.Now().Add(eagerPatience)
		outcome := p.limit.Await(w, sleepUntil(giveUp))
		if p.note(outcome) {
			return
		}
		time.Sleep(p.pause)
	}
}

// note counts an outcome, and reports whether it brought the key.
func (p *eagerPlayer) note(outcome keylimit.Outcome) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch outcome {
	case keylimit.Due, keylimit.Held:
		p.got = append(p.got, time.Now())
		return true
	case keylimit.Refused:
		p.refused++
	case keylimit.Left:
	}
	return false
}

// play plays a number of windows, and returns how long the picture stood still once it had begun.
func (p *eagerPlayer) play(windows int) (stalled time.Duration) {
	var keys []chan struct{}
	for playing := range windows {
		for w := len(keys); w < min(windows, playing+int(eagerBuffer/window)+1); w++ {
			arrived := make(chan struct{})
			keys = append(keys, arrived)
			go func() {
				p.fetch(w)
				close(arrived)
			}()
		}
		needed := time.Now()
		<-keys[playing]
		if playing > 0 {
			stalled += time.Since(needed)
		}
		time.Sleep(window)
	}
	return stalled
}

func TestPlayerThatBuffersAMinuteAheadPlaysWithoutStallsAtTheSamePace(t *testing.T) {
	for seed := range uint64(60) {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			p := &eagerPlayer{
				limit:  keylimit.NewTable(perWallet).Of(grantOf("a", 1, "v"), window, start),
				pause:  []time.Duration{0, time.Second}[seed%2],
				spread: []time.Duration{time.Millisecond, 100 * time.Millisecond, time.Second}[seed%3],
				random: rand.New(rand.NewPCG(seed, 0)),
			}
			if stalled := p.play(150); stalled > 0 || p.refused > 0 {
				t.Errorf("seed %d: stalled for %v, %d requests were refused", seed, stalled, p.refused)
			}
			slices.SortFunc(p.got, time.Time.Compare)
			for i, at := range p.got {
				if most := 4 + 1.25*float64(at.Sub(start))/float64(window); float64(i+1) > most+0.001 {
					t.Fatalf("seed %d: %d keys after %v", seed, i+1, at.Sub(start))
				}
			}
		})
	}
}

// Sorting must not let one session spend the turn that the wallet has reserved for another key.
func TestSortedRequestsOfManySessionsKeepThePaceOfTheWallet(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		table, start := keylimit.NewTable(perWallet), time.Now()
		var mu sync.Mutex
		given := map[int]bool{}
		var requests sync.WaitGroup
		random := rand.New(rand.NewPCG(1, 0))
		for range 3000 {
			time.Sleep(time.Duration(random.IntN(100)) * time.Millisecond)
			limit := table.Of(grantOf(string(rune('a'+random.IntN(12))), 1, "v"), window, time.Now())
			w, giveUp := random.IntN(400), time.Now().Add(time.Duration(random.IntN(20_000))*time.Millisecond)
			requests.Go(func() {
				outcome := limit.Await(w, sleepUntil(giveUp))
				if outcome != keylimit.Due && outcome != keylimit.Held {
					return
				}
				mu.Lock()
				defer mu.Unlock()
				given[w] = true
				if most := 24 + 5*float64(time.Since(start))/float64(window); float64(len(given)) > most+0.001 {
					t.Errorf("%d keys after %v", len(given), time.Since(start))
				}
			})
		}
		requests.Wait()
		if len(given) <= 2*24 { // more than bursts explain
			t.Errorf("only %d keys were given", len(given))
		}
	})
}
