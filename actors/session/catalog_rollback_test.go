package session_test

import (
	"testing"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/internal/model"
)

// The origin's database has lost commits, so versions go back and are used again.
func TestSessionsFollowACatalogThatWentBack(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.version = 5 })
		h.CatalogChanged("v", 5, false)
		holder, _ := h.open(t, "v", alice)
		h.set(func() { h.public, h.version = true, 3 })
		h.CatalogGap()
		wantState(t, h.state(t, holder.Session), model.Active, "")
		stranger, _ := h.open(t, "v", carol)
		h.set(func() { h.public, h.version = false, 4 })
		h.CatalogChanged("v", 4, false)
		wantState(t, h.state(t, stranger.Session), model.RevokedState, "gate-changed")
		wantState(t, h.state(t, holder.Session), model.Active, "")
	})
}
