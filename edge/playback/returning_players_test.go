package playback

import (
	"testing"
	"time"
)

func TestReturningPlayersAreCountedOnceAndForgotten(t *testing.T) {
	var p returningPlayers
	at := func(s int64) time.Time { return time.Unix(1000+s, 0) }
	p.note("left", at(0))
	p.note("stays", at(1))
	p.note("stays", at(8))
	if all, recent := p.since(at(-1)), p.since(at(5)); all != 2 || recent != 1 || !p.latest().Equal(at(8)) {
		t.Errorf("%d players, %d of them recent, the last at %v", all, recent, p.latest())
	}
	if p.note("stays", at(100)); len(p.seen) != 1 {
		t.Errorf("%d players remembered", len(p.seen))
	}
}
