package session_test

import (
	"encoding/binary"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// Half of the viewers do not pass the new gate.
func TestSessionsAskAboutANewGateInBatches(t *testing.T) {
	tier.Slow(t)
	for name, singly := range map[string]bool{"watchers with batches": false, "watchers of the previous release": true} {
		t.Run(name, func(t *testing.T) {
			viewers, questions := 3_000, 3_000/250+32
			if singly {
				viewers = 1_000
			}
			withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
				passes := func(model.Wallet) bool { return true }
				h.answer = func(w model.Wallet) model.Verdict {
					return model.Verdict{Allowed: passes(w), Rule: "erc721", Blocks: []model.BlockRef{block(h.head)}}
				}
				all := make([]model.SessionID, viewers)
				for i := range all {
					w := model.Wallet{1}
					binary.BigEndian.PutUint64(w[12:], uint64(i))
					info, _ := h.open(t, "v", w)
					all[i] = info.Session
				}
				begun, hold := time.Now(), make(chan struct{})
				h.set(func() {
					h.noBatches, h.hold, h.batches = singly, hold, nil
					passes = func(w model.Wallet) bool { return w[19]%2 == 0 }
				})
				h.changeGate("v", false) // returns when some questions are under way and the other sessions queue
				close(hold)
				for i, id := range all {
					if i%2 == 0 {
						wantState(t, h.state(t, id), model.Active, "")
					} else {
						wantState(t, h.state(t, id), model.RevokedState, "gate-changed")
					}
				}
				if took := time.Since(begun); took > 0 {
					t.Errorf("took %v of fake time, want none", took)
				}
				if n := len(h.takeBatches()); !singly && n > questions {
					t.Errorf("%d batches for %d sessions", n, viewers)
				}
			})
		})
	}
}

func TestSingleViewerAsksAboutANewGateAtOnce(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		info, _ := h.open(t, "v", alice)
		asked, begun := h.questions(alice), time.Now()
		h.set(func() { h.holders[alice] = false })
		h.changeGate("v", false)
		wantState(t, h.state(t, info.Session), model.RevokedState, "gate-changed")
		if n, many, took := h.questions(alice)-asked, h.takeBatches(), time.Since(begun); n != 1 || len(many) > 0 || took > 0 {
			t.Errorf("%d questions and %d batches after %v, want 1, 0 and 0s", n, len(many), took)
		}
	})
}
