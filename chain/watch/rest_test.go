package watch_test

import (
	"sync/atomic"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/chain/watch"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// awaitView waits for a view without waking the watcher.
func awaitView(t failer, w *watch.Watcher, met func(*model.ChainView) bool) {
	t.Helper()
	for end := time.Now().Add(wait.HangBound); ; {
		changed := w.HeadChanged()
		if v := w.View(); v != nil && met(v) {
			return
		}
		if time.Now().After(end) {
			t.Fatalf("view is %+v", w.View())
		}
		select {
		case <-changed:
		case <-time.After(time.Millisecond):
		}
	}
}

func TestJournalIsCompleteThroughRestsAndWakings(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := newRig(t)
		r.rest, r.fake.maxRange = 3*time.Millisecond, rapid.Uint64Range(1, 50).Draw(t, "range")
		contract := model.Address{0xcc}
		r.start()
		defer r.close()
		r.settle()
		r.watch(contract)
		var edge reader
		edge.read(t, r.watcher.Journal(), nil)

		for range 4 {
			awaitView(t, r.watcher, func(v *model.ChainView) bool { return v.Resting })
			depth := rapid.IntRange(0, min(2, int(r.fake.head().Number))).Draw(t, "reorg")
			r.fake.fork(depth)
			for range depth + rapid.IntRange(1, 3*window).Draw(t, "blocks") {
				r.fake.mine(move{token{contract, rapid.Uint64Range(1, 3).Draw(t, "token")}, addr(rapid.IntRange(1, 4).Draw(t, "to"))})
			}
			if rapid.Bool().Draw(t, "wakes") {
				r.watcher.Wake()
			}
			awaitView(t, r.watcher, func(v *model.ChainView) bool { return v.Head.Hash == r.fake.head().Hash })

			resets := edge.resets
			edge.read(t, r.watcher.Journal(), r.fake.head().owners)
			compare(t, edge.owners, r.fake.head().owners, contract)
			if depth == 0 && edge.resets > resets {
				t.Fatalf("the journal was reset without a reorg")
			}
		}
	})
}

func TestAWatcherRestsUntilItHasCaughtUp(t *testing.T) {
	r := newRig(t)
	r.rest = 20 * time.Millisecond
	var asked atomic.Int64
	r.fake.before = func(string) { asked.Add(1) }
	r.start()
	defer r.close()
	awaitView(t, r.watcher, func(v *model.ChainView) bool { return v.Resting })

	r.fake.setDark(true)
	darkSince, askedBefore := time.Now(), asked.Load()
	r.fake.mine()
	wait.Until(t, "it has tried several times", func() bool {
		r.watcher.Wake()
		return asked.Load() > askedBefore+5
	})
	if dark, v := time.Since(darkSince), r.watcher.View(); !v.Resting || v.Age < dark {
		t.Fatalf("after %v without a provider: %+v", dark, v)
	}

	r.fake.setDark(false)
	awaitView(t, r.watcher, func(v *model.ChainView) bool {
		r.watcher.Wake()
		if !v.Resting && v.Head.Hash != r.fake.head().Hash {
			t.Fatalf("awake at an old head: %+v", v)
		}
		return !v.Resting
	})
}
