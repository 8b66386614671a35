package origin

import (
	"cmp"
	"context"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/actors/admin/rollout"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api"
)

// rollouts implements api.Rollouts.
type rollouts struct{ runner *rollout.Runner }

// Rollouts returns what upgrades the nodes.
func (c cluster) Rollouts() api.Rollouts { return rollouts{c.rollouts} }

func (r rollouts) Releases(ctx context.Context) (out []api.NodeReleases) {
	for _, m := range r.runner.Survey(ctx).Members {
		n := api.NodeReleases{Node: m.Name, Roles: append([]model.Role{}, m.Roles...), Running: m.Version, Staged: []api.StagedRelease{}, Error: cmp.Or(m.Error, "away")}
		if s := m.Releases; s != nil {
			n.StagedUpgrades, n.Running, n.Committed, n.Error = s.Staging, s.Running, s.Committed, ""
			for _, staged := range s.Staged {
				n.Staged = append(n.Staged, api.StagedRelease{Version: staged.Version, StagedAt: inSeconds(staged.StagedAt), Problem: staged.Problem})
			}
		}
		out = append(out, n)
	}
	return out
}

func (r rollouts) History() (out []api.Rollout) {
	for _, p := range r.runner.History() {
		out = append(out, presentRollout(p))
	}
	return out
}

func (r rollouts) Get(id string) (api.Rollout, error) { return rolloutOrError(r.runner.Get(id)) }

func (r rollouts) Start(ctx context.Context, in api.NewRollout) (api.Rollout, error) {
	q := rollout.Request{Strategy: cmp.Or(rollout.Strategy(in.Strategy), rollout.Canary), Version: in.Version,
		Soak: rollout.DefaultSoak, Force: in.Force}
	if in.Soak != nil {
		q.Soak = *in.Soak
	}
	return rolloutOrError(r.runner.Start(ctx, q))
}

func (r rollouts) Undo(id, by string) (api.Rollout, error) {
	return rolloutOrError(r.runner.Undo(id, by))
}

func (r rollouts) Commit(id string) (api.Rollout, error) { return rolloutOrError(r.runner.Commit(id)) }

func (r rollouts) Override(node model.NodeName, change api.NodeChange, apply func() error) error {
	actions := map[api.NodeChange]rollout.Action{api.Drained: rollout.Drain, api.Undrained: rollout.Undrain, api.WeightSet: rollout.SetWeight}
	return r.runner.Override(node, actions[change], apply)
}

func rolloutOrError(p *rollout.Plan, err error) (api.Rollout, error) {
	if err != nil {
		return api.Rollout{}, err
	}
	return presentRollout(p), nil
}

func presentRollout(p *rollout.Plan) api.Rollout {
	out := api.Rollout{ID: strconv.Itoa(p.ID), Version: p.Version, Strategy: string(p.Strategy), State: string(p.State), Reason: p.Reason(), FailedNode: p.FailedNode,
		Soak: p.Soak.String(), Origin: p.Origin, StartedAt: inSeconds(p.StartedAt), Since: inSeconds(p.Since), Nodes: []api.RolloutNode{}}
	for _, n := range p.Nodes {
		out.Nodes = append(out.Nodes, api.RolloutNode{Name: n.Name, Region: n.Region, Roles: append([]model.Role{}, n.Roles...), Step: n.Step, State: string(n.State),
			PreviousVersion: n.Previous, Since: inSeconds(n.Since), Reason: n.Reason, Unchecked: n.Unchecked})
	}
	return out
}

func inSeconds(t time.Time) time.Time { return t.UTC().Truncate(time.Second) }
