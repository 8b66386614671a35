package trust

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Drain starts or ends the drain of a node, on an origin. A node that answers has applied the order when Drain returns;
// any other gets it later. The caller checks that the name belongs to a node.
func (s *Sync) Drain(ctx context.Context, name model.NodeName, on bool) error {
	const op = "actors/admin/trust.Drain"
	n, here := s.members.View().Node(name)
	err := s.give(ctx, name, func(r Record) Record {
		return Record{Drains: Orders{name: {At: r.nextAt(name), Incarnation: n.Incarnation, Done: !on}}}
	})
	if err == nil && here && !on && s.lastOf(name).needsRequests {
		s.relaying.Lock()
		defer s.relaying.Unlock()
		err = s.request(ctx, n, &v1.DrainRequest{})
	}
	return fault.Wrap(op, err)
}

// SetWeight sets the weight of an edge in percent, as Drain does for drains.
func (s *Sync) SetWeight(ctx context.Context, name model.NodeName, percent int) error {
	const op = "actors/admin/trust.SetWeight"
	err := s.give(ctx, name, func(r Record) Record { return Record{Weights: Orders{name: {At: r.nextAt(name), Percent: percent}}} })
	if _, here := s.members.View().Node(name); err == nil && here && isOlderRelease(s.lastOf(name).err) && s.store.Record().Weights[name].Active() {
		return fault.New(op, fault.Unsupported, "%s runs a release without weights; it gets this one when it is upgraded", name)
	}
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
	err := s.learn(s.store.base().Merge(order(s.store.Record())), "")
	s.ordering.Unlock()
	if err != nil || name == s.members.Self().Name {
		return err
	}
	if n, here := s.members.View().Node(name); !here || s.send(ctx, n, s.store.Record()) != nil {
		s.sendToAll(ctx)
	}
	return nil
}

// relay gives a node of an older release its orders as requests. Such a node stores a weight, and forgets a drain
// when its process ends.
func (s *Sync) relay(ctx context.Context, n model.Node) error {
	if r := s.store.Record(); !r.Drains[n.Name].Active() && !r.Weights[n.Name].Active() {
		return nil
	}
	s.relaying.Lock()
	defer s.relaying.Unlock()
	record := s.store.Record()
	if o := record.Drains[n.Name]; o.Active() {
		if err := s.request(ctx, n, &v1.DrainRequest{Drain: true}); err != nil {
			return err
		}
		// The node cannot report an orderly stop, so any restart ends the drain. That includes its upgrade.
		if o.Incarnation == n.Incarnation {
			if err := s.learn(Record{Drains: Orders{n.Name: o.finished()}}, ""); err != nil {
				return err
			}
		}
	}
	if o := record.Weights[n.Name]; o.Active() {
		if err := s.request(ctx, n, &v1.WeightRequest{Percent: uint32(o.Percent)}); err != nil {
			return err
		}
		return s.learn(Record{Weights: Orders{n.Name: o.finished()}}, "")
	}
	return nil
}

func (s *Sync) request(ctx context.Context, n model.Node, m proto.Message) error {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	_, err := s.asker.Ask(ctx, n, kit.Operate, m)
	return err
}
