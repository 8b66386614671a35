package session_test

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

var guestWallet model.Wallet // the zero wallet

func TestNumberOfGuestsIsNotLimited(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.public = true })
		const many = 200
		var all []model.SessionInfo
		for range many {
			info, _ := h.open(t, "v", guestWallet)
			all = append(all, info)
		}
		for i, info := range all {
			if got := h.state(t, info.Session); got.State != model.Active {
				t.Fatalf("viewer %d of %d: session is %s %q", i+1, many, got.State, got.Detail)
			}
		}
		if n := h.Count(); n != many {
			t.Errorf("%d sessions counted, want %d", n, many)
		}
		for _, info := range all {
			if err := h.Close(info.Session); err != nil {
				t.Fatal(err)
			}
		}
		if synctest.Wait(); h.Count() != 0 {
			t.Errorf("%d sessions counted after all were closed", h.Count())
		}
	})
}

func TestConcurrentOpeningsOfGuestsAreNotLimited(t *testing.T) {
	withEdge(t, session.Config{MaxPerWallet: 2}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.public = true })
		errs := make(chan error)
		const many = 50
		for range many {
			go func() {
				_, _, err := h.Open(t.Context(), "v", model.Viewer{})
				errs <- err
			}()
		}
		for range many {
			if err := <-errs; err != nil {
				t.Error(err)
			}
		}
	})
}

// changeGate changes the gate of all videos and reports it for one.
func (h *testEdge) changeGate(video model.VideoID, public bool) {
	var version uint64
	h.set(func() {
		h.version++
		h.public, h.gate, version = public, fmt.Sprintf(`{"edit":%d}`, h.version), h.version
	})
	h.CatalogChanged(video, version, false)
	synctest.Wait()
}

func TestGuestsMustSignInWhenAVideoBecomesGated(t *testing.T) {
	withTwoEdges(t, session.Config{}, func(t *testing.T, a, b *testEdge) {
		a.set(func() { a.public = true })
		info, ticket := a.open(t, "v", guestWallet)
		_, holders := a.open(t, "v", alice)
		old := a.Grant(ticket)
		a.changeGate("v", false)

		wantState(t, a.state(t, info.Session), model.RevokedState, "sign-in")
		if k := fault.KindOf(context.Cause(old.Context)); k != fault.Unauthorized {
			t.Errorf("response cut with kind %s, want %s", k, fault.Unauthorized)
		}
		if g := a.Grant(holders); g.State != model.Active {
			t.Errorf("session of a holder is %s", g.State)
		}
		if a.asked[guestWallet] != 0 {
			t.Errorf("%d questions about a guest, want none", a.asked[guestWallet])
		}
		if _, _, err := a.Open(t.Context(), "v", model.Viewer{}); fault.KindOf(err) != fault.Unauthorized {
			t.Errorf("opening without a login: %v, want %s", err, fault.Unauthorized)
		}
		if g := b.adopt(t, ticket); fault.KindOf(context.Cause(g.Context)) != fault.Unauthorized {
			t.Errorf("another edge says %v, want %s", context.Cause(g.Context), fault.Unauthorized)
		}

		a.changeGate("v", true)
		wantState(t, a.state(t, info.Session), model.Active, "")
	})
}

func TestMintsDoNotAffectGuests(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.public = true })
		info, _ := h.open(t, "v", guestWallet)
		h.changeGate("v", false)
		before := len(h.receipts)
		h.transfer(guestWallet, carol)
		wantState(t, h.state(t, info.Session), model.RevokedState, "sign-in")
		if len(h.receipts) != before {
			t.Errorf("a mint made %d receipts for a guest", len(h.receipts)-before)
		}
	})
}

func TestCrowdedEdgeEvictsIdleSessions(t *testing.T) {
	withEdge(t, session.Config{MaxPerEdge: 4, Unused: time.Minute}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.public = true })
		_, used := h.open(t, "v", guestWallet)
		_, left := h.open(t, "v", guestWallet)
		h.open(t, "v", guestWallet)
		h.open(t, "v", guestWallet)
		if _, _, err := h.Open(t.Context(), "v", model.Viewer{}); fault.KindOf(err) != fault.TooMany {
			t.Fatalf("opening on a full edge: %v", err)
		}
		for range 80 {
			time.Sleep(time.Second)
			if g := h.Grant(used); g == nil || g.State != model.Active {
				t.Fatalf("session in use ended: %+v", g)
			}
		}
		synctest.Wait()
		h.open(t, "v", guestWallet)
		if g := h.adopt(t, left); g.State != model.Active {
			t.Errorf("session of a returning viewer is %s, want active", g.State)
		}
	})
}
