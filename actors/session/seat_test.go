package session_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Claim gives out as many seats as the gate says, counted over all tokens.
func (h *testEdge) Claim(ctx context.Context, id model.SessionID, _ time.Time, w model.Wallet, tokens []model.TokenRef, limit int) (bool, error) {
	h.mu.Lock()
	claiming := h.claiming
	h.mu.Unlock()
	if claiming != nil {
		claiming(ctx)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.claimants = append(h.claimants, w)
	if h.seatsUnknown || len(tokens) == 0 {
		return false, fault.New("test", fault.Unavailable, "no owner")
	}
	if len(h.seated) >= limit && !h.seated[id] {
		return false, nil
	}
	h.seated[id] = true
	return true, nil
}

func (h *testEdge) Free(id model.SessionID, closed bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.seated[id] {
		how := "left"
		if closed {
			how = "closed"
		}
		h.freed = append(h.freed, how)
	}
	delete(h.seated, id)
}

func (h *testEdge) wantSeats(t *testing.T, n int, left ...string) {
	t.Helper()
	synctest.Wait()
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.seated) != n || !slices.Equal(h.freed, left) {
		t.Errorf("%d seats taken, want %d; given back: %v, want %v", len(h.seated), n, h.freed, left)
	}
}

func TestSessionNeedsASeatAndWaitsForOne(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.seats = 1 })
		first, _ := h.open(t, "v", alice)
		_, _, err := h.Open(t.Context(), "v", model.Viewer{Wallet: alice})
		var denied *session.Denied
		if !errors.As(err, &denied) || !denied.Verdict.Full || denied.Receipt.Decision != model.Denied ||
			denied.Receipt.Rule != "erc721, 1 seat for each token" {
			t.Fatalf("second session: %v", err)
		}
		if err := h.Close(first.Session); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		second, ticket := h.open(t, "v", alice)
		// Another session gets the seat. This one loses it, and gets it back later.
		h.set(func() { delete(h.seated, second.Session); h.seated["other"] = true })
		h.SeatLost(second.Session, false)
		wantState(t, h.state(t, second.Session), model.RevokedState, "seats-taken")
		if g := h.Grant(ticket); g.Context.Err() == nil || fault.KindOf(context.Cause(g.Context)) != fault.SeatsTaken {
			t.Errorf("context of a session without a seat ended with %v", context.Cause(g.Context))
		}
		h.Free("other", false)
		h.set(func() { h.head++ })
		h.HeadAdvanced(block(11))
		wantState(t, h.state(t, second.Session), model.Active, "")
		h.transfer(alice, carol)
		wantState(t, h.state(t, second.Session), model.RevokedState, "right-lost")
		h.wantSeats(t, 0, "closed", "left", "left")
	})
}

func TestNoSessionOpensWhileSeatsAreUnknown(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.seats, h.seatsUnknown = 1, true })
		if _, _, err := h.Open(t.Context(), "v", model.Viewer{Wallet: alice}); fault.KindOf(err) != fault.Stale {
			t.Fatalf("opened: %v", err)
		}
	})
}

func TestSessionWithoutASeatRetriesWithoutANewBlock(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.seats = 1 })
		info, _ := h.open(t, "v", alice)
		h.set(func() { delete(h.seated, info.Session); h.seated["other"] = true })
		h.SeatLost(info.Session, false)
		wantState(t, h.state(t, info.Session), model.RevokedState, "seats-taken")
		h.set(func() { delete(h.seated, "other") })
		time.Sleep(3 * time.Second)
		wantState(t, h.state(t, info.Session), model.Active, "")
	})
}

