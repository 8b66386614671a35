package server_test

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/admin/verdict"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/model"
)

// standing counts how often it is read.
type standing struct {
	*verdict.Standing
	reads atomic.Int64
}

func (s *standing) Trial() (model.Trial, <-chan struct{}) {
	defer s.reads.Add(1)
	return s.Standing.Trial()
}

// enter puts the edge at a stage, and waits until the server has acted on it. No request may be waiting.
func (h *harness) enter(stage model.TrialStage) {
	h.t.Helper()
	h.await(func() bool { return h.standing.reads.Load() > 0 })
	for _, reason := range []string{"", "again"} { // the second read follows what the server did after the first
		before := h.standing.reads.Load()
		h.standing.Set(model.Trial{Stage: stage, Reason: reason})
		h.await(func() bool { return h.standing.reads.Load() > before })
	}
}

func TestReleaseOutOfServiceSendsViewersToAnotherEdge(t *testing.T) {
	const other = "https://other.example"
	for _, stage := range []model.TrialStage{model.TrialWaiting, model.TrialFailed} {
		h := start(t)
		h.others.set([]string{other}, nil, nil)
		h.enter(stage)
		c := noRedirects(h.client("h2"))
		for _, file := range []string{"master.m3u8", "key/0", "720p/0.m4s", "steering"} {
			got := h.do(c, "GET", play(file), "", "Origin", "https://page.example")
			if got.status != 307 || got.header.Get("Location") != other+play(file) || got.header.Get("Access-Control-Allow-Origin") == "" {
				t.Errorf("%s, %s: %+v", stage, file, got)
			}
		}
		login, _, err := h.tokens.Issue(model.Viewer{Wallet: viewer}, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		got := h.do(c, "POST", "/v1/videos/v1/sessions", "", "Authorization", "Bearer "+login)
		if got.status != 503 || !strings.Contains(got.body, other) || !strings.Contains(got.body, `"token"`) || h.openedBy.Load() != nil {
			t.Errorf("%s, a new viewer: %+v", stage, got)
		}
	}
}

func TestViewersWithoutAnotherEdgeWaitForTheVerdict(t *testing.T) {
	for name, c := range map[string]struct {
		then func(*harness)
		want int
	}{
		"passed":          {func(h *harness) { h.standing.Set(model.Trial{Stage: model.TrialPassed}) }, 200},
		"failed":          {func(h *harness) { h.standing.Set(model.Trial{Stage: model.TrialFailed}) }, 503},
		"an edge returns": {func(h *harness) { h.others.set([]string{"https://other.example"}, nil, nil) }, 307},
		"the edge stops":  {func(h *harness) { h.stop() }, 503},
	} {
		t.Run(name, func(t *testing.T) {
			h := start(t, server.Patient, server.WaitingForVerdict(time.Hour))
			h.others.set([]string{"https://edge.example"}, nil, nil) // behind the same balancer
			h.enter(model.TrialWaiting)
			before, status := h.standing.reads.Load(), make(chan int, 1)
			go func() {
				got, _ := h.try(t.Context(), noRedirects(h.client("h2")), "GET", play("720p/0.m4s"), "")
				status <- got.status
			}()
			h.await(func() bool { return h.standing.reads.Load() > before })
			c.then(h)
			if got := <-status; got != c.want {
				t.Errorf("status %d, want %d", got, c.want)
			}
		})
	}
}

func TestReleaseOutOfServiceServesNoViewer(t *testing.T) {
	for stage, wait := range map[model.TrialStage]time.Duration{model.TrialWaiting: time.Nanosecond, model.TrialFailed: time.Hour} {
		h := start(t, server.WaitingForVerdict(wait), func(c *server.Config) { c.SegmentURL = "https://cdn.example" })
		h.enter(stage)
		c := h.client("h2")
		pull := "/segments/v1/720p/0/" + h.facts.Manifest.Renditions[0].Segments[0].CID + ".m4s"
		for _, request := range []string{"GET " + play("key/0"), "GET " + pull, "GET /watch/v1", "POST /v1/videos/v1/sessions"} {
			method, path, _ := strings.Cut(request, " ")
			if got := h.do(c, method, path, ""); got.status != 503 || got.header.Get("Retry-After") == "" {
				t.Errorf("%s, %s: %+v", stage, request, got)
			}
		}
		if got := h.metric(`streamgate_edge_requests_total{object="key",outcome="unavailable",proto="h2"}`); got != 1 {
			t.Errorf("%s: %v refused keys were counted, want 1", stage, got)
		}
		if got := h.do(c, "GET", "/healthz", ""); got.status != http.StatusOK {
			t.Errorf("%s, /healthz: %+v", stage, got)
		}
		h.others.set([]string{"https://other.example"}, nil, nil)
		if got := h.do(c, "GET", pull, ""); got.status != 503 {
			t.Errorf("%s, a CDN while there is another edge: %+v", stage, got)
		}
	}
}
