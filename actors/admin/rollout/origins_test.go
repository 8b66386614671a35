package rollout_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/rollout"
	"github.com/streamgate/streamgate/actors/kit/kittest"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// checked is a world in which a start calls check.
type checked struct {
	*world
	check func() error
}

func (c checked) MayStart(context.Context) error { return c.check() }

func TestIndependentOriginsRunOneRolloutAtATime(t *testing.T) {
	tier.Slow(t)
	certify := clustertest.Certificates(t)
	start := func(name model.NodeName, seeds ...string) *clustertest.Node {
		n, err := clustertest.StartNode(clustertest.NodeConfig{Self: model.Node{Name: name, Roles: []model.Role{model.OriginRole}}, Files: certify(name, model.OriginRole), Seeds: seeds})
		must(t, err)
		return n
	}
	first := start("origin")
	second := start("origin-b", first.Members.Addr())
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	secondMayStart := func() error { return rollout.CheckOrigins(ctx, second.Asker) }

	db, err := kv.Open(kv.Config{Log: zap.NewNop()})
	must(t, err)
	defer db.Close()
	w := newWorld(time.Now)
	w.add("origin", "eu", 0, model.OriginRole)
	var whileStarting error
	r, err := rollout.Open("origin", db.Bucket("rollout"), w, checked{w, func() error { whileStarting = secondMayStart(); return nil }}, zap.NewNop(), rollout.NewMetrics(prometheus.NewRegistry()))
	must(t, err)

	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	running.Go(func() {
		_ = first.Run(ctx, func(ctx context.Context) error {
			return r.Serve(ctx, kittest.Kit(first.Transport.System(), zap.NewNop()))
		})
	})
	running.Go(func() { _ = second.Run(ctx) })
	for changed := second.Members.Changed(); len(second.Members.View().Nodes) < 2; changed = second.Members.Changed() {
		select {
		case <-changed:
		case <-ctx.Done():
			t.Fatal("the origins do not see each other")
		}
	}
	for err = secondMayStart(); fault.KindOf(err) == fault.Unavailable && ctx.Err() == nil; { // until the actor runs
		err = secondMayStart()
	}
	must(t, err)

	_, err = r.Start(ctx, quickly)
	must(t, err)
	if after := secondMayStart(); fault.KindOf(whileStarting) != fault.Conflict || fault.KindOf(after) != fault.Conflict {
		t.Errorf("while the first origin starts: %v; afterwards: %v", whileStarting, after)
	}
}
