package trust

import (
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// notifyTimeout is how long a node may take to acknowledge its own removal. Once it knows, it sends
	// its viewers away.
	notifyTimeout = 300 * time.Millisecond
	// confirmTimeout is how long a command waits for nodes that do not confirm.
	confirmTimeout = 5 * time.Second
	// maxClockSkew is how far the clocks of two origins may differ. A node could lock its name by reporting
	// a later date.
	maxClockSkew = 10 * time.Minute
	// away is the reason of nodes that left or died.
	away = "away"
)

// Unconfirmed is a node that has not confirmed the record, and the reason.
type Unconfirmed struct {
	Node   model.NodeName `json:"node"`
	Reason string         `json:"reason"`
}

// Outcome lists the nodes that have confirmed a change. The change is sent to the others repeatedly,
// and when they return.
type Outcome struct {
	Confirmed []model.NodeName `json:"confirmed"`
	Pending   []Unconfirmed    `json:"pending"`
}

// Remove shuts a node out of the cluster and returns its Removal. It fails with Conflict for this node
// itself and, unless force is set, with NotFound for a name that this origin has not seen. Calling it
// again returns which nodes have confirmed by now. Roles are those of a node that gossip does not know; nil if unknown.
func (s *Sync) Remove(ctx context.Context, name model.NodeName, roles []model.Role, force bool) (Removal, Outcome, error) {
	const op = "actors/admin/trust.Remove"
	s.changing.Lock()
	defer s.changing.Unlock()
	if err := s.removable(op, name, force); err != nil {
		return Removal{}, Outcome{}, err
	}
	n, here := s.members.View().Node(name)
	removal, before := s.store.Record().Removed[name]
	if here || force || !before || slices.Contains(s.members.Away(), name) { // or a new node with the same name
		now := time.Now().UnixMilli()
		if !here {
			n = s.absent(name)
		}
		if len(n.Roles) == 0 {
			n.Roles = roles
		}
		at := max(now, removal.At)
		// The clock of the origin that admitted the node may be ahead of this one.
		if admitted := n.CertifiedAt * 1000; admitted > at && admitted <= now+maxClockSkew.Milliseconds() {
			at = admitted
		}
		removal.At = at
		if len(n.Roles) > 0 { // otherwise a former removal knows better
			removal.Origin, removal.NameServer = n.Has(model.OriginRole), n.Has(model.DNSRole)
		}
		removal.Worker = model.OnlyTranscodes(n.Roles)
		next := Record{Removed: map[model.NodeName]Removal{name: removal}}
		if here {
			s.notifyRemoved(ctx, n, next)
		}
		if err := s.learn(next, ""); err != nil {
			return Removal{}, Outcome{}, fault.Wrap(op, err)
		}
		s.log.Info("node removed", zap.String("peer", string(name)))
	}
	if err := s.awaitDeparture(ctx, name); err != nil {
		return Removal{}, Outcome{}, fault.Wrap(op, err)
	}
	return removal, s.confirm(ctx), nil
}

// absent returns a node that left or died, the zero value if this origin has not seen it.
func (s *Sync) absent(name model.NodeName) model.Node {
	for _, g := range s.members.Absent() {
		if g.Name == name {
			return g.Node
		}
	}
	return model.Node{}
}

func (s *Sync) removable(op string, name model.NodeName, force bool) error {
	self := s.members.Self().Name
	_, here := s.members.View().Node(name)
	_, before := s.store.Record().Removed[name]
	switch {
	case name == self && len(s.others(model.OriginRole)) == 0:
		return fault.New(op, fault.Conflict, "node %q is the last origin: without it the cluster has no videos and no keys", name)
	case name == self:
		return fault.New(op, fault.Conflict, "node %q cannot remove itself: send the request to another origin", name)
	case !here && !before && !force && !slices.Contains(s.members.Away(), name):
		return fault.New(op, fault.NotFound, "no node %q in the cluster; pass --force to reject its certificates anyway", name)
	}
	return nil
}

// notifyRemoved tells a node that it is about to be removed. A compromised node learns nothing that it
// would not notice anyway.
func (s *Sync) notifyRemoved(ctx context.Context, n model.Node, next Record) {
	ctx, cancel := context.WithTimeout(ctx, notifyTimeout)
	defer cancel()
	if _, err := s.exchange(ctx, n, &next); err != nil {
		s.log.Debug("removed node not notified", zap.String("peer", string(n.Name)), zap.Error(err))
	}
}

// awaitDeparture waits until a removed node is no longer in this node's view.
func (s *Sync) awaitDeparture(ctx context.Context, name model.NodeName) error {
	for {
		changed := s.members.Changed()
		n, here := s.members.View().Node(name)
		if !here || !s.store.Excludes(n) {
			return nil
		}
		select {
		case <-ctx.Done():
			return fault.As("actors/admin/trust.awaitDeparture", fault.Unavailable, ctx.Err())
		case <-changed:
		}
	}
}

// confirm sends the record to all nodes until all have confirmed it, or confirmTimeout is over.
func (s *Sync) confirm(ctx context.Context) Outcome {
	ctx, cancel := context.WithTimeout(ctx, confirmTimeout)
	defer cancel()
	for !s.sendToAll(ctx) {
		select {
		case <-ctx.Done():
			return s.outcome()
		case <-time.After(retryPause):
		}
	}
	return s.outcome()
}

func (s *Sync) outcome() Outcome {
	out := Outcome{Confirmed: []model.NodeName{}, Pending: []Unconfirmed{}}
	record := s.store.Record()
	for _, n := range s.members.View().Nodes {
		var err error
		if n.Name != s.members.Self().Name {
			err = s.confirmed(n, record)
		}
		if err == nil {
			out.Confirmed = append(out.Confirmed, n.Name)
		} else {
			out.Pending = append(out.Pending, Unconfirmed{n.Name, fault.Detail(err)})
		}
	}
	for _, name := range s.members.Away() {
		if p, wasAsked := s.lastOf(name); !wasAsked || p.err != nil || !p.record.sameTrust(record) {
			out.Pending = append(out.Pending, Unconfirmed{name, away})
		}
	}
	return out
}
