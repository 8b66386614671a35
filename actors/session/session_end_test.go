package session_test

import (
	"testing"
	"testing/synctest"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestAtEndRunsOnceAndNotForALostRight(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		info, _ := h.open(t, "v", alice)
		first, second, late := 0, 0, 0
		for _, n := range []*int{&first, &second} {
			if err := h.AtEnd(info.Session, func() { *n++ }); err != nil {
				t.Fatal(err)
			}
		}
		h.transfer(alice, bob)
		wantState(t, h.state(t, info.Session), model.RevokedState, "right-lost")
		if first != 0 {
			t.Fatal("AtEnd ran although the session may come back")
		}
		for range 2 {
			if err := h.Close(info.Session); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}
		if first != 1 || second != 1 {
			t.Errorf("AtEnd ran %d and %d times, want once each", first, second)
		}
		if err := h.AtEnd(info.Session, func() { late++ }); err != nil || late != 1 {
			t.Errorf("AtEnd of an ended session ran %d times, error %v; want once", late, err)
		}
		if err := h.AtEnd("none", func() {}); fault.KindOf(err) != fault.NotFound {
			t.Errorf("AtEnd of an unknown session: %v", err)
		}
	})
}
