package rollout_test

import (
	"context"
	"encoding/binary"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/rollout"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/handover"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

var quickly = rollout.Request{Strategy: rollout.Canary, Soak: 6 * time.Second}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// origin is the processes of an origin, one after the other.
type origin struct {
	*rollout.Runner
	t       *testing.T
	world   *world
	bucket  *kv.Bucket
	metrics *prometheus.Registry
}

// withOrigin calls test in a bubble, with two edges and an origin.
func withOrigin(t *testing.T, test func(*testing.T, *origin)) {
	synctest.Test(t, func(t *testing.T) {
		db, err := kv.Open(kv.Config{CacheBytes: 1 << 20, Log: zap.NewNop()})
		must(t, err)
		defer db.Close()
		o := &origin{t: t, world: newWorld(time.Now), bucket: db.Bucket("rollout")}
		o.world.add("edge-1", "eu", 100, model.EdgeRole)
		o.world.add("edge-2", "eu", 100, model.EdgeRole)
		o.world.add("origin", "eu", 0, model.OriginRole)
		o.restart()
		test(t, o)
	})
}

func (o *origin) restart() {
	var err error
	o.metrics = prometheus.NewRegistry()
	o.Runner, err = rollout.Open("origin", o.bucket, o.world, o.world, zap.NewNop(), rollout.NewMetrics(o.metrics))
	must(o.t, err)
}

// live runs the process for a while, and replaces it.
func (o *origin) live(d time.Duration) {
	ctx, cancel := context.WithTimeout(o.t.Context(), d)
	defer cancel()
	must(o.t, o.Run(ctx))
	o.restart()
}

// until restarts the origin every three seconds until the rollout is in a state.
func (o *origin) until(state rollout.State) {
	o.t.Helper()
	for i := 0; o.History()[0].State != state; i++ {
		if o.live(3 * time.Second); i == 40 {
			o.t.Fatalf("not %s: %+v", state, o.History()[0])
		}
	}
}

// gauge returns the sum of the series with a state.
func (o *origin) gauge(name, state string) (sum float64) {
	families, err := o.metrics.Gather()
	must(o.t, err)
	for _, f := range families {
		for _, m := range f.GetMetric() {
			if f.GetName() == name && m.GetLabel()[0].GetValue() == state {
				sum += m.GetGauge().GetValue()
			}
		}
	}
	return sum
}

func TestRolloutSurvivesRestartsOfItsOrigin(t *testing.T) {
	withOrigin(t, func(t *testing.T, o *origin) {
		_, err := o.Start(t.Context(), quickly)
		must(t, err)
		// Another release has added a field.
		key := binary.BigEndian.AppendUint64(nil, 1)
		row, err := o.bucket.Get(key)
		must(t, err)
		must(t, o.bucket.Put(key, append([]byte(`{"later":1,`), row[1:]...)))

		o.live(time.Second)
		if _, err := o.Start(t.Context(), quickly); fault.KindOf(err) != fault.Conflict {
			t.Errorf("second start: %v", err)
		}
		// The plan has drained the canary. Now the operator does so too, and keeps that drain.
		must(t, o.Override("edge-1", rollout.Drain, func() error { return o.world.Drain(t.Context(), "edge-1", true) }))
		o.until(rollout.Done)
		if state, nodes := o.gauge("streamgate_rollout_state", "done"), o.gauge("streamgate_rollout_nodes", "done"); state != 1 || nodes != 3 {
			t.Errorf("state done is %v with %v nodes, want 1 with 3", state, nodes)
		}
		o.world.remove("edge-2")
		_, err = o.Commit(rollout.Latest)
		must(t, err)
		o.until(rollout.Committed)
		if m := o.world.machines["edge-1"]; m.Committed != "v2" || !m.drained || m.Weight != 100 {
			t.Errorf("the canary is %+v", m)
		}
		if row, _ := o.bucket.Get(key); !strings.Contains(string(row), `"later":1`) {
			t.Errorf("the unknown field is lost: %s", row)
		}
		if _, err := o.Undo("1", "admin"); fault.KindOf(err) != fault.Conflict {
			t.Errorf("undo after the commit: %v", err)
		}
	})
}

func TestOnlyTheLeaderActsAndFailuresAreAudited(t *testing.T) {
	withOrigin(t, func(t *testing.T, o *origin) {
		canary := o.world.machines["edge-1"]
		canary.fault, o.world.deposed = "exit", true
		_, err := o.Start(t.Context(), quickly)
		must(t, err)
		if o.live(7 * time.Second); canary.drained || canary.Weight != 100 || canary.Running != "v1" {
			t.Errorf("a deposed origin has changed %+v", canary)
		}
		o.world.deposed = false
		o.until(rollout.Undone)
		if want := []string{"rollout.fail undoing", "rollout.finish undone"}; !slices.Equal(o.world.audit, want) {
			t.Errorf("audit lines %q, want %q", o.world.audit, want)
		}
	})
}

func TestHistoryKeepsTwentyRollouts(t *testing.T) {
	withOrigin(t, func(t *testing.T, o *origin) {
		for range 22 {
			_, err := o.Start(t.Context(), quickly)
			must(t, err)
			_, err = o.Undo(rollout.Latest, "admin")
			must(t, err)
			o.live(time.Millisecond)
		}
		if h := o.History(); len(h) != 20 || h[0].ID != 22 || h[19].ID != 3 {
			t.Errorf("%d rollouts, from %d to %d", len(h), h[0].ID, h[len(h)-1].ID)
		}
		if _, err := o.Get("2"); fault.KindOf(err) != fault.NotFound {
			t.Errorf("rollout 2: %v", err)
		}
	})
}

func TestStartWaitsForANodeThatIsStillStaging(t *testing.T) {
	withOrigin(t, func(t *testing.T, o *origin) {
		slow := o.world.machines["edge-2"]
		staged := slow.Staged
		slow.Staged = []model.Release{{Version: "unknown", StagedAt: time.Now(), Problem: handover.Unchecked}}
		time.AfterFunc(5*time.Second, func() { _ = o.world.locked(func() { slow.Staged = staged }) })
		if p, err := o.Start(t.Context(), quickly); err != nil || p.Version != "v2" {
			t.Errorf("got %+v, %v, want a rollout of v2", p, err)
		}
	})
}
