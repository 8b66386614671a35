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

func TestSessionsOfAChangedVideoAreDecidedAgain(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.public = true })
		info, ticket := h.open(t, "v", carol)
		h.set(func() { h.public, h.version = false, 2 })
		h.CatalogChanged("v", 2, false)
		wantState(t, h.state(t, info.Session), model.RevokedState, "gate-changed")
		h.set(func() { h.public, h.version = true, 3 })
		h.CatalogChanged("v", 3, false)
		wantState(t, h.state(t, info.Session), model.Active, "")
		h.set(func() { h.removed = true })
		h.CatalogChanged("v", 4, true)
		wantState(t, h.state(t, info.Session), model.Closed, "closed")
		if h.Grant(ticket).State != model.Closed {
			t.Error("grant of a removed video is still active")
		}
	})
}

func TestARunOfQuickEditsSuspendsNobody(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.toOrigin = 150 * time.Millisecond
		info, _ := h.open(t, "v", alice)
		for version := uint64(2); version < 92; version++ { // for 9 s, each overtakes the load of the one before
			h.set(func() { h.version = version })
			h.CatalogChanged("v", version, false)
			time.Sleep(100 * time.Millisecond)
		}
		time.Sleep(2 * time.Second)
		wantState(t, h.state(t, info.Session), model.Active, "")
	})
}

func TestSessionsWaitForTheAnnouncedGate(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		info, _ := h.open(t, "v", alice)
		h.CatalogChanged("v", 2, false) // the catalog still returns version 1
		time.Sleep(10*time.Second - time.Millisecond)
		wantState(t, h.state(t, info.Session), model.Active, "")
		time.Sleep(time.Millisecond)
		wantState(t, h.state(t, info.Session), model.Suspended, "chain-stale")
		h.set(func() { h.version = 2 })
		time.Sleep(5 * time.Second)
		wantState(t, h.state(t, info.Session), model.Active, "")
		// A new session does not open by an outdated gate.
		h.set(func() { h.version = 1 })
		if _, _, err := h.Open(context.Background(), "v", model.Viewer{Wallet: bob}); fault.KindOf(err) != fault.Stale {
			t.Errorf("opened by an outdated gate: %v", err)
		}
		h.set(func() {
			if h.asked[bob] > 0 { // a fast answer would have let him in
				t.Error("a watcher was asked about the outdated gate")
			}
		})
	})
}

func TestCatalogGapLoadsTheGatesAgain(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.public = true })
		info, _ := h.open(t, "v", carol)
		h.set(func() { h.public, h.version = false, 2 }) // without an announcement
		h.CatalogGap()
		wantState(t, h.state(t, info.Session), model.RevokedState, "gate-changed")
		h.CatalogGap() // from here on the version stays the same
		same, _ := h.open(t, "v", alice)
		h.CatalogGap()
		wantState(t, h.state(t, same.Session), model.Active, "")
	})
}

func TestRightWithMissingConfirmationsWaitsForTheNextBlock(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		info, _ := h.open(t, "v", alice)
		other, _ := h.open(t, "v", bob)
		h.transfer(alice, carol)
		h.state(t, info.Session)
		h.set(func() {
			h.decide = func(context.Context) (model.Verdict, error) {
				b := h.Head(1)
				return model.Verdict{Allowed: b.Number >= 13, Pending: b.Number < 13, Reason: "1 of 2 confirmations", Blocks: []model.BlockRef{b}}, nil
			}
		})
		h.transfer(carol, alice)
		wantState(t, h.state(t, info.Session), model.RevokedState, "right-lost")
		before := h.asked[bob]
		h.set(func() { h.head = 13 })
		h.HeadAdvanced(block(13))
		wantState(t, h.state(t, info.Session), model.Active, "")
		h.state(t, other.Session)
		if h.asked[bob] != before {
			t.Error("an active session asked because of a new block")
		}
	})
}

func TestSessionsOfOneHolderShareAQuestion(t *testing.T) {
	withEdge(t, session.Config{MaxPerWallet: 100}, func(t *testing.T, h *testEdge) {
		var ids []model.SessionID
		for range 100 {
			info, _ := h.open(t, "v", alice)
			ids = append(ids, info.Session)
		}
		before := h.asked[alice]
		h.set(func() {
			h.decide = func(context.Context) (model.Verdict, error) {
				time.Sleep(10 * time.Millisecond) // long enough for the others to ask too
				h.mu.Lock()
				defer h.mu.Unlock()
				return model.Verdict{Allowed: h.holders[alice], Reason: "holds none", Blocks: []model.BlockRef{block(h.head)}}, nil
			}
		})
		h.transfer(alice, carol)
		time.Sleep(20 * time.Millisecond)
		for _, id := range ids {
			wantState(t, h.state(t, id), model.RevokedState, "right-lost")
		}
		if n := h.asked[alice] - before; n != 1 {
			t.Errorf("%d questions for one holder, want 1", n)
		}
	})
}

func TestMissedChangesMakeSessionsAskAgain(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		info, _ := h.open(t, "v", alice)
		h.set(func() { delete(h.holders, alice); h.head++ }) // without an announcement
		h.ChangesMissed(2, nil)
		wantState(t, h.state(t, info.Session), model.Active, "")
		h.ChangesMissed(1, []model.Address{{0xee}})
		wantState(t, h.state(t, info.Session), model.Active, "")
		inUse := h.ContractsInUse()
		if len(inUse) != 1 || len(inUse[1]) != 1 {
			t.Fatalf("contracts in use: %v, want one", inUse)
		}
		h.ChangesMissed(1, inUse[1])
		wantState(t, h.state(t, info.Session), model.RevokedState, "right-lost")
		if err := h.Close(info.Session); err != nil {
			t.Fatal(err)
		}
		wantState(t, h.state(t, info.Session), model.Closed, "closed")
		if inUse := h.ContractsInUse(); len(inUse) != 0 {
			t.Errorf("contracts in use after all sessions ended: %v", inUse)
		}
	})
}

