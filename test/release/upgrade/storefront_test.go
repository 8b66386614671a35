package upgrade

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestConfiguredBrandsAndOffersStay(t *testing.T) {
	was, now := builds(t)
	if was.name == firstRelease {
		t.Skip("the first release has neither")
	}
	s := start(t, was, now)
	call := func(method, path string, body map[string]string) {
		t.Helper()
		if err := s.Creator(t).Call(t.Context(), method, path, body, nil); err != nil {
			t.Fatal(err)
		}
	}
	shows := func(url, text string) {
		t.Helper()
		wait.Eventually(t, url+" shows "+text, func(ctx context.Context) error {
			page, err := s.Get(ctx, url)
			if err == nil && !strings.Contains(string(page.Body), text) {
				err = fmt.Errorf("status %d: %.300s", page.Status, page.Body)
			}
			return err
		})
	}
	watch, facts := s.Edges[0]+"/watch/"+s.gated, s.Edges[0]+"/v1/videos/"+s.gated
	call(http.MethodPut, "/v1/videos/"+s.gated+"/offer", map[string]string{"url": "https://yard.example/own"})
	s.Configure(t, "edge-1", func(c harness.Settings) { c["site"] = map[string]string{"name": "Configured", "accent": "#0a7cff"} })
	for _, step := range []struct {
		node string
		to   build
	}{{"edge-1", was}, {"edge-1", now}, {"origin-1", now}} {
		s.run(t, step.node, step.to)
		s.settle(t)
		shows(watch, ">Configured</a>")
		// Before 0.4, an edge names an offer only when it refuses a viewer.
		if step.to.name == now.name || !fromBefore(t, "0.4") {
			shows(facts, "https://yard.example/own")
		}
	}
	shows(s.Origin+"/claim", ">Configured<")

	call(http.MethodPatch, "/v1/site", map[string]string{"name": "From the studio"})
	shows(watch, ">From the studio</a>")
	shows(watch, "--fill:#0a7cff")

	call(http.MethodPatch, fmt.Sprintf("/v1/passes/%s/offer?chain=%d", s.Contract, s.ChainID),
		map[string]string{"url": "https://yard.example/pass"})
	shows(facts, "https://yard.example/own")
	if err := s.Creator(t).Call(t.Context(), http.MethodDelete, "/v1/videos/"+s.gated+"/offer", nil, nil); err != nil {
		t.Fatal(err)
	}
	shows(facts, "https://yard.example/pass")

	// The older origin opens the new records, and they return with the next upgrade.
	for _, to := range []build{was, now} {
		s.run(t, "origin-1", to)
		s.settle(t)
	}
	shows(s.Origin+"/claim", ">From the studio<")
	shows(facts, "https://yard.example/pass")
}
