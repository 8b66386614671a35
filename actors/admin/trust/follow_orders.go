package trust

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// maxWitnesses is how many nodes a starting node asks for its orders if no origin answers.
const maxWitnesses = 3

// Follower applies the orders of this node. Sync calls one method at a time.
type Follower interface {
	Drain(on bool)
	// KeepWeight stores and applies a weight. Known says that it was stored before, so it only matters to a node that
	// has lost its database.
	KeepWeight(percent int, known bool) error
	// AssumeWeight applies a weight that no origin has confirmed, without storing it. A negative one withdraws it.
	AssumeWeight(percent int)
}

// following is the state of this node's own orders.
type following struct {
	mu       sync.Mutex // guards the rest, and calls of follower
	follower Follower
	// hearsay has this node's orders according to nodes other than origins. It is never stored, and counts until an
	// origin sends its record.
	hearsay   Record
	confirmed bool // an origin has sent its record
	// What the follower was told last.
	drain               Order
	weightAt, assumedAt int64
}

// Follow applies the orders that this node has on disk, and later all new ones. Call it before Run.
func (s *Sync) Follow(f Follower) error {
	s.own.mu.Lock()
	s.own.follower = f
	s.own.mu.Unlock()
	return s.follow()
}

// Asked reports whether this node has asked the cluster for the orders that it may have missed while it was down.
func (s *Sync) Asked() bool { return s.asked.Load() }

// Stopping ends a drain that was given to this process, so that the node serves again after an orderly restart. A drain
// that has outlasted a crash, or was given while the node was away, stays.
func (s *Sync) Stopping(ctx context.Context) error {
	self := s.members.Self()
	o := s.store.Record().Drains[self.Name]
	if !o.Active() || o.Incarnation != self.Incarnation {
		return nil
	}
	err := s.store.learn(Record{Drains: Orders{self.Name: o.finished()}})

	ctx, cancel := context.WithTimeout(ctx, notifyTimeout)
	defer cancel()
	ended := &v1.TrustRequest{EndedDrain: Orders{self.Name: o.finished()}.toWire()[0]}
	var wg sync.WaitGroup
	for _, n := range s.others(model.OriginRole) {
		wg.Go(func() { _, _ = s.asker.Ask(ctx, n, kit.Operate, ended) }) // an origin that misses it learns it when this node returns
	}
	wg.Wait()
	return fault.Wrap("actors/admin/trust.Stopping", err)
}

// follow applies those of this node's orders that have changed.
func (s *Sync) follow() error {
	own, name := &s.own, s.members.Self().Name
	own.mu.Lock()
	defer own.mu.Unlock()
	if own.follower == nil {
		return nil
	}
	record := s.store.Record()
	if o := record.Drains[name].merge(own.hearsay.Drains[name]); o != own.drain {
		own.drain = o
		own.follower.Drain(o.Active())
	}
	stored, assumed := record.Weights[name], own.hearsay.Weights[name]
	if !assumed.Active() || assumed.At <= stored.At {
		assumed = Order{Percent: -1}
	}
	var err error
	if stored.At != 0 && stored.At != own.weightAt {
		if err = own.follower.KeepWeight(stored.Percent, stored.Done); err == nil {
			own.weightAt = stored.At
			err = s.store.learn(Record{Weights: Orders{name: stored.finished()}})
		}
	}
	if assumed.At != own.assumedAt {
		own.assumedAt = assumed.At
		own.follower.AssumeWeight(assumed.Percent)
	}
	return fault.Wrap("actors/admin/trust.follow", err)
}

// dropHearsay is called when an origin has sent its record.
func (s *Sync) dropHearsay() {
	s.own.mu.Lock()
	defer s.own.mu.Unlock()
	s.own.hearsay, s.own.confirmed = Record{}, true
}

// askWitnesses asks some nodes other than origins for this node's orders.
func (s *Sync) askWitnesses(ctx context.Context) {
	name := s.members.Self().Name
	others := slices.DeleteFunc(s.others(""), func(n model.Node) bool { return n.Has(model.OriginRole) })
	rand.Shuffle(len(others), func(i, j int) { others[i], others[j] = others[j], others[i] })
	var wg sync.WaitGroup
	for _, n := range others[:min(len(others), maxWitnesses)] {
		wg.Go(func() {
			r, err := s.exchange(ctx, n, nil)
			if err != nil || r == nil {
				return
			}
			s.own.mu.Lock()
			defer s.own.mu.Unlock()
			if !s.own.confirmed {
				s.own.hearsay = s.own.hearsay.Merge(Record{Drains: Orders{name: r.Drains[name]}, Weights: Orders{name: r.Weights[name]}})
			}
		})
	}
	wg.Wait()
	if err := s.follow(); err != nil {
		s.log.Warn("orders not applied", zap.Error(err))
	}
}
