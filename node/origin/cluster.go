package origin

import (
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/actors/admin/trust"
	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api"
)

// maxListed bounds how many of a video's sessions one edge lists.
const maxListed = 1000

// rotateAgain is how old the cluster's secret must be for a rotation to replace it. A command that was
// interrupted continues with the same one.
const rotateAgain = time.Hour

// cluster implements origin/api.Cluster: it answers operators, mostly by asking other nodes.
type cluster struct{ *role }

// Sessions lists the sessions of a video on all edges. Edges that left a short while ago count as
// missing.
func (c cluster) Sessions(ctx context.Context, id model.VideoID) (api.Sessions, error) {
	all := decide.Sessions(ctx, c.Asker, c.Members, id, maxListed)
	out := api.Sessions{Missing: all.Missing, Truncated: all.Truncated}
	for _, n := range c.Members.Expected(model.EdgeRole) {
		out.Missing = append(out.Missing, n.Name)
	}
	for _, s := range all.Sessions {
		out.Sessions = append(out.Sessions, api.Session{SessionInfo: s.SessionInfo, Wallet: s.Wallet})
	}
	return out, nil
}

func (c cluster) DecideMany(ctx context.Context, gate json.RawMessage, wallets []model.Wallet, at []model.BlockRef) ([]model.Verdict, error) {
	return c.Watchers.DecideMany(ctx, gate, wallets, at)
}

func (c cluster) Explain(ctx context.Context, gate json.RawMessage, wallet model.Wallet, at []model.BlockRef) (model.Explanation, error) {
	return c.Watchers.Explain(ctx, gate, wallet, at)
}

func (c cluster) CheckGate(ctx context.Context, gate json.RawMessage) ([]model.GateFault, error) {
	return c.Watchers.CheckGate(ctx, gate)
}

// Jobs lists the videos that are uploaded and not yet packaged.
func (c cluster) Jobs(ctx context.Context) ([]api.Job, error) {
	ids, err := c.catalog.Unfinished(ctx)
	if err != nil {
		return nil, err
	}
	running, err := c.runningChunks(ctx)
	if err != nil {
		return nil, err
	}
	var out []api.Job
	for _, id := range ids {
		v, err := c.catalog.Get(ctx, id)
		if err != nil {
			continue // deleted meanwhile
		}
		p, err := c.videos.Progress(ctx, id)
		if err != nil {
			continue
		}
		j := api.Job{Video: id, Title: v.Title, State: v.State, Stage: p.Stage, Percent: p.Percent, ETA: p.ETA.Round(time.Second).Seconds(),
			Done: len(v.Done), Node: c.Members.Self().Name, Running: running[id]}
		if j.Running == nil {
			j.Running = []api.RunningChunk{}
		}
		if v.Plan != nil {
			j.Chunks = len(v.Plan.Chunks)
		}
		out = append(out, j)
	}
	return out, nil
}

func (c cluster) RotateKeys(ctx context.Context, finish, force bool) (api.KeyRotation, error) {
	got, err := c.gossipKeys.Rotate(ctx, finish, force)
	out := api.KeyRotation{Key: got.Key, Finished: got.Finished, Nodes: got.Nodes, Away: got.Away}
	if err == nil && !finish {
		secret := c.replaceSecret(ctx, time.Now().Add(-rotateAgain))
		out.ClusterSecret = &secret
	}
	return out, err
}

func confirmation(o trust.Outcome) api.Confirmation {
	out := api.Confirmation{Confirmed: o.Confirmed, Pending: []api.PendingNode{}}
	for _, p := range o.Pending {
		out.Pending = append(out.Pending, api.PendingNode(p))
	}
	return out
}
