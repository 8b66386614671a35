package trust

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// askTimeout bounds a request to one node, which writes a small file.
	askTimeout = time.Second
	// retryPause is the pause before nodes that did not answer are asked again.
	retryPause = 500 * time.Millisecond
	// checkEvery is how often an origin looks for nodes with an old record when nothing changes.
	checkEvery = 30 * time.Second
	// maxRemembered bounds the departed nodes whose last confirmed record is remembered.
	maxRemembered = 1024
)

// Members is this node's membership; a *membership.Members is one.
type Members interface {
	ask.Members
	Away() []model.NodeName
	Absent() []membership.Gone
}

// Sync keeps the copies of all nodes the same. Origins send their record to all nodes, and every node
// asks the origins when it starts. Safe for concurrent use.
type Sync struct {
	// IsGenuine checks the proof of a promotion. The leader of a shared database sets it before the node starts.
	IsGenuine func(model.DatabaseID, model.ReplicaPromotion) bool

	store   *Store
	asker   *ask.Asker
	members Members
	log     *zap.Logger

	changing sync.Mutex // held while an operator changes the record
	ordering sync.Mutex // held while an order is dated and stored

	own   following
	asked atomic.Bool

	mu    sync.Mutex // guards peers
	peers map[model.NodeName]peer
}

// peer is what is known of another node's copy.
type peer struct {
	incarnation uint64
	record      Record
	err         error // why it has not confirmed the record, nil if it has
}

// NewSync makes a Sync, which works while Run is running.
func NewSync(b *Store, a *ask.Asker, m Members, log *zap.Logger) *Sync {
	return &Sync{store: b, asker: a, members: m, log: log.Named("trust"), peers: map[model.NodeName]peer{}}
}

// Answer answers another node's request, if it is about trust. The actor of actors/admin/operate
// receives these requests.
func (s *Sync) Answer(r *ask.Request) bool {
	const op = "actors/admin/trust.Answer"
	m, ok := r.Message.(*v1.TrustRequest)
	if !ok {
		return false
	}
	if m.Record != nil {
		if !r.From.Has(model.OriginRole) {
			r.Forbid(op)
			return true
		}
		told, err := fromWire(m.Record)
		if err == nil {
			s.dropHearsay()
			err = s.learn(told, r.From.Name)
		}
		if err != nil {
			s.log.Warn("invalid trust record rejected", zap.String("peer", string(r.From.Name)), zap.Error(err))
			r.Fail(fault.Wrap(op, err))
			return true
		}
	}

	if p := m.GetPromotion(); p != nil {
		if err := s.takePromotion(p, r.From.Name); err != nil {
			s.log.Warn("promotion not accepted", zap.String("peer", string(r.From.Name)), zap.Error(err))
			r.Fail(fault.Wrap(op, err))
			return true
		}
	}

	if o := m.GetEndedDrain(); o != nil && s.store.Known() {
		own := Record{Drains: ordersFromWire([]*v1.Order{o})}
		if err := s.learn(s.store.Record().finishedBy(r.From.Name, own), r.From.Name); err != nil {
			s.log.Warn("end of a drain not saved", zap.String("peer", string(r.From.Name)), zap.Error(err))
		}
	}
	out := &v1.TrustReply{FollowsOrders: true}
	if s.store.Known() {
		out.Record = toWire(s.store.Record())
	}
	r.Answer(out)
	return true
}

func (s *Sync) learn(r Record, from model.NodeName) error {
	was := s.store.Record()
	err := s.store.learn(r)
	if now := s.store.Record(); !now.sameTrust(was) {
		s.log.Info("trust record changed", zap.String("peer", string(from)), zap.Int("removed", len(now.Removed)))
	}
	if failed := s.follow(); failed != nil { // retried with the next record
		s.log.Warn("orders not applied", zap.Error(failed))
	}
	return err
}

// Run keeps this node's copy up to date and, on an origin, those of all other nodes, until ctx ends.
func (s *Sync) Run(ctx context.Context) error {
	origin := s.members.Self().Has(model.OriginRole)
	received := false // the record of another origin
	for {
		view, changed := s.members.Changed(), s.store.anyChange()
		joined, current := s.members.View().Epoch > 0, true
		if !received {
			received, current = s.askOrigins(ctx)
		}
		if joined && !s.asked.Load() {
			if !received {
				s.askWitnesses(ctx)
			}
			s.asked.Store(true)
		}
		if origin && s.store.Known() {
			current = s.sendToAll(ctx)
		}
		fencedKnow := s.tellFenced(ctx)

		delay := checkEvery
		if !current || !fencedKnow {
			delay = retryPause
		}
		pause := time.NewTimer(delay)
		select {
		case <-ctx.Done():
		case <-view:
		case <-changed:
		case <-pause.C:
		}
		pause.Stop()
		if ctx.Err() != nil {
			return nil
		}
	}
}

