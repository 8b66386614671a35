package e2e

import (
	"net/http"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

func TestSessionSurvivesANewGateAndIsRenewedWithoutAnOrigin(t *testing.T) {
	slow(t)
	t.Setenv("STREAMGATE_EDGE_SESSION_TTL", "8s")
	demo := start(t, harness.TinyFilm(t))
	s := demo.Watch(t, demo.Edges[0], demo.alice)
	states := demo.Events(t, s)
	first := <-states
	awaitActive := func(what string, done func(model.SessionInfo) bool) {
		t.Helper()
		for info := range states {
			if info.State != model.Active {
				t.Fatalf("%s: the session is %s: %s", what, info.State, info.Detail)
			}
			if done(info) {
				return
			}
		}
		t.Fatalf("%s: the event stream ended", what)
	}
	wantKey := func(when string) {
		t.Helper()
		if err := demo.Served(t.Context(), s.URL("key/0")); err != nil {
			t.Fatalf("%s: %v", when, err)
		}
	}
	wantKey("at first")

	var rule map[string]any
	if err := demo.Creator(t).Call(t.Context(), http.MethodGet, "/v1/videos/"+demo.Video+"/gate", nil, &rule); err != nil {
		t.Fatal(err)
	}
	rule["max_staleness"] = "45s"
	demo.setGate(t, rule)
	wantKey("after a new gate")
	awaitActive("new gate", func(info model.SessionInfo) bool { return info.Receipt.DecidedAt.After(first.Receipt.DecidedAt) })

	demo.Signal(t, "origin-1", syscall.SIGSTOP)
	defer demo.Signal(t, "origin-1", syscall.SIGCONT)
	frozen := time.Now()
	awaitActive("renewals", func(info model.SessionInfo) bool {
		wantKey("without an origin")
		return info.ExpiresAt.After(frozen.Add(16 * time.Second))
	})
}
