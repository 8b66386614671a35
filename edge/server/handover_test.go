package server

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

// handover is Siblings with a Handover.
type handover struct {
	Siblings
	edges                      []string
	spare, balanced, lingering bool
}

func (h handover) ForViewers(string) []string         { return h.edges }
func (h handover) ForSession(string, string) []string { return h.edges }
func (h handover) Spare() bool                        { return h.spare }
func (h handover) Balanced() bool                     { return h.balanced }
func (h handover) Lingering() bool                    { return h.lingering }

// draining is a Drain that is on.
type draining struct{ Drain }

func (draining) Draining() bool { return true }

func get(s *Server, path string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	s.handler.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "https://edge.example"+path, nil))
	return w
}

func TestEdgeWithTheWeightZeroSteersViewersAwayWithoutRedirectingPlayers(t *testing.T) {
	s, _ := withSegment(t, func(_ *Config, p *Parts) {
		p.Siblings = handover{Siblings: p.Siblings, edges: []string{"https://green.example"}, spare: true}
	})
	if reason := s.closedToNewViewers(); reason != "this edge has the weight 0" {
		t.Errorf("new viewers: %q", reason)
	}
	if got := get(s, "/watch/v1"); got.Header().Get("Location") != "https://green.example/watch/v1" {
		t.Errorf("watch page: %d %v", got.Code, got.Header())
	}
	if got := get(s, "/play/the-ticket/steering"); !strings.Contains(got.Body.String(), `"PATHWAY-PRIORITY":["green.example","."]`) {
		t.Errorf("steering: %s", got.Body)
	}
	if got := get(s, "/play/the-ticket/720p/0.m4s"); got.Code != http.StatusOK {
		t.Errorf("segment: %d", got.Code)
	}
}

func TestStoppingEdgeServesUntilItsBalancerHasNoticed(t *testing.T) {
	s, _ := withSegment(t, func(_ *Config, p *Parts) {
		p.Siblings, p.Drain = handover{Siblings: p.Siblings, balanced: true, lingering: true}, draining{p.Drain}
		p.Ready = func() error { return errors.New("not ready: draining") }
	})
	if reason := s.closedToNewViewers(); reason != "" {
		t.Errorf("new viewers: %q", reason)
	}
	if ready, segment := get(s, "/readyz").Code, get(s, "/play/the-ticket/720p/0.m4s").Code; ready != 503 || segment != 200 {
		t.Errorf("readiness %d, segment %d", ready, segment)
	}
	if s.Moved().IsZero() {
		t.Error("the player's request does not delay the stop")
	}
}

func TestViewerWhoIsRefusedBehindABalancerMustReconnect(t *testing.T) {
	s, r := withSegment(t, func(_ *Config, p *Parts) { p.Siblings = handover{Siblings: p.Siblings, balanced: true, spare: true} })
	w := httptest.NewRecorder()
	s.refuseNewViewer(w, r, s.closedToNewViewers(), model.Viewer{}, "v1")
	if w.Code != 503 || w.Header().Get("Connection") != "close" || !strings.Contains(w.Body.String(), "another edge at this address") {
		t.Errorf("%d %v %s", w.Code, w.Header(), w.Body)
	}
}
