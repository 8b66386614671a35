package session_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/internal/model"
)

// whileWaiting runs a test with a session of alice for an announced video.
func whileWaiting(t *testing.T, f func(t *testing.T, h *testEdge, id model.SessionID, ticket model.Ticket)) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.upcoming, h.staleness = true, time.Hour }) // no recheck is due
		info, ticket := h.open(t, "v", alice)
		if !info.Upcoming || h.Waiting() != 1 || !h.Waits(info.Session) {
			t.Fatalf("%+v, %d wait", info, h.Waiting())
		}
		f(t, h, info.Session, ticket)
	})
}

// edit reports the next version of the video. The feed calls every change of an announcement a removal.
func (h *testEdge) edit(change func()) {
	h.set(func() {
		h.version++
		change()
	})
	h.CatalogChanged("v", h.version, h.upcoming)
	synctest.Wait()
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

func TestStartAsksNoWatcherAndThePlayCountsOnce(t *testing.T) {
	whileWaiting(t, func(t *testing.T, h *testEdge, id model.SessionID, ticket model.Ticket) {
		before := h.Grant(ticket)
		h.edit(func() {}) // a new title
		if isClosed(before.Wait.Started) {
			t.Fatal("an edit of the announcement has started the video")
		}
		h.edit(func() { h.upcoming = false })
		if !isClosed(before.Wait.Started) || h.state(t, id).Upcoming || h.Waiting() != 0 || !h.Waits(id) {
			t.Fatalf("after the start: %+v, %d wait", h.state(t, id), h.Waiting())
		}
		before.Wait.Play()
		before.Wait.Play()
		synctest.Wait()
		var reports []model.EventType
		for _, r := range h.reports {
			reports = append(reports, r.Type)
		}
		if !slices.Equal(reports, []model.EventType{model.AccessGranted, model.ViewingStarted}) || !h.reports[0].Presence.Waiting {
			t.Errorf("reports: %+v", h.reports)
		}
		if h.questions(alice) != 1 || before.Context.Err() != nil || h.Grant(ticket).Wait != nil || h.Waits(id) {
			t.Errorf("%d questions, grant %+v", h.questions(alice), h.Grant(ticket))
		}
	})
}

func TestStartIsNoticedInEveryWay(t *testing.T) {
	for name, tell := range map[string]func(*testEdge){
		"the announcement had the published version already": func(h *testEdge) { h.CatalogChanged("v", h.version, false) },
		"the edge has missed the change":                     func(h *testEdge) { h.CatalogGap() },
	} {
		t.Run(name, func(t *testing.T) {
			whileWaiting(t, func(t *testing.T, h *testEdge, id model.SessionID, _ model.Ticket) {
				h.set(func() { h.upcoming = false })
				tell(h)
				if info := h.state(t, id); info.Upcoming || info.State != model.Active {
					t.Errorf("%+v", info)
				}
			})
		})
	}
}

func TestSlowOriginAtTheStartCausesNoDecision(t *testing.T) {
	whileWaiting(t, func(t *testing.T, h *testEdge, id model.SessionID, _ model.Ticket) {
		h.CatalogChanged("v", h.version+1, false) // the catalog still returns the announcement
		time.Sleep(15 * time.Second)              // fake time
		wantState(t, h.state(t, id), model.Active, "")
		h.set(func() { h.version, h.upcoming = h.version+1, false })
		time.Sleep(5 * time.Second)
		if info := h.state(t, id); info.Upcoming || info.State != model.Active || h.questions(alice) != 1 {
			t.Errorf("%+v after %d questions", info, h.questions(alice))
		}
	})
}

func TestGateThatChangesWithTheStartHasTheUsualDeadline(t *testing.T) {
	whileWaiting(t, func(t *testing.T, h *testEdge, id model.SessionID, _ model.Ticket) {
		h.set(func() { h.hold = make(chan struct{}) })
		defer close(h.hold)
		h.edit(func() { h.gate, h.upcoming = `{"other":1}`, false })
		time.Sleep(10*time.Second + time.Millisecond) // fake time
		wantState(t, h.state(t, id), model.Suspended, "chain-stale")
	})
}

func TestWaitingSessionFollowsItsRightAndItsVideo(t *testing.T) {
	whileWaiting(t, func(t *testing.T, h *testEdge, id model.SessionID, _ model.Ticket) {
		h.transfer(alice, bob)
		wantState(t, h.state(t, id), model.RevokedState, "right-lost")
		h.transfer(bob, alice)
		wantState(t, h.state(t, id), model.Active, "")
		h.edit(func() { h.removed = true }) // cancelled
		wantState(t, h.state(t, id), model.Closed, "closed")
		if h.Waiting() != 0 {
			t.Errorf("%d still wait", h.Waiting())
		}
	})
}

func TestSessionDoesNotWaitASecondTime(t *testing.T) {
	whileWaiting(t, func(t *testing.T, h *testEdge, id model.SessionID, _ model.Ticket) {
		h.edit(func() { h.upcoming = false })
		h.set(func() { h.upcoming = true })
		h.CatalogGap()
		wantState(t, h.state(t, id), model.Closed, "closed")
	})
}

func TestWalletAtItsLimitLosesAWaitingSessionFirst(t *testing.T) {
	withEdge(t, session.Config{MaxPerWallet: 2}, func(t *testing.T, h *testEdge) {
		playing, _ := h.open(t, "film", alice)
		h.set(func() { h.upcoming = true })
		waiting, _ := h.open(t, "v", alice)
		h.open(t, "v", alice)
		wantState(t, h.state(t, playing.Session), model.Active, "")
		wantState(t, h.state(t, waiting.Session), model.Closed, "closed")
	})
}
