package session_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/session"
)

func TestSessionIsConfirmedForMaxStalenessFromTheLastHead(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.staleness = 30 * time.Second })
		info, _ := h.open(t, "v", alice)
		h.set(func() { h.confirmed = time.Now().Add(-12 * time.Second) })

		if left := time.Until(h.state(t, info.Session).ConfirmedUntil); left != 18*time.Second {
			t.Errorf("confirmed for %v, want 18s", left)
		}
	})
}

func TestSessionInDoubtIsNotConfirmed(t *testing.T) {
	for name, doubt := range map[string]func(*testEdge){
		"sold": func(h *testEdge) { h.transfer(alice, bob) },
		"undecided edit": func(h *testEdge) {
			h.noWatcher()
			h.changeGate("v", false)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
				info, _ := h.open(t, "v", alice)
				doubt(h)

				if until := h.state(t, info.Session).ConfirmedUntil; !until.IsZero() {
					t.Errorf("confirmed for %v", time.Until(until))
				}
			})
		})
	}
}

func TestSessionIsPublicOnlyWhileItsGateIs(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		info, ticket := h.open(t, "v", alice)
		for _, public := range []bool{true, false} {
			h.changeGate("v", public)
			if h.state(t, info.Session).Public != public || h.Grant(ticket).Public != public {
				t.Errorf("want public %t: %+v", public, h.state(t, info.Session))
			}
		}
	})
}