// askOrigins asks the other origins for their record. It returns whether one sent it, and whether
// there is nothing more to ask until the view changes.
func (s *Sync) askOrigins(ctx context.Context) (received, settled bool) {
	origins := s.others(model.OriginRole)
	for _, n := range origins {
		r, err := s.exchange(ctx, n, nil)
		switch {
		case err != nil:
			s.log.Debug("origin did not send its trust record", zap.String("peer", string(n.Name)), zap.Error(err))
		case r != nil:
			s.dropHearsay()
			if err := s.learn(*r, n.Name); err != nil {
				s.log.Warn("trust record not accepted", zap.String("peer", string(n.Name)), zap.Error(err))
				continue
			}
			received = true
		}
	}
	return received, received || len(origins) == 0
}

// others lists the other nodes in the view with a role, or all of them for an empty role.
func (s *Sync) others(r model.Role) []model.Node {
	var out []model.Node
	for _, n := range s.members.View().Nodes {
		if n.Name != s.members.Self().Name && (r == "" || n.Has(r)) {
			out = append(out, n)
		}
	}
	return out
}

// sendToAll sends the record to the nodes that have not confirmed it. It returns whether all have.
func (s *Sync) sendToAll(ctx context.Context) bool {
	record := s.store.Record()
	var wg sync.WaitGroup
	all := s.others("")
	s.pruneDeparted(all)
	for _, n := range all {
		if s.confirmed(n, record) == nil {
			continue
		}
		wg.Go(func() { _ = s.send(ctx, n, record) }) // confirmed has the error
	}
	wg.Wait()
	for _, n := range all {
		if s.confirmed(n, record) != nil {
			return false
		}
	}
	return true
}

// send sends the record to a node and notes the result. If the node is an origin, its own record is
// merged here; from any other, only which of its orders it has finished.
func (s *Sync) send(ctx context.Context, n model.Node, record Record) error {
	got, err := s.exchange(ctx, n, &record)
	if err == nil && got != nil {
		news := *got
		if !n.Has(model.OriginRole) {
			news = s.store.Record().finishedBy(n.Name, news)
		}
		err = s.learn(news, n.Name)
	}
	if err != nil {
		s.log.Debug("trust record not confirmed", zap.String("peer", string(n.Name)), zap.Error(err))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.peers[n.Name] = peer{n.Incarnation, record, err}
	return err
}

// exchange sends a node the record, or only asks if record is nil. It returns the node's record, nil if it has none.
func (s *Sync) exchange(ctx context.Context, n model.Node, record *Record) (*Record, error) {
	const op = "actors/admin/trust.exchange"
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	q := &v1.TrustRequest{}
	if record != nil {
		q.Record = toWire(*record)
	}
	got, err := s.asker.Ask(ctx, n, kit.Operate, q)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	m, ok := got.(*v1.TrustReply)
	if !ok {
		return nil, fault.New(op, fault.Invalid, "node %q answered with %T, want a TrustReply", n.Name, got)
	}
	if m.Record == nil {
		return nil, nil
	}
	r, err := fromWire(m.Record)
	return &r, fault.Wrap(op, err)
}

// confirmed returns nil if this incarnation of a node has confirmed the record, otherwise why it has
// not.
func (s *Sync) confirmed(n model.Node, record Record) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	p, ok := s.peers[n.Name]
	switch {
	case !ok || p.incarnation != n.Incarnation || !p.record.Equal(record) && p.err == nil:
		return fault.New("actors/admin/trust.confirmed", fault.Unavailable, "has not answered yet")
	default:
		return p.err
	}
}

// lastOf returns what is known of a node's copy, and false if it was never sent the record.
func (s *Sync) lastOf(name model.NodeName) (peer, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	p, ok := s.peers[name]
	return p, ok
}

// pruneDeparted forgets nodes that left, if there are too many.
func (s *Sync) pruneDeparted(here []model.Node) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.peers) <= len(here)+maxRemembered {
		return
	}
	stay := make(map[model.NodeName]peer, len(here))
	for _, n := range here {
		if p, ok := s.peers[n.Name]; ok {
			stay[n.Name] = p
		}
	}
	s.peers = stay
}
