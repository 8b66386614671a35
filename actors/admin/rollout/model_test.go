package rollout_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/admin/rollout"
	"github.com/streamgate/streamgate/internal/model"
)

// Random clusters are upgraded while acknowledgements get lost, nodes leave for a while, and the release fails or the
// operator undoes it at any moment. Each run must end with all nodes on one release, and with the weights of that outcome.
func TestEveryRolloutEndsWithOneRelease(t *testing.T) {
	for seed := range uint64(72) {
		r, s := rand.New(rand.NewPCG(seed, 0)), newSimulation(t)
		strategy := []rollout.Strategy{rollout.Canary, rollout.BlueGreen}[seed%2]
		s.add("origin", "eu", 0, model.OriginRole)
		s.add("watcher", "eu", 0, model.WatcherRole)
		for i := range 2 + r.IntN(4) {
			region := []string{"eu", "us"}[r.IntN(2)]
			s.add(fmt.Sprint("edge-", i), region, 100, []model.Role{model.EdgeRole, model.DNSRole}[:1+r.IntN(5)/4]...)
			s.add("spare-"+region, region, 0, model.EdgeRole)
		}
		before := s.Known()
		if err := s.start(rollout.Request{Strategy: strategy, Soak: 6 * time.Second}); err != nil {
			t.Fatal(err)
		}
		p, trouble, troubleAt, outages := s.history[0], r.IntN(3), r.IntN(70), seed%3 == 0
		for i := 0; p.Open(); i++ {
			m := s.machines[before[r.IntN(len(before))].Name]
			switch {
			case i > 1000:
				t.Fatalf("seed %d: still %s\n%s", seed, p.State, &s.log)
			case i == troubleAt && trouble == 0:
				_ = p.Undo(s.clock, "admin") // refused if it is too late
			case i >= troubleAt && trouble == 1 && m.Running != m.Committed && !p.Sealed:
				trouble = -1
				m.giveUp(s.clock, "exit status 2")
			case p.State == rollout.Done:
				if err := p.Commit(s.clock); err != nil {
					t.Fatal(err)
				}
			case outages:
				m.away = i < 100 && r.IntN(8) == 0
			}
			s.round(func() bool { return r.IntN(4) == 0 })
			serving := slices.ContainsFunc(before, func(n model.Node) bool { return s.machines[n.Name].serves(s.clock) })
			if !serving && !outages && trouble != -1 && len(before) > 6 {
				t.Fatalf("seed %d: no edge serves\n%s", seed, &s.log)
			}
		}
		for _, was := range before {
			m, version, weight := s.machines[was.Name], "v1", was.Weight
			if p.State == rollout.Committed {
				if version = "v2"; strategy == rollout.BlueGreen && was.Has(model.EdgeRole) {
					weight = 100 - weight
				}
			}
			if m.Running != version || m.Committed != version || m.Weight != weight || m.drained || trouble == -1 && p.State != rollout.Undone {
				t.Fatalf("seed %d: %s, and %s is %+v\n%s", seed, p.State, m.Name, m, &s.log)
			}
		}
	}
}
