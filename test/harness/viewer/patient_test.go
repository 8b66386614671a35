package viewer_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/test/harness/viewer"
)

func TestPatientClientRetriesOnlyWhileTheEdgeHasNoDecision(t *testing.T) {
	for name, c := range map[string]struct {
		status          int
		problem, detail string
		want            int
	}{
		"stale":       {503, "unavailable", "this edge is not accepting new viewers (not ready: chain-stale): use https://other", 200},
		"suspended":   {503, "chain-stale", "", 200},
		"at capacity": {503, "unavailable", "this edge is at capacity", 200},
		"draining":    {503, "unavailable", "this edge is draining", 503},
		"revoked":     {403, "right-lost", "", 403},
	} {
		t.Run(name, func(t *testing.T) {
			var asked atomic.Int32
			edge := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				if asked.Add(1) == 1 {
					w.Header().Set("Content-Type", "application/problem+json")
					w.WriteHeader(c.status)
					fmt.Fprintf(w, `{"type":"/problems/%s","detail":%q}`, c.problem, c.detail)
				}
			}))
			defer edge.Close()
			a, err := viewer.Client{HTTP: edge.Client()}.Patient().Get(t.Context(), edge.URL)
			if err != nil || a.Status != c.want || c.want != 200 && a.Problem != c.problem {
				t.Errorf("got %d %s, %v; want %d", a.Status, a.Problem, err, c.want)
			}
		})
	}
}
