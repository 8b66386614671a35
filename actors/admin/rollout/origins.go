package rollout

import (
	"context"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// actorName is part of the protocol between nodes.
	actorName = "rollout"
	// maxQuestions bounds concurrent questions. Each origin asks one at a time.
	maxQuestions = 16
)

// Serve tells other origins whether this one has an open rollout, until ctx ends.
func (r *Runner) Serve(ctx context.Context, k kit.Kit) error {
	return kit.ServeOne(ctx, k, actorName, maxQuestions, model.OriginRole, func(context.Context, *v1.OpenRolloutRequest) (*v1.OpenRolloutReply, error) {
		// In this order: Start publishes its plan before it clears starting.
		return &v1.OpenRolloutReply{Open: r.starting.Load() || r.open() != nil}, nil
	})
}

// CheckOrigins fails with Conflict if another origin has an open rollout, and with Unavailable if one does not
// answer. Two origins that start at once cannot both pass, because each says that it is starting before it asks.
func CheckOrigins(ctx context.Context, a *ask.Asker) error {
	const op = "actors/admin/rollout.CheckOrigins"
	for _, n := range a.Members().View().With(model.OriginRole) {
		if n.Name == a.Members().Self().Name {
			continue
		}
		ctx, cancel := context.WithTimeout(ctx, orderTime)
		reply, err := ask.Typed[*v1.OpenRolloutReply](ctx, a, n, actorName, &v1.OpenRolloutRequest{})
		cancel()
		switch {
		case err != nil:
			return fault.New(op, fault.Unavailable, "origin %s did not say whether it runs a rollout (%s): try again", n.Name, fault.Detail(err))
		case reply.GetOpen():
			return fault.New(op, fault.Conflict, "origin %s runs another rollout: commit or undo it there", n.Name)
		}
	}
	return nil
}
