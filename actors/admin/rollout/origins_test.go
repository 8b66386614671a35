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

func TestMain(m *testing.M) {
	clustertest.Main(m, map[string]clustertest.Program{"second origin": secondOrigin})
}

type checkAnswer struct {
	Checked bool
	Kind    fault.Kind
	Error   string
}

// secondOrigin asks the first at each command whether a rollout may start.
func secondOrigin(ctx context.Context, config []byte) error {
	n, _, err := kittest.StartNode(config)
	if err != nil {
		return err
	}
	return n.Run(ctx, clustertest.RunCommands(func(ctx context.Context, _ string) error {
		for changed := n.Members.Changed(); len(n.Members.View().Nodes) < 2; changed = n.Members.Changed() {
			select {
			case <-changed:
			case <-ctx.Done():
				return nil
			}
		}
		a := checkAnswer{Checked: true}
		if err := rollout.CheckOrigins(ctx, n.Asker); err != nil {
			a.Kind, a.Error = fault.KindOf(err), err.Error()
		}
		clustertest.Say(a)
		return nil
	}))
}

func TestIndependentOriginsRunOneRolloutAtATime(t *testing.T) {
	tier.Slow(t)
	certify := clustertest.Certificates(t)
	config := func(name model.NodeName, seeds ...string) clustertest.NodeConfig {
		return clustertest.NodeConfig{Self: model.Node{Name: name, Roles: []model.Role{model.OriginRole}}, Files: certify(name, model.OriginRole), Seeds: seeds}
	}
	first, err := clustertest.StartNode(config("origin"))
	must(t, err)
	second := clustertest.Start(t, "second origin", config("origin-b", first.Members.Addr()))
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	secondMayStart := func() error {
		second.Send("check")
		a := clustertest.Expect(second, "its answer", func(a checkAnswer) bool { return a.Checked })
		if a.Error == "" {
			return nil
		}
		return fault.New("second origin", a.Kind, "%s", a.Error)
	}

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
