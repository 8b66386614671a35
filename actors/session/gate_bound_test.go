package session_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// noWatcher makes all questions time out.
func (h *testEdge) noWatcher() {
	h.set(func() {
		h.decide = func(ctx context.Context) (model.Verdict, error) { <-ctx.Done(); return model.Verdict{}, ctx.Err() }
	})
}

// wantSuspendedAfter checks that a grant lasts exactly that long, although the chain's head stays confirmed.
func (h *testEdge) wantSuspendedAfter(t *testing.T, g *model.Grant, d time.Duration) {
	t.Helper()
	h.set(func() { h.confirmed = time.Now().Add(d) })
	if d > 0 {
		time.Sleep(d - time.Millisecond)
		wantState(t, h.state(t, g.Session), model.Active, "")
		time.Sleep(time.Millisecond)
	}
	wantState(t, h.state(t, g.Session), model.Suspended, "chain-stale")
}

func TestUndecidedEditSuspendsWithinMaxStalenessOfTheEdit(t *testing.T) {
	const s = time.Second
	edit := func(h *testEdge) { h.set(func() { h.version, h.gate = 2, `{"edit":2}` }) }
	for how, report := range map[string]func(*testEdge){
		"no watcher":          func(h *testEdge) { edit(h); h.CatalogChanged("v", 2, false) },
		"gate not loaded":     func(h *testEdge) { h.CatalogChanged("v", 2, false) },
		"an origin tells":     func(h *testEdge) { edit(h); h.GateMissed("v") },
		"an origin tells too": func(h *testEdge) { edit(h); h.GateMissed("v"); synctest.Wait(); h.CatalogChanged("v", 2, false) },
	} {
		for name, tc := range map[string]struct{ staleness, age, want time.Duration }{
			"prompt news":     {30 * s, s, 10 * s},
			"small staleness": {s, 800 * time.Millisecond, 200 * time.Millisecond},
			"late news":       {30 * s, 27 * s, 3 * s},
			"overdue news":    {30 * s, 31 * s, 0},
			"unknown age":     {time.Hour, -1, 0},
		} {
			t.Run(how+"/"+name, func(t *testing.T) {
				withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
					h.set(func() { h.staleness, h.catalogAge = tc.staleness, tc.age })
					_, ticket := h.open(t, "v", alice)
					g := h.Grant(ticket)
					h.noWatcher()
					report(h)
					h.wantSuspendedAfter(t, g, tc.want)
					edit(h)
					h.set(func() { h.decide = nil })
					h.play(ticket, 8*s)
					h.set(func() { h.confirmed = time.Now().Add(s) })
					time.Sleep(s)
					wantState(t, h.state(t, g.Session), model.Active, "")
				})
			})
		}
	}
}

func TestStricterStalenessOfTheNewGateCounts(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		_, ticket := h.open(t, "v", alice)
		h.noWatcher()
		h.set(func() { h.staleness, h.catalogAge = 3*time.Second, time.Second })
		h.changeGate("v", false)
		h.wantSuspendedAfter(t, h.Grant(ticket), 2*time.Second)
	})
}

func TestGapSuspendsAtOnceOnlyIfItHidAnOverdueChange(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		_, ticket := h.open(t, "v", alice)
		g := h.Grant(ticket)
		h.set(func() { h.catalogAge = time.Minute })
		h.CatalogGap()
		time.Sleep(time.Second)
		if g.Context.Err() != nil {
			t.Fatal("a gap without a change interrupted the session")
		}
		h.noWatcher()
		h.set(func() { h.version, h.gate = 2, `{"edit":2}` })
		h.CatalogGap()
		h.wantSuspendedAfter(t, g, 0)
	})
}

// A watcher begins to watch the contract after the sessions have been decided by the new gate.
func TestGateWithANewContractSuspendsNobodyWhoPasses(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		var playing []*model.Grant
		for i := range byte(100) {
			w := model.Wallet{1, i}
			h.set(func() { h.holders[w] = true })
			_, ticket := h.open(t, "v", w)
			playing = append(playing, h.Grant(ticket))
		}
		seller, _ := h.open(t, "v", alice)
		h.changeGate("v", false)
		slow := make(chan struct{})
		h.set(func() { h.holders[alice], h.hold, h.batches = false, slow, nil })
		h.ChangesMissed(1, []model.Address{contract})
		time.Sleep(1500 * time.Millisecond)
		close(slow)
		wantState(t, h.state(t, seller.Session), model.RevokedState, "right-lost")
		if len(h.takeBatches()) == 0 {
			t.Error("the sessions asked one by one")
		}
		time.Sleep(10 * time.Second)
		for i, g := range playing {
			if g.Context.Err() != nil {
				t.Fatalf("session %d was interrupted: %v", i, context.Cause(g.Context))
			}
		}
	})
}

func TestUndecidedNewContractSuspendsWithinMaxStaleness(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.staleness = 3 * time.Second })
		_, ticket := h.open(t, "v", alice)
		h.noWatcher()
		h.set(func() { h.confirmed = time.Now().Add(-time.Second) })
		h.ChangesMissed(1, []model.Address{contract})
		h.wantSuspendedAfter(t, h.Grant(ticket), 2*time.Second)
	})
}

func TestKeysWaitForTheDecisionAboutANewGate(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		_, stays := h.open(t, "v", alice)
		_, leaves := h.open(t, "v", bob)
		slow, proof := make(chan struct{}), &model.Receipt{}
		h.set(func() {
			h.hold = slow
			h.answer = func(w model.Wallet) model.Verdict {
				return model.Verdict{Allowed: w == alice, Proof: proof, Blocks: []model.BlockRef{block(h.head)}}
			}
		})
		h.changeGate("v", false)
		begun := time.Now()
		time.AfterFunc(time.Second, func() { close(slow) })
		refused := make(chan error, 1)
		go func(g *model.Grant) { _, err := h.AwaitGate(t.Context(), g); refused <- err }(h.Grant(leaves))
		if g, err := h.AwaitGate(t.Context(), h.Grant(stays)); err != nil || g.Proof != proof || time.Since(begun) != time.Second {
			t.Errorf("after %v of fake time: %+v, %v", time.Since(begun), g, err)
		}
		if err := <-refused; fault.KindOf(err) != fault.Revoked {
			t.Errorf("a viewer whom the new gate refuses: %v", err)
		}
	})
}
