// Package release lets origins see and switch the releases of other nodes.
//
// No program travels between nodes: a version only names a program that the node has on its own disk.
// Every request can be repeated.
package release

import (
	"context"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// actorName is part of the protocol between nodes.
	actorName = "release"
	// maxRequests leaves room for a rollout and several operators who watch it.
	maxRequests = 32
)

// Releases are those of this node. The methods are described at Client.
type Releases interface {
	State(ctx context.Context) (model.NodeReleases, error)
	Switch(ctx context.Context, version string) error
	Revert(ctx context.Context) error
	Commit(ctx context.Context, version string) error
}

// Service answers origins on every member of the cluster.
type Service struct {
	Kit      kit.Kit
	Releases Releases
	Log      *zap.Logger
}

// Run answers until ctx ends.
func (s Service) Run(ctx context.Context) error {
	return kit.Serve(ctx, s.Kit, actorName, maxRequests, s.answer)
}

func (s Service) answer(ctx context.Context, r *ask.Request) {
	const op = "actors/admin/release.answer"
	if !r.From.Has(model.OriginRole) {
		r.Forbid(op)
		return
	}
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	var order, version string
	var err error
	switch m := r.Message.(type) {
	case *v1.ReleasesRequest:
		var state model.NodeReleases
		if state, err = s.Releases.State(ctx); err == nil {
			r.Answer(toWire(state))
			return
		}
	case *v1.SwitchReleaseRequest:
		order, version = "switch", clip(m.GetVersion())
		err = s.Releases.Switch(ctx, version)
	case *v1.RevertReleaseRequest:
		order, err = "revert", s.Releases.Revert(ctx)
	case *v1.CommitReleaseRequest:
		order, version = "commit", clip(m.GetVersion())
		err = s.Releases.Commit(ctx, version)
	default:
		r.Refuse(op)
		return
	}
	if err != nil {
		r.Fail(fault.Wrap(op, err))
		return
	}
	r.Answer(&v1.ReleaseChangedReply{})
	s.Log.Info("rollout order accepted", zap.String("order", order), zap.String("version", version), zap.String("peer", string(r.From.Name)))
}
