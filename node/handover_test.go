package node

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/cluster/steering"
	"github.com/streamgate/streamgate/internal/model"
)

func TestHandoverDependsOnWeightsAndAddresses(t *testing.T) {
	const shared, own = "https://watch.example", "https://b.example"
	for _, c := range []struct {
		name   string
		weight int
		cause  string
		other  model.Node
		want   string
	}{
		{"in service", 100, "", model.Node{PublicURL: own, Weight: 100}, ""},
		{"weight 0", 0, "", model.Node{PublicURL: own, Weight: 10}, "spare"},
		{"all have the weight 0", 0, "", model.Node{PublicURL: shared}, ""},
		{"weight 0 beside a draining edge", 0, "", model.Node{PublicURL: shared, Weight: 100, Draining: true}, ""},
		{"weight 0 beside a full edge", 0, "", model.Node{PublicURL: own, Weight: 100, Busy: 100}, ""},
		{"weight 0 behind a balancer", 0, "", model.Node{PublicURL: shared, Weight: 100}, "spare balanced leaving"},
		{"stopping", 100, operate.Stopping, model.Node{PublicURL: own, Weight: 100}, ""},
		{"stopping behind a balancer", 100, operate.Stopping, model.Node{PublicURL: shared, Weight: 100}, "balanced lingering leaving"},
		{"drained behind a balancer", 100, operate.ByOperator, model.Node{PublicURL: shared, Weight: 100}, "balanced leaving"},
		{"on trial behind a balancer", 100, operate.OnTrial, model.Node{PublicURL: shared, Weight: 100}, "balanced"},
	} {
		roles := []model.Role{model.EdgeRole}
		self := model.Node{Name: "a", Roles: roles, PublicURL: shared, Weight: c.weight, Draining: c.cause != ""}
		c.other.Name, c.other.Roles = "b", roles
		h := Handover{self: func() model.Node { return self }, drain: operate.NewSwitch(),
			edges: func() *steering.Snapshot { return steering.NewSnapshot([]model.Node{self, c.other}) }}
		h.drain.SetFor(c.cause, c.cause != "")
		var got []string
		for i, is := range []bool{h.Spare(), h.Balanced(), h.Lingering(), h.leaving()} {
			if is {
				got = append(got, []string{"spare", "balanced", "lingering", "leaving"}[i])
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: %v, want %q", c.name, got, c.want)
		}
	}
}

func TestHealthChecksOfASharedAddressDoNotEndAHandover(t *testing.T) {
	self := model.Node{Name: "a", Roles: []model.Role{model.EdgeRole}, PublicURL: "https://watch.example"}
	for url, want := range map[string]bool{self.PublicURL: true, "https://b.example": false} {
		other := steering.Edge{Node: model.Node{Name: "b", Roles: self.Roles, PublicURL: url, Weight: 100}, Health: steering.Health{Down: true}}
		h := Handover{self: func() model.Node { return self }, edges: func() *steering.Snapshot { return steering.Of([]steering.Edge{{Node: self}, other}) }}
		if h.Spare() != want || h.Balanced() != want {
			t.Errorf("beside an edge at %s that is reported down: spare %v, balanced %v", url, h.Spare(), h.Balanced())
		}
	}
}

func TestOnlyAnOperatorsDrainAdvisesUndrain(t *testing.T) {
	for causes, want := range map[string]string{
		"": "", "trial": "", "removed": "", "removed operator": "",
		"operator": "To stop draining, run 'streamgate cluster undrain edge-1'", "stopping operator": "A second signal stops it at once",
	} {
		drain, got := operate.NewSwitch(), ""
		for _, c := range strings.Fields(causes) {
			drain.SetFor(c, true)
		}
		for _, r := range drainReasons(drain, "edge-1") {
			got += r.Fix
		}
		if got != want {
			t.Errorf("%q: %q, want %q", causes, got, want)
		}
	}
}

func TestServiceStopsWithItsRemovalButTheNodeRunsOn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var removed, serving atomic.Bool
		changed, ended := make(chan struct{}), make(chan error, 1)
		service := until(removed.Load, func() <-chan struct{} { return changed }, func(ctx context.Context) error {
			serving.Store(true)
			<-ctx.Done()
			serving.Store(false)
			return nil
		})
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		go func() { ended <- service(ctx) }()
		changed <- struct{}{}
		if synctest.Wait(); !serving.Load() {
			t.Fatal("another node's removal stopped the service")
		}
		removed.Store(true)
		changed <- struct{}{}
		if synctest.Wait(); serving.Load() || len(ended) > 0 {
			t.Fatalf("serving %v, ended %v", serving.Load(), len(ended) > 0)
		}
		if stop(); <-ended != nil {
			t.Error("the service failed")
		}
	})
}
