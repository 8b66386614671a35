// Package membership tracks which nodes are in the cluster: an encrypted SWIM member list
// (hashicorp/memberlist) behind an immutable View.
//
// It guarantees that a View never changes, that a process never uses an epoch twice, and that the
// halves of a partitioned cluster find each other again. It does not guarantee agreement: during a
// partition both halves have a view, so whatever must have exactly one owner is fenced in storage.
// Use gossip for membership and hints, never where correctness depends on it. No other package
// imports memberlist.
package membership

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// viewDelay collects events that come together, such as the results of one join, into one view.
	viewDelay = 15 * time.Millisecond
	// leaveTimeout bounds how long Leave waits until another node knows.
	leaveTimeout = time.Second
	// updateTimeout bounds how long Announce waits until the update is sent.
	updateTimeout = time.Second
)

// Members is this node's part of the member list. All methods are safe for concurrent use. Only
// Run, Announce and Leave block.
type Members struct {
	cfg     Config
	log     *zap.Logger
	metrics *Metrics
	list    *memberlist.Memberlist
	state   *state
	keys    *keyring
	notes   *notes

	view atomic.Pointer[View]
	meta atomic.Pointer[[]byte] // what other nodes are told about this one

	announcing sync.Mutex // guards announced
	announced  model.Node // this node as others see it

	mu      sync.Mutex    // guards changed
	changed chan struct{} // closed at the next view

	left  atomic.Bool
	known func() []string // may be nil
}

// New checks cfg and binds the gossip port (UDP and TCP). The node joins nothing, and View stays empty,
// until Run. Run also releases the port.
func New(cfg Config, log *zap.Logger, m *Metrics) (*Members, error) {
	if err := cfg.check(); err != nil {
		return nil, err
	}
	if cfg.Self.Incarnation == 0 {
		cfg.Self.Incarnation = uint64(time.Now().UnixMilli())
	}
	meta, err := encodeMeta(cfg.Self)
	if err != nil {
		return nil, err
	}
	if cfg.Trust == nil {
		cfg.Trust = trustAll{}
	}
	ms := &Members{
		cfg: cfg, log: log.Named("membership"), metrics: m,
		state: newState(cfg.Trust.Excludes), changed: make(chan struct{}), announced: cfg.Self,
	}
	ms.view.Store(&View{})
	if ms.keys, err = newKeyring(cfg.Keyring, cfg.KeepKeyring); err != nil {
		return nil, err
	}
	conf, err := cfg.memberlist(ms.keys)
	if err != nil {
		return nil, err
	}
	ms.meta.Store(&meta)
	ms.notes = newNotes(func() int { return len(ms.View().Nodes) })
	d := delegate{meta: &ms.meta, incarnation: cfg.Self.Incarnation, state: ms.state, notes: ms.notes, log: ms.log}
	conf.Delegate, conf.Events, conf.Conflict, conf.Ping = d, d, d, d
	conf.Logger = stdLogger(ms.log)
	if ms.list, err = memberlist.Create(conf); err != nil {
		return nil, fault.As("cluster/membership.New", fault.Unavailable, err)
	}
	return ms, nil
}

// Self returns this node as others see it, except for what Announce reports.
func (m *Members) Self() model.Node { return m.cfg.Self }

// Announce tells other nodes whether this one is draining, and how busy it is in percent. It returns once
// the update is sent.
func (m *Members) Announce(draining bool, busy int) error {
	return m.announce("cluster/membership.Announce", func(self *model.Node) { self.Draining, self.Busy = draining, min(max(busy, 0), maxBusy) })
}

// SetWeight tells other nodes which share of the nearby viewers this edge takes, in percent.
func (m *Members) SetWeight(percent int) error {
	return m.announce("cluster/membership.SetWeight", func(self *model.Node) { self.Weight = min(max(percent, 0), fullWeight) })
}

// SetTrial tells other nodes how far this node's release has proved itself. A trial is a cause of draining, so the same
// update carries what draining returns at that moment.
func (m *Members) SetTrial(stage model.TrialStage, draining func() bool) error {
	return m.announce("cluster/membership.SetTrial", func(self *model.Node) { self.Trial, self.Draining = stage, draining() })
}

// SetDatabase tells other nodes which database this standby origin has.
func (m *Members) SetDatabase(d model.Database) error {
	return m.announce("cluster/membership.SetDatabase", func(self *model.Node) { self.Database = d })
}

