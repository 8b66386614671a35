package rollout_test

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/actors/admin/rollout"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// A simulated node answers again one second after a switch, and has its verdict two seconds later.
const restartTakes, trialTakes = time.Second, 2 * time.Second

// machine is a simulated node with its parent process.
type machine struct {
	model.Node
	model.NodeReleases
	trial                            model.Trial
	away, drained, unready, refusing bool
	fault                            string // of the new release: "exit", or "inconclusive" for no verdict
	upAt                             time.Time
}

// world is a simulated cluster. It implements rollout.Releases and rollout.Cluster.
type world struct {
	shows []model.VideoID // set only by simulations

	now func() time.Time

	mu       sync.Mutex // guards the rest
	machines map[model.NodeName]*machine
	removed  []model.NodeName
	audit    []string
	deposed  bool
}

func newWorld(now func() time.Time) *world {
	return &world{now: now, machines: map[model.NodeName]*machine{}}
}

// add adds a node that runs v1 and has staged v2.
func (w *world) add(name, region string, weight int, roles ...model.Role) *machine {
	m := &machine{Node: model.Node{Name: model.NodeName(name), Region: region, Weight: weight, Roles: roles},
		NodeReleases: model.NodeReleases{Staging: true, Running: "v1", Committed: "v1",
			Staged: []model.Release{{Version: "v2", StagedAt: w.now()}}}}
	m.trial.Stage = model.TrialProven
	w.machines[m.Name] = m
	return m
}

func (m *machine) restart(now time.Time, version string) {
	m.Running, m.upAt, m.trial = version, now.Add(restartTakes), model.Trial{Stage: model.TrialProven}
	if version != m.Committed {
		m.trial.Stage = model.TrialWaiting
	}
}

func (m *machine) giveUp(now time.Time, reason string) {
	m.Reverted = &model.Reversal{Version: m.Running, Reason: reason, At: now}
	m.restart(now, m.Committed)
}

func (m *machine) answers(now time.Time) bool { return !m.away && !now.Before(m.upAt) }

func (m *machine) serves(now time.Time) bool {
	return m.Has(model.EdgeRole) && m.answers(now) && m.trial.Stage.InService() && !m.drained && m.Weight > 0
}

// on calls do for a node that answers.
func (w *world) on(name model.NodeName, do func(*machine) error) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	m, now := w.machines[name], w.now()
	if m.trial.Stage == model.TrialWaiting && m.answers(now.Add(-trialTakes)) {
		switch m.fault {
		case "exit":
			m.giveUp(now, "exit status 2")
		case "inconclusive":
			m.trial.Inconclusive, m.trial.Reason = true, "key over HTTP/2: 503"
		default:
			m.trial = model.Trial{Stage: model.TrialPassed}
		}
	}
	if !m.answers(now) {
		return fault.New("test", fault.NotFound, "not in the view")
	}
	return do(m)
}

func (w *world) State(_ context.Context, name model.NodeName) (s model.NodeReleases, err error) {
	err = w.on(name, func(m *machine) error {
		s, s.Ready = m.NodeReleases, m.trial.Stage.InService() && !m.drained && !(m.unready && m.Running != m.Committed)
		s.Trial = m.trial
		return nil
	})
	return s, err
}

func (w *world) Switch(_ context.Context, name model.NodeName, version string) error {
	return w.on(name, func(m *machine) error {
		if m.refusing {
			return fault.New("test", fault.Conflict, "the disk is full")
		}
		if m.Reverted = nil; m.Running != version {
			m.restart(w.now(), version)
		}
		return nil
	})
}

func (w *world) Revert(_ context.Context, name model.NodeName) error {
	return w.on(name, func(m *machine) error {
		if m.Running != m.Committed {
			m.restart(w.now(), m.Committed)
		}
		return nil
	})
}

func (w *world) Commit(_ context.Context, name model.NodeName, version string) error {
	return w.on(name, func(m *machine) error {
		if m.refusing || m.Running != version || !m.trial.Stage.InService() {
			return fault.New("test", fault.Conflict, "not now")
		}
		m.Staged = slices.DeleteFunc(slices.Clone(m.Staged), func(r model.Release) bool { return r.Version == version })
		m.Committed, m.Staged = version, append(m.Staged, model.Release{Version: m.Committed})
		return nil
	})
}

// locked calls do with the lock held.
func (w *world) locked(do func()) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	do()
	return nil
}

func (w *world) Drain(_ context.Context, name model.NodeName, drain bool) error {
	return w.locked(func() { w.machines[name].drained = drain })
}

func (w *world) SetWeight(_ context.Context, name model.NodeName, percent int) error {
	return w.locked(func() { w.machines[name].Weight = percent })
}

func (w *world) Known() (nodes []model.Node) {
	_ = w.locked(func() {
		for _, name := range slices.Sorted(maps.Keys(w.machines)) {
			nodes = append(nodes, w.machines[name].Node)
		}
	})
	return nodes
}

func (w *world) Drained(name model.NodeName) (yes bool) {
	_ = w.locked(func() { yes = w.machines[name].drained })
	return yes
}

func (w *world) Removed(name model.NodeName, _ time.Time) (yes bool) {
	_ = w.locked(func() { yes = slices.Contains(w.removed, name) })
	return yes
}

func (w *world) remove(name model.NodeName) {
	_ = w.locked(func() { delete(w.machines, name); w.removed = append(w.removed, name) })
}

func (w *world) Shows() []model.VideoID { return w.shows }

func (w *world) MayStart(context.Context) error { return nil }

func (w *world) Leads(context.Context) (err error) {
	_ = w.locked(func() {
		if w.deposed {
			err = fault.New("test", fault.Unavailable, "another origin leads")
		}
	})
	return err
}

func (w *world) Audit(_ context.Context, action string, p *rollout.Plan) {
	_ = w.locked(func() { w.audit = append(w.audit, action+" "+string(p.State)) })
}

// survey is what the origin self sees.
func (w *world) survey(self model.NodeName) rollout.Survey {
	s := rollout.Survey{Shows: w.shows, Self: self, Removed: w.removed}
	for _, n := range w.Known() {
		m := rollout.Member{Node: n, Drained: w.Drained(n.Name)}
		if state, err := w.State(context.Background(), n.Name); err == nil {
			m.Releases = &state
		}
		s.Members = append(s.Members, m)
	}
	return s
}

// carryOut returns the refusal of an effect.
func (w *world) carryOut(e rollout.Effect, version string) string {
	switch ctx := context.Background(); e.Action {
	case rollout.Switch:
		return fault.Detail(w.Switch(ctx, e.Node, version))
	case rollout.Revert:
		return fault.Detail(w.Revert(ctx, e.Node))
	case rollout.Commit:
		return fault.Detail(w.Commit(ctx, e.Node, version))
	case rollout.SetWeight:
		return fault.Detail(w.SetWeight(ctx, e.Node, e.Percent))
	default:
		return fault.Detail(w.Drain(ctx, e.Node, e.Action == rollout.Drain))
	}
}
