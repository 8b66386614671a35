package session_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// replace gives the video a public second file. Its first file stays gated.
func (h *testEdge) replace(at time.Time) {
	h.set(func() {
		h.version, h.public, h.file = 2, true, 2
		h.earlier = []model.EarlierFile{{Number: 1, Gate: json.RawMessage(`{}`), ReplacedAt: at}}
	})
	h.CatalogChanged("film", 2, false)
}

func TestSessionKeepsItsFileAndThatFilesGate(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		holder, holderTicket := h.open(t, "film", alice)
		seller, sellerTicket := h.open(t, "film", bob)
		h.transfer(bob, carol)
		h.replace(time.Now().Add(time.Hour)) // the origin's clock is ahead
		guest, guestTicket := h.open(t, "film", model.Wallet{})
		wantState(t, h.state(t, holder.Session), model.Active, "")
		wantState(t, h.state(t, seller.Session), model.RevokedState, "right-lost")

		other := newEdge(t, session.Config{})
		other.transfer(bob, carol)
		if _, _, err := other.Adopt(t.Context(), guestTicket); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("an edge that does not know the new file yet: %v", err)
		}
		other.replace(time.Now().Add(-time.Hour))
		for _, want := range []struct {
			ticket model.Ticket
			file   int
			state  model.SessionState
		}{{holderTicket, 1, model.Active}, {sellerTicket, 1, model.RevokedState}, {guestTicket, 2, model.Active}} {
			for _, edge := range []*testEdge{h, other} {
				if g, _, err := edge.Adopt(t.Context(), want.ticket); err != nil || g.File != want.file || g.State != want.state {
					t.Errorf("%+v, %v; want file %d, %s", g, err, want.file, want.state)
				}
			}
		}
		h.transfer(alice, carol)
		wantState(t, h.state(t, holder.Session), model.RevokedState, "right-lost")

		h.set(func() { h.version, h.earlier = 3, nil })
		h.CatalogChanged("film", 3, false)
		wantState(t, h.state(t, holder.Session), model.Expired, "session-expired")
		wantState(t, h.state(t, guest.Session), model.Active, "")
		late := newEdge(t, session.Config{})
		late.set(func() { late.file = 2 })
		if _, _, err := late.Adopt(t.Context(), holderTicket); fault.KindOf(err) != fault.Expired {
			t.Errorf("after the drop: %v", err)
		}
	})
}

func TestTicketWhoseIDNamesNoFileGetsTheFileOfItsTime(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		now := time.Now()
		h.replace(now.Add(-time.Minute))
		for file, opened := range map[int]time.Time{1: now.Add(-2 * time.Minute), 2: now} {
			old, err := sealer(t).Seal(ticket.Claims{Session: model.NewSessionID(""), Video: "film", Wallet: alice, Opened: opened, Expires: now.Add(time.Hour)})
			if err != nil {
				t.Fatal(err)
			}
			if g, _, err := h.Adopt(t.Context(), old); err != nil || g.File != file {
				t.Errorf("%+v, %v; want file %d", g, err, file)
			}
		}
	})
}
