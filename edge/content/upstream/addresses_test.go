package upstream_test

import (
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// A viewer reads the problem, an operator the log.
func TestOnlyTheLogHasTheAddressOfAnOrigin(t *testing.T) {
	tier.Slow(t)
	for name, stop := range map[string]func(c *fakeCluster) (members, []string){
		"down": func(c *fakeCluster) (members, []string) {
			return members{{Name: "origin-1", PeerURL: "https://127.0.0.1:1", Roles: []model.Role{model.OriginRole}}}, nil
		},
		"hangs": func(c *fakeCluster) (members, []string) {
			c.origin("origin-1", hangs)
			return c.members, nil
		},
		"away": func(c *fakeCluster) (members, []string) {
			c.origin("origin-1", refuses(fault.NotFound))
			return c.members, []string{"127.0.0.1:1"}
		},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := newCluster(t)
			origins, admitted := stop(cluster)
			core, lines := observer.New(zap.WarnLevel)
			c, err := upstream.New(upstream.Config{Origin: cluster.certs("edge-1", model.EdgeRole).ClientOf(model.OriginRole), Log: zap.New(core),
				Admitted: func() []string { return admitted }}, origins, nil, upstream.NewMetrics(prometheus.NewRegistry()))
			if err != nil {
				t.Fatal(err)
			}
			defer c.Close()
			_, err = c.Facts(t.Context(), "v", true)
			if name == "down" {
				_, err = c.Facts(t.Context(), "v", true) // the log has one line, however many viewers wait
			}
			p := fault.ProblemOf(err)
			if p.Status != 503 || strings.Contains(p.Detail, "127.0.0.1") || !strings.Contains(p.Detail, "try again") {
				t.Errorf("the viewer reads %+v", p)
			}
			if !strings.Contains(err.Error(), "127.0.0.1") {
				t.Errorf("the operator reads %v", err)
			}
			if name == "away" {
				return
			}
			if all := lines.All(); len(all) != 1 || !strings.Contains(all[0].ContextMap()["error"].(string), strings.TrimPrefix(origins[0].PeerURL, "https://")) {
				t.Errorf("the log has %v", all)
			}
		})
	}
}