func TestExpiredSessionIsRemovedAfterLinger(t *testing.T) {
	withEdge(t, session.Config{TTL: time.Minute, Linger: time.Minute}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.public = true })
		info, ticket := h.open(t, "v", alice)
		old := h.Grant(ticket)
		time.Sleep(time.Minute)
		wantState(t, h.state(t, info.Session), model.Expired, "session-expired")
		if fault.KindOf(context.Cause(old.Context)) != fault.Expired || h.Grant(ticket).State != model.Expired {
			t.Error("the grant is still active after the session expired")
		}
		time.Sleep(time.Minute)
		synctest.Wait()
		if _, err := h.Info(info.Session); fault.KindOf(err) != fault.NotFound || h.Grant(ticket) != nil {
			t.Errorf("session still in memory after Linger: %v", err)
		}
	})
}

func TestSessionsPerWalletAndPerEdgeAreLimited(t *testing.T) {
	withEdge(t, session.Config{MaxPerWallet: 2, MaxPerEdge: 4}, func(t *testing.T, h *testEdge) {
		first, _ := h.open(t, "v", alice)
		second, _ := h.open(t, "v", alice)
		h.open(t, "v", alice)
		wantState(t, h.state(t, first.Session), model.Closed, "closed")
		wantState(t, h.state(t, second.Session), model.Active, "")
		if _, _, err := h.Open(context.Background(), "v", model.Viewer{Wallet: carol}); fault.KindOf(err) != fault.Forbidden {
			t.Error(err)
		}
		synctest.Wait()
		h.open(t, "v", bob)
		h.open(t, "v", bob) // the ended session takes no room
		if _, _, err := h.Open(context.Background(), "v", model.Viewer{Wallet: bob}); fault.KindOf(err) != fault.TooMany {
			t.Errorf("opening on a full edge: %v, want kind %s", err, fault.TooMany)
		}
	})
}

func TestConcurrentOpeningsAreLimited(t *testing.T) {
	withEdge(t, session.Config{MaxPerWallet: 2}, func(t *testing.T, h *testEdge) {
		first, _ := h.open(t, "v", alice)
		second, _ := h.open(t, "v", alice)
		h.set(func() { h.decide = hanging })
		errs := make(chan error, 3)
		for range 3 {
			go func() {
				_, _, err := h.Open(context.Background(), "v", model.Viewer{Wallet: alice})
				errs <- err
			}()
		}
		if err := <-errs; fault.KindOf(err) != fault.TooMany {
			t.Errorf("third concurrent opening: %v", err)
		}
		<-errs
		<-errs
		h.set(func() { h.decide = nil })
		wantState(t, h.state(t, first.Session), model.Active, "")
		wantState(t, h.state(t, second.Session), model.Active, "")
		h.open(t, "v", alice)
		wantState(t, h.state(t, first.Session), model.Closed, "closed")
	})
}

func TestPanicClosesOnlyItsSession(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		info, ticket := h.open(t, "v", alice)
		other, _ := h.open(t, "v", bob)
		old := h.Grant(ticket)
		h.set(func() { h.sign = func() error { panic("signer broke") } })
		h.transfer(alice, carol)
		<-old.Context.Done()
		synctest.Wait()
		if h.Grant(ticket) != nil {
			t.Error("the ticket of a session that panicked is still valid")
		}
		if _, err := h.Info(info.Session); fault.KindOf(err) != fault.NotFound {
			t.Errorf("a session that panicked is still listed: %v", err)
		}
		h.set(func() { h.sign = nil })
		wantState(t, h.state(t, other.Session), model.Active, "")
	})
}

func TestShutdownEndsEverySession(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		info, ticket := h.open(t, "v", alice)
		updates, _, err := h.Subscribe(info.Session)
		if err != nil {
			t.Fatal(err)
		}
		<-updates
		old := h.Grant(ticket)
		h.stop() // synctest fails the test if a goroutine is left
		if old.Context.Err() == nil || h.Grant(ticket) != nil {
			t.Error("a grant is still active after shutdown")
		}
		if _, open := <-updates; open {
			t.Error("the subscription is still open after shutdown")
		}
		if _, _, err := h.Open(context.Background(), "v", model.Viewer{Wallet: alice}); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("opening after shutdown: %v", err)
		}
	})
}

func TestGrantAllocatesNothing(t *testing.T) {
	h := newEdge(t, session.Config{})
	_, ticket := h.open(t, "v", alice)
	if n := testing.AllocsPerRun(1000, func() { _ = h.Grant(ticket) }); n != 0 {
		t.Errorf("%v allocations a look-up, want 0", n)
	}
}

func BenchmarkGrant(b *testing.B) {
	h := newEdge(b, session.Config{MaxPerWallet: 1000})
	tickets := make([]model.Ticket, 1000)
	for i := range tickets {
		_, t, err := h.Open(context.Background(), "v", model.Viewer{Wallet: alice})
		if err != nil {
			b.Fatal(err)
		}
		tickets[i] = t
	}
	b.ReportAllocs()
	b.ResetTimer()
	b.RunParallel(func(pb *testing.PB) {
		for i := 0; pb.Next(); i++ {
			if h.Grant(tickets[i%len(tickets)]).State != model.Active {
				b.Error("not active")
			}
		}
	})
}