// SetAddress tells other nodes where viewers reach this edge, and whether it lacks the certificate for its site.
func (m *Members) SetAddress(publicURL string, uncertified bool) error {
	return m.announce("cluster/membership.SetAddress", func(self *model.Node) { self.PublicURL, self.Uncertified = publicURL, uncertified })
}

func (m *Members) announce(op string, change func(*model.Node)) error {
	m.announcing.Lock()
	defer m.announcing.Unlock()
	next := m.announced
	change(&next)
	meta, err := encodeMeta(next)
	if err != nil {
		return fault.Wrap(op, err)
	}
	m.announced = next
	m.meta.Store(&meta)
	return fault.As(op, fault.Unavailable, m.list.UpdateNode(updateTimeout))
}

// Addr returns the gossip address, which others can use as a seed.
func (m *Members) Addr() string { return m.list.LocalNode().Address() }

// AddrOf returns the gossip address of a node that is alive; empty for any other.
func (m *Members) AddrOf(name model.NodeName) string { return m.state.addrOf(name) }

// AlsoCall names gossip addresses of nodes that should be in the cluster, but may not know this one's. Call it before Run.
func (m *Members) AlsoCall(known func() []string) { m.known = known }

// View returns the newest view. It is never nil, and empty until the node has met another one or was
// told to bootstrap.
func (m *Members) View() *View { return m.view.Load() }

// Changed returns a channel that is closed at the next view. Call it before View, or you may miss a
// change in between.
func (m *Members) Changed() <-chan struct{} {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.changed
}

// Gone lists, by name, the nodes that this process has seen and that left or died. Removed nodes are
// not among them.
func (m *Members) Gone() []Gone { return m.state.goneNodes() }

// Away returns the names of Gone.
func (m *Members) Away() []model.NodeName {
	var out []model.NodeName
	for _, g := range m.state.goneNodes() {
		out = append(out, g.Name)
	}
	return out
}

// Run joins the cluster, updates the view and heals partitions until ctx ends. Then it leaves and
// closes the port.
func (m *Members) Run(ctx context.Context) error {
	var wg sync.WaitGroup
	wg.Go(func() { m.rejoin(ctx) })
	removed := m.cfg.Trust.Changed()
	m.publish()
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-removed:
			removed = m.cfg.Trust.Changed()
			m.publish()
		case <-m.state.dirty:
			select {
			case <-ctx.Done():
			case <-time.After(viewDelay):
				m.publish()
			}
		}
	}
	m.Leave()
	err := m.list.Shutdown()
	wg.Wait()
	return fault.As("cluster/membership.Run", fault.Internal, err)
}

// Leave tells other nodes that this one leaves. They drop it from their views within 0.1 s; this node's
// own view does not change. Run calls it at its end; a node that drains first calls it earlier. It
// takes up to a second.
func (m *Members) Leave() {
	if m.left.Swap(true) {
		return
	}
	if err := m.list.Leave(leaveTimeout); err != nil {
		m.log.Warn("no node acknowledged this node's departure", zap.Error(err))
	}
}

// publish installs a new view if the nodes changed.
func (m *Members) publish() {
	if m.left.Load() {
		return // memberlist no longer lists this node, but it still answers requests
	}
	m.cfg.Trust.Refuse(m.Outdated())
	nodes := m.state.alive()
	m.fence(nodes)

	// A node that is alone before its first contact has not joined yet. With such a view it would
	// believe that it owns every key.
	old := m.view.Load()
	if old.Epoch == 0 && len(nodes) < 2 && !m.cfg.Bootstrap {
		return
	}
	if sameNodes(old.Nodes, nodes) {
		return
	}
	next := &View{Epoch: old.Epoch + 1, Since: time.Now(), Nodes: nodes}
	m.view.Store(next)
	m.metrics.seen(next)
	m.log.Info("view changed", zap.Uint64("epoch", next.Epoch), zap.Strings("nodes", next.names()))
	m.mu.Lock()
	close(m.changed)
	m.changed = make(chan struct{})
	m.mu.Unlock()
}

// fence takes the role origin from the leaders of replaced databases. They stay in the view, so that they can be told.
func (m *Members) fence(nodes []model.Node) {
	for i, n := range nodes {
		if n.Has(model.OriginRole) && m.cfg.Trust.Replaced(n.Database) {
			nodes[i].Roles = slices.DeleteFunc(slices.Clone(n.Roles), func(r model.Role) bool { return r == model.OriginRole })
			nodes[i].Fenced = true
		}
	}
}
