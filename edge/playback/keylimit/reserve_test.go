package keylimit_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/edge/playback/keylimit"
)

// turn is the time between two keys at normal speed.
const turn = window * 4 / 5

// drain takes keys from window first on until one is held, which it abandons. It returns how many came at once.
func drain(k keylimit.Limit, now time.Time, first int) (n int) {
	for ; n < 100; n++ {
		if hold, _ := k.Wait(now, first+n); hold > 0 {
			k.Leave(now, first+n)
			break
		}
	}
	return n
}

func TestSixSeeksAreImmediateAlthoughTheBufferTakesEveryTurn(t *testing.T) {
	now := time.Unix(1000, 0)
	k := keylimit.NewTable(perWallet).Of(grantOf("a", 1, "v"), window, now)
	for seek := range 6 {
		drain(k, now, 100*seek+2)
		for _, w := range []int{100*seek + 100, 100*seek + 101} {
			if hold, ok := k.Urgent().Wait(now, w); hold != 0 || !ok {
				t.Fatalf("window %d is held for %v, %t", w, hold, ok)
			}
		}
		now = now.Add(3 * time.Second)
	}
}

func TestUrgentRequestPassesItsTurnOn(t *testing.T) {
	k, now := keylimit.NewLimit(window), time.Unix(1000, 0)
	for w := range 6 {
		k.Wait(now, w)
	}

	if hold, _ := k.Urgent().Wait(now, 4); hold != 0 {
		t.Errorf("the urgent key is held for %v", hold)
	}
	if hold, _ := k.Wait(now, 5); hold != turn {
		t.Errorf("the next one is held for %v, want %v", hold, turn)
	}
}

func TestUnusedTurnsRefillTheReserveFirst(t *testing.T) {
	k, now := keylimit.NewLimit(window), time.Unix(1000, 0)
	if n := drain(k.Urgent(), now, 0); n != 16 {
		t.Fatalf("%d keys at once, want 16", n)
	}

	now = now.Add(5 * turn)
	ordinary := drain(k, now, 100)
	urgent := drain(k.Urgent(), now, 200)
	if ordinary != 1 || urgent != 4 {
		t.Errorf("five turns give %d ordinary and %d urgent keys, want 1 and 4", ordinary, urgent)
	}
}

func TestUrgentRequestsDoNotRaiseTheLimitOfAWallet(t *testing.T) {
	table, now := keylimit.NewTable(perWallet), time.Unix(1000, 0)
	got := 0
	for _, session := range []string{"a", "b", "c"} {
		got += drain(table.Of(grantOf(session, 1, "v"), window, now).Urgent(), now, got)
	}
	if got != 24 {
		t.Errorf("%d keys at once, want 24", got)
	}
}

func TestNoMixOfRequestsBeatsBurstReserveAndPace(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		k, begun := keylimit.NewLimit(window), time.Unix(1000, 0)
		now, got := begun, map[int]bool{}
		for range 300 {
			now = now.Add(time.Duration(rapid.IntRange(0, 1000).Draw(t, "ms")) * time.Millisecond)
			w := rapid.IntRange(0, 80).Draw(t, "window")
			hold, ok := rapid.SampledFrom([]keylimit.Limit{k, k.Urgent()}).Draw(t, "limit").Wait(now, w)
			if ok && hold == 0 {
				got[w] = true
			} else if ok && rapid.Bool().Draw(t, "leaves") {
				k.Leave(now, w)
			}

			if most := 16 + int((now.Sub(begun)+time.Millisecond)/turn); len(got) > most {
				t.Fatalf("%d keys after %v, limit %d", len(got), now.Sub(begun), most)
			}
		}
	})
}
