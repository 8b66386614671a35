package e2e

import (
	"context"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestOneSeatAllowsOneViewerInTheCluster(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	alice, bob := demo.alice, demo.bob
	demo.gated(t, map[string]any{"erc721": map[string]any{"chain": demo.ChainID, "contract": demo.Contract, "token_ids": []string{"1"}}, "seats_per_token": 1})
	logins := []string{demo.Login(t, demo.Edges[0], alice), demo.Login(t, demo.Edges[1], alice)}
	s := demo.Watch(t, demo.Edges[0], alice)
	for i, edge := range demo.Edges {
		_, err := demo.Open(t, edge, logins[i], demo.Video)
		if fault.KindOf(err) != fault.SeatsTaken {
			t.Fatalf("a second session at %s: %v", edge, err)
		}
	}
	// The same session at another edge still is one viewer.
	wait.Eventually(t, "the session at the other edge", func(ctx context.Context) error { return demo.Served(ctx, demo.elsewhere(s.HLS)) })
	demo.kill(t, "edge-1")
	if err := demo.Served(t.Context(), demo.elsewhere(s.HLS)); err != nil {
		t.Errorf("after the first edge was killed: %v", err)
	}
	demo.restartedSeatOwnerEndsTheNewestSession(t, logins[0])
	// Closing the session frees the seat.
	if err := demo.API(t, demo.Edges[1], logins[1]).Call(t.Context(), "DELETE", "/v1/sessions/"+string(s.Session), nil, nil); err != nil {
		t.Fatal(err)
	}
	var again harness.Session
	wait.Eventually(t, "a session once the seat is free", func(context.Context) (err error) {
		again, err = demo.Open(t, demo.Edges[0], logins[0], demo.Video)
		return err
	})
	// Losing the pass frees it too: the seat belongs to the token.
	demo.transfer(t, alice, bob)
	token := demo.Login(t, demo.Edges[1], bob)
	wait.Eventually(t, "the new holder's session", func(context.Context) error {
		_, err := demo.Open(t, demo.Edges[1], token, demo.Video)
		return err
	})
	if err := demo.Refused(t.Context(), again.HLS, 403, "right-lost"); err != nil {
		t.Error(err)
	}
}

// restartedSeatOwnerEndsTheNewestSession opens a second session at an edge that has just restarted. If that edge
// counts the seats, it waits a second for the reports of the others. Reports that arrive later
// still count, and then the newest session loses its seat.
func (d *site) restartedSeatOwnerEndsTheNewestSession(t *testing.T, login string) {
	t.Helper()
	second, err := d.Open(t, d.Edges[0], login, d.Video)
	if fault.KindOf(err) == fault.SeatsTaken {
		return
	}
	if err != nil {
		t.Fatalf("a second session at an edge that knows of no other: %v", err)
	}
	wait.Eventually(t, "the second session loses its seat", func(ctx context.Context) error {
		return d.Refused(ctx, second.HLS, 403, "seats-taken")
	})
	if err := d.API(t, d.Edges[0], login).Call(t.Context(), "DELETE", "/v1/sessions/"+string(second.Session), nil, nil); err != nil {
		t.Fatal(err)
	}
}
