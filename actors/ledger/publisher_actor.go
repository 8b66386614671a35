package ledger

import (
	"context"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit/task"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// maxPullsAnswered bounds the pulls answered at a time, because each may read the disk. An edge that is
// refused asks again.
const maxPullsAnswered = 64

// publisherActor receives the pulls and acknowledgements of edges, and the polls of watchers.
type publisherActor struct {
	p     *Publisher
	ctx   context.Context // of Run
	tasks *task.Set
	slots chan struct{}
}

// Receive is called by the actor system, one message at a time.
func (d *publisherActor) Receive(c actor.Context) {
	const op = "actors/ledger.Publisher.Receive"
	if _, ok := c.Message().(*actor.Started); ok {
		d.slots = make(chan struct{}, maxPullsAnswered)
		return
	}
	r, ok := ask.Receive(c)
	if !ok {
		return
	}
	if m, ok := r.Message.(*v1.FeedPull); ok && len(m.GetCursors())+len(m.GetContracts()) == 0 && r.From.Has(model.WatcherRole) {
		r.Answer(&v1.FeedPullReply{Origins: d.p.seen.toWire(time.Now())})
		return
	}
	if !r.From.Has(model.EdgeRole) {
		r.Forbid(op)
		return
	}
	from := r.From.Name
	if r.From.Local() {
		from = d.p.asker.Members().Self().Name
	}
	switch m := r.Message.(type) {
	case *v1.FeedAck:
		d.p.acked(from, ackOf(m))
	case *v1.FeedPull:
		if len(m.GetCursors()) > maxFeeds || len(m.GetContracts()) > maxFeeds {
			r.Fail(fault.New(op, fault.TooLarge, "pull names %d feeds, limit %d", max(len(m.GetCursors()), len(m.GetContracts())), maxFeeds))
			return
		}
		select {
		case d.slots <- struct{}{}:
			d.tasks.Start(func() {
				defer func() { <-d.slots }()
				d.answer(r, from, m)
			})
		default:
			r.Fail(fault.New(op, fault.Unavailable, "publisher is at its limit of %d concurrent pulls", maxPullsAnswered))
		}
	default:
		r.Refuse(op)
	}
}

func (d *publisherActor) answer(r *ask.Request, from model.NodeName, m *v1.FeedPull) {
	reply, err := d.p.answerPull(r.Context(d.ctx), from, m)
	if err != nil {
		d.p.log.Error("journal unreadable", zap.Error(err))
		r.Fail(err)
		return
	}
	r.Answer(reply)
}
