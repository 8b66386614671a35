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

func TestEditThatKeepsTheGateRechecksNobody(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.sites = []model.Site{"https://blog.example.org"} })
		info, ticket, err := h.Open(t.Context(), "v", model.Viewer{Wallet: alice, Site: "blog.example.org"})
		if err != nil {
			t.Fatal(err)
		}
		playing := h.Grant(ticket)
		h.set(func() { h.version = 2 })
		h.CatalogChanged("v", 2, false)
		synctest.Wait()
		h.SitesChanged()
		synctest.Wait()
		if n := h.questions(alice); n != 1 {
			t.Errorf("%d questions, want only that of the opening", n)
		}
		time.Sleep(11 * time.Second)
		if playing.Context.Err() != nil {
			t.Error("the edit interrupted the session")
		}
		h.set(func() { h.holders[alice] = false }) // without an event: routine rechecks go on
		time.Sleep(10 * time.Second)
		wantState(t, h.state(t, info.Session), model.RevokedState, "right-lost")
	})
}

func TestSaleDuringAnEditIsNotOverlooked(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		info, _ := h.open(t, "v", alice)
		h.CatalogChanged("v", 2, false) // the catalog still returns version 1
		h.transfer(alice, bob)
		time.Sleep(500 * time.Millisecond)
		wantState(t, h.state(t, info.Session), model.Suspended, "chain-stale")
		h.set(func() { h.version = 2 })
		time.Sleep(2 * time.Second)
		wantState(t, h.state(t, info.Session), model.RevokedState, "right-lost")
	})
}

func TestSlowDecisionsAboutANewGateSuspendNobodyWhoPasses(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		var playing []*model.Grant
		for i := range byte(40) {
			w := model.Wallet{1, i}
			h.set(func() { h.holders[w] = true })
			_, ticket := h.open(t, "v", w)
			playing = append(playing, h.Grant(ticket))
		}
		seller, _ := h.open(t, "v", alice)
		h.set(func() {
			h.holders[alice] = false
			h.decide = func(context.Context) (model.Verdict, error) {
				return model.Verdict{}, fault.New("test", fault.TooMany, "the watcher is busy")
			}
		})
		h.changeGate("v", false)
		time.Sleep(3 * time.Second)
		h.set(func() { h.decide = nil })
		time.Sleep(time.Second)
		wantState(t, h.state(t, seller.Session), model.RevokedState, "gate-changed")
		time.Sleep(7 * time.Second)
		for i, g := range playing {
			if g.Context.Err() != nil {
				t.Fatalf("session %d was interrupted: %v", i, context.Cause(g.Context))
			}
		}
	})
}

func TestRepeatedEditsDoNotPostponeTheSuspension(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		info, _ := h.open(t, "v", alice)
		h.set(func() {
			h.decide = func(ctx context.Context) (model.Verdict, error) { <-ctx.Done(); return model.Verdict{}, ctx.Err() }
		})
		for range 5 {
			h.changeGate("v", false)
			wantState(t, h.state(t, info.Session), model.Active, "")
			time.Sleep(2 * time.Second)
		}
		wantState(t, h.state(t, info.Session), model.Suspended, "chain-stale")
	})
}
