package trust_test

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/streamgate/streamgate/actors/admin/trust"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// printer is a trust.Follower that prints what it is told.
type printer struct{}

func (printer) Drain(on bool) { clustertest.Say(output{Told: fmt.Sprint("drain ", on)}) }
func (printer) AssumeWeight(percent int) {
	clustertest.Say(output{Told: fmt.Sprint("assume ", percent)})
}

func (printer) KeepWeight(percent int, _ bool) error {
	clustertest.Say(output{Told: fmt.Sprint("weight ", percent)})
	return nil
}

func (w *testCluster) told(n model.NodeName, what ...string) {
	w.t.Helper()
	missing := map[string]bool{}
	for _, s := range what {
		missing[s] = true
	}
	w.until(n, fmt.Sprint("is told ", what), func(s output) bool { delete(missing, s.Told); return len(missing) == 0 })
}

func (w *testCluster) must(n model.NodeName, commands ...string) {
	w.t.Helper()
	for _, c := range commands {
		if got := w.order(n, c); got.Kind != "" {
			w.t.Fatalf("%s: %s", c, got.Words)
		}
	}
}

// stored waits until a node has a matching record on disk.
func (w *testCluster) stored(n model.NodeName, is func(trust.Record) bool) {
	w.t.Helper()
	wait.Until(w.t, string(n)+" has the orders", func() bool {
		s, err := trust.Open(trust.Config{File: filepath.Join(w.dir, string(n)+".json"), Fresh: true})
		return err == nil && is(s.Record())
	})
}

func TestOrdersReachANodeThatReturnsWithoutAnOrigin(t *testing.T) {
	tier.Slow(t)
	w := startCluster(t, unchanged, "o", "e1", "e2")
	w.nodes["e1"].Stop()
	w.sees("o", "e2", "o")
	w.must("o", "drain e1", "weight e1")
	w.stored("e2", func(r trust.Record) bool { return r.Drains["e1"].Active() && r.Weights["e1"].Active() })
	w.nodes["o"].Stop()
	w.start(w.config("e1", "e1"))
	w.told("e1", "drain true", "assume 10")
	w.start(w.config("o", "o"))
	w.told("e1", "weight 10", "assume -1")
	w.stored("o", func(r trust.Record) bool { return r.Drains["e1"].Active() && r.Weights["e1"].Done })
}

func TestAnyOriginEndsADrainAndLearnsOfAnOrderlyStop(t *testing.T) {
	tier.Slow(t)
	w := startCluster(t, unchanged, "o", "o2", "e1")
	w.must("o", "drain e1")
	w.told("e1", "drain true")
	w.must("o2", "undrain e1")
	w.told("e1", "drain false")
	w.must("o2", "drain e1")
	w.told("e1", "drain true")
	w.must("e1", "stopping")
	w.stored("o", func(r trust.Record) bool { return r.Drains["e1"].Done && r.Drains["e1"].Incarnation != 0 })
}
