package e2e

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// closeSession closes a session with the ticket alone, like the watch page.
func (d *site) closeSession(t *testing.T, s harness.Session) {
	t.Helper()
	if err := d.Viewer().Close(t.Context(), s); err != nil {
		t.Fatal(err)
	}
}

// wantClosed fails unless every edge refuses the ticket at once.
func (d *site) wantClosed(t *testing.T, when string, s harness.Session) {
	t.Helper()
	for _, url := range []string{s.HLS, d.elsewhere(s.HLS)} {
		if err := d.Refused(t.Context(), url, http.StatusNotFound, "not-found"); err != nil {
			t.Errorf("%s: ticket of a closed session: %v", when, err)
		}
	}
}

func TestClosedSessionStaysClosedAfterRestarts(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	alice := demo.alice
	closed, kept := demo.Watch(t, demo.Edges[0], alice), demo.Watch(t, demo.Edges[0], alice)
	if err := demo.Served(t.Context(), demo.elsewhere(closed.HLS)); err != nil {
		t.Fatal(err)
	}
	demo.closeSession(t, closed)
	began := time.Now()
	wait.Eventually(t, "refusal at the other edge", func(ctx context.Context) error {
		return demo.Refused(ctx, demo.elsewhere(closed.HLS), http.StatusNotFound, "not-found")
	})
	t.Logf("the other edge refused after %v", time.Since(began))
	demo.wantClosed(t, "after closing", closed)

	demo.kill(t, "edge-1")
	demo.wantClosed(t, "after a restart of the edge that closed it", closed)
	demo.kill(t, "origin-1")
	demo.kill(t, "edge-2")
	wait.Eventually(t, "kept session", func(ctx context.Context) error { return demo.Served(ctx, demo.elsewhere(kept.HLS)) })
	demo.wantClosed(t, "after a restart of the origin and the other edge", closed)
}

func TestSessionClosedWhileAnEdgeIsDownIsClosedThere(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	alice := demo.alice
	s := demo.Watch(t, demo.Edges[0], alice)
	killed := demo.PID(t, "edge-2")
	demo.Signal(t, "edge-2", syscall.SIGKILL)
	demo.closeSession(t, s)
	demo.awaitSuccessor(t, "edge-2", killed)
	demo.wantClosed(t, "after the edge is back", s)
}

func TestClosingSurvivesAnEdgeRestartWhileNoOriginIsReachable(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	alice := demo.alice
	s := demo.Watch(t, demo.Edges[0], alice)
	demo.Signal(t, "origin-1", syscall.SIGKILL)
	demo.closeSession(t, s)
	demo.kill(t, "edge-1")
	demo.awaitReady(t)
	wait.Eventually(t, "refusal at the other edge", func(ctx context.Context) error {
		return demo.Refused(ctx, demo.elsewhere(s.HLS), http.StatusNotFound, "not-found")
	})
	demo.wantClosed(t, "after the edge has reported it", s)
}

func TestSigningOutEndsAllSessionsOfTheLogin(t *testing.T) {
	demo := shared(t)
	alice := demo.alice
	token := demo.Login(t, demo.Edges[0], alice)
	open := func(edge string) harness.Session {
		s, err := demo.Open(t, edge, token, demo.Video)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	here, there, other := open(demo.Edges[0]), open(demo.Edges[1]), demo.Watch(t, demo.Edges[1], alice)
	if err := demo.API(t, demo.Edges[0], token).Call(t.Context(), http.MethodPost, "/v1/auth/logout", nil, nil); err != nil {
		t.Fatal(err)
	}
	for _, s := range []harness.Session{here, there} {
		for _, url := range []string{s.HLS, demo.elsewhere(s.HLS)} { // edges learn of it one after another
			wait.Eventually(t, "end of a session of the login", func(ctx context.Context) error {
				return demo.Refused(ctx, url, http.StatusNotFound, "not-found")
			})
		}
		demo.wantClosed(t, "after signing out", s)
	}
	if err := demo.Served(t.Context(), other.HLS); err != nil {
		t.Errorf("session of another login: %v", err)
	}
	if _, err := demo.Open(t, demo.Edges[1], token, demo.Video); err == nil {
		t.Error("a login after sign-out opens a session at another edge")
	}
}

func TestViewersWithoutLoginWatchAPublicVideoUntilItIsGated(t *testing.T) {
	demo := shared(t)
	var all []harness.Session
	t.Run("public", func(t *testing.T) { // the gate is restored at the end of this subtest
		demo.gated(t, map[string]any{"public": true})
		wait.Eventually(t, "the video is public", func(ctx context.Context) error {
			s, err := demo.Open(t, demo.Edges[0], "", demo.Video)
			all = []harness.Session{s}
			return err
		})
		const guests = 40
		for len(all) < guests {
			s, err := demo.Open(t, demo.Edges[0], "", demo.Video)
			if err != nil {
				t.Fatalf("guest %d: %v", len(all)+1, err)
			}
			all = append(all, s)
		}
		for i, s := range all {
			if err := demo.Served(t.Context(), s.HLS); err != nil {
				t.Errorf("guest %d of %d: %v", i+1, guests, err)
			}
		}
	})
	for _, url := range []string{all[0].HLS, demo.elsewhere(all[1].HLS)} {
		wait.Eventually(t, "request to sign in", func(ctx context.Context) error {
			return demo.Refused(ctx, url, http.StatusUnauthorized, "unauthorized")
		})
	}
	if _, err := demo.Open(t, demo.Edges[0], "", demo.Video); err == nil || !strings.Contains(fmt.Sprint(err), "sign in") {
		t.Errorf("a viewer without a login opens a gated video: %v", err)
	}
}
