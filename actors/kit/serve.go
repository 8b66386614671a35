package kit

import (
	"context"
	"sync"

	"github.com/asynkron/protoactor-go/actor"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Serve runs an actor called name until ctx ends. It passes every request to answer, in a goroutine
// of its own, up to limit at a time; others are refused with Unavailable.
func Serve(ctx context.Context, k Kit, name string, limit int, answer func(context.Context, *ask.Request)) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	slots := make(chan struct{}, limit)
	var running sync.WaitGroup // only the actor adds to it, and it has stopped when we wait
	pid, err := k.Spawn(name, func() actor.Actor {
		return actor.ReceiveFunc(func(c actor.Context) {
			r, ok := ask.Receive(c)
			if !ok {
				return
			}
			select {
			case slots <- struct{}{}:
				running.Go(func() {
					defer func() { <-slots }()
					answer(ctx, r)
				})
			default:
				r.Fail(fault.New("actors/kit.Serve", fault.Unavailable, "%s is at its limit of %d concurrent requests", name, limit))
			}
		})
	})
	if err != nil {
		return fault.Wrap("actors/kit.Serve", err)
	}
	<-ctx.Done()
	cancel()
	k.Stop(pid)
	running.Wait()
	return nil
}

// ServeOne is Serve for an actor that takes one type of message, Q, from nodes with one role.
func ServeOne[Q, A proto.Message](ctx context.Context, k Kit, name string, limit int, from model.Role, answer func(context.Context, Q) (A, error)) error {
	op := "actors/" + name
	return Serve(ctx, k, name, limit, func(ctx context.Context, r *ask.Request) {
		m, ok := r.Message.(Q)
		switch {
		case !ok:
			r.Refuse(op)
			return
		case !r.From.Has(from):
			r.Forbid(op)
			return
		}
		a, err := answer(r.Context(ctx), m)
		if err != nil {
			r.Fail(fault.Wrap(op, err))
			return
		}
		r.Answer(a)
	})
}