func TestEndedSessionFreesItsSeat(t *testing.T) {
	withEdge(t, session.Config{TTL: time.Minute}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.seats = 3 })
		first, _ := h.open(t, "v", alice)
		second, _ := h.open(t, "v", alice)
		third, _ := h.open(t, "v", alice)
		h.wantSeats(t, 3)
		if err := h.Close(first.Session); err != nil {
			t.Fatal(err)
		}
		h.wantSeats(t, 2, "closed")
		h.SeatLost(second.Session, true) // closed on another edge
		wantState(t, h.state(t, second.Session), model.Closed, "closed")
		h.wantSeats(t, 1, "closed", "closed")
		time.Sleep(time.Minute)
		wantState(t, h.state(t, third.Session), model.Expired, "session-expired")
		h.wantSeats(t, 0, "closed", "closed", "left")
	})
}

func TestSuspendedSessionKeepsItsSeat(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.seats = 1 })
		info, _ := h.open(t, "v", alice)
		time.Sleep(40 * time.Second) // longer than max_staleness
		wantState(t, h.state(t, info.Session), model.Suspended, "chain-stale")
		h.wantSeats(t, 1)
	})
}

// The right is lost while the seat is being claimed.
func TestSeatClaimedAfterTheLossIsFreed(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.seats = 1 })
		info, _ := h.open(t, "v", alice)
		h.set(func() { delete(h.seated, info.Session); h.claiming = func(ctx context.Context) { <-ctx.Done() } })
		h.SeatLost(info.Session, false)
		synctest.Wait()
		h.transfer(alice, carol) // cancels the question under way, which gets a seat nevertheless
		wantState(t, h.state(t, info.Session), model.RevokedState, "right-lost")
		h.wantSeats(t, 0, "left")
	})
}

func TestGateWithoutSeatLimitFreesTheSeats(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.seats = 1 })
		info, _ := h.open(t, "v", alice)
		h.set(func() { h.seats = 0 })
		h.changeGate("v", false)
		wantState(t, h.state(t, info.Session), model.Active, "")
		h.wantSeats(t, 0, "left")
	})
}

func TestPausedOrCrashedPageIsIdle(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		info, ticket := h.open(t, "v", alice)
		wantAfter := func(silence time.Duration, want bool) {
			t.Helper()
			h.Grant(ticket)
			time.Sleep(silence)
			if h.IsIdle(info.Session) != want {
				t.Errorf("after %v without a request, it is idle: %t", silence, !want)
			}
		}
		wantAfter(15*time.Second, false) // another player may have a full buffer

		_, crash, err := h.Subscribe(info.Session)
		if err != nil {
			t.Fatal(err)
		}
		wantAfter(8*time.Second, false)
		wantAfter(13*time.Second, true)
		crash()
		wantAfter(5*time.Second, true)
	})
}

func TestIdleSessionFreesItsSeat(t *testing.T) {
	withEdge(t, session.Config{Unused: time.Minute}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.seats = 1 })
		info, ticket := h.open(t, "v", alice)
		for range 6 { // requests keep the session alive
			time.Sleep(50 * time.Second)
			h.confirm()
			time.Sleep(time.Second)
			h.Grant(ticket)
			h.Holds(info.Session)
		}
		wantState(t, h.state(t, info.Session), model.Active, "")
		time.Sleep(50 * time.Second)
		h.Holds(info.Session)
		h.wantSeats(t, 1)
		time.Sleep(11 * time.Second)
		h.Holds(info.Session)
		h.wantSeats(t, 0, "left")
		if h.Grant(ticket) != nil {
			t.Error("the idle session still has a grant")
		}
		// A returning player continues with its ticket if there is a free seat.
		h.confirm()
		if g := h.adopt(t, ticket); g.State != model.Active || g.Session != info.Session {
			t.Errorf("adopted %+v", g)
		}
		h.wantSeats(t, 1, "left")
	})
}

func TestIdleSessionWithoutASeatContinues(t *testing.T) {
	withEdge(t, session.Config{Unused: time.Second}, func(t *testing.T, h *testEdge) {
		info, _ := h.open(t, "v", alice)
		time.Sleep(time.Minute)
		h.confirm()
		time.Sleep(time.Second)
		wantState(t, h.state(t, info.Session), model.Active, "")
		if h.Holds("none") {
			t.Error("an unknown session holds a seat")
		}
	})
}
