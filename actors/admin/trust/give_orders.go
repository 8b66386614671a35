package trust

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Drain starts or ends the drain of a node, on an origin. A node that answers has applied the order when Drain returns;
// any other gets it later. The caller checks that the name belongs to a node.
func (s *Sync) Drain(ctx context.Context, name model.NodeName, on bool) error {
	const op = "actors/admin/trust.Drain"
	n, _ := s.members.View().Node(name)
	err := s.give(ctx, name, func(r Record) Record {
		return Record{Drains: Orders{name: {At: r.nextAt(name), Incarnation: n.Incarnation, Done: !on}}}
	})
	return fault.Wrap(op, err)
}

// SetWeight sets the weight of an edge in percent, as Drain does for drains.
func (s *Sync) SetWeight(ctx context.Context, name model.NodeName, percent int) error {
	const op = "actors/admin/trust.SetWeight"
	err := s.give(ctx, name, func(r Record) Record { return Record{Weights: Orders{name: {At: r.nextAt(name), Percent: percent}}} })
	return fault.Wrap(op, err)
}

// nextAt dates a new order for a node. It is later than what it replaces, even if that came from an origin whose clock
// is ahead.
func (r Record) nextAt(name model.NodeName) int64 {
	return max(time.Now().UnixMilli(), r.Drains[name].At+1, r.Weights[name].At+1, r.Removed[name].At+1)
}

// give stores an order and sends it to its node. If the node does not confirm it, the other nodes get it before give
// returns, so that it outlives this origin.
func (s *Sync) give(ctx context.Context, name model.NodeName, order func(Record) Record) error {
	s.ordering.Lock()
	err := s.learn(order(s.store.Record()), "")
	s.ordering.Unlock()
	if err != nil || name == s.members.Self().Name {
		return err
	}
	if n, here := s.members.View().Node(name); !here || s.send(ctx, n, s.store.Record()) != nil {
		s.sendToAll(ctx)
	}
	return nil
}
