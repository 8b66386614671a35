// Package reach runs health checks against the edges' public ports. Gossip detects a dead process; these
// checks also detect a port that does not answer, a blocked network or an edge that is not ready.
//
// Some nodes run an Observer each. They broadcast their results to all nodes, where cluster/steering
// combines the reports.
//
// An edge is down only if all observers agree. If none reaches any edge, their last reports stand.
//
// Reports are gossiped as notes. They reach all nodes within half a second, without
// connections of their own.
//
// Membership shows that a process lives, not that viewers reach it. A single observer with a broken network would
// remove healthy edges and overload the rest.
//
// These alternatives were rejected. A majority: two observers in one data centre could remove an edge that most viewers
// reach. Actor messages: a connection and a queue per node. Fetching a real segment: it needs a session, and /readyz
// covers that.
//
// The cost: an edge that only some regions cannot reach stays in all answers; browsers then use the second address.
//
// # Timing
//
// Three failed probes mark an edge down. After the first, the other two follow within a second, so an edge that refuses
// connections is detected in about two seconds. A starting edge is probed three times a second for up to ten seconds,
// and is up at its first success.
package reach

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/cluster/steering"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// interval is the time between checks of an edge that works.
	interval = 2 * time.Second
	// again is the time until the next check after one with another result than before, so that a dead
	// edge is noticed within some two seconds. It also applies to an edge that is starting.
	again = 300 * time.Millisecond
)

// Members is this node's view of the cluster, and sends notes to it; *membership.Members is one.
type Members interface {
	Self() model.Node
	View() *membership.View
	Changed() <-chan struct{}
	Share(topic string, body []byte) error
}

// Observer checks all edges but that of its own node.
type Observer struct {
	members Members
	log     *zap.Logger
	check   func(context.Context, model.Node) result

	mu      sync.Mutex // guards the rest
	tracker *tracker
	alone   bool
}

// New makes an Observer.
func New(m Members, log *zap.Logger) *Observer {
	return &Observer{members: m, log: log.Named("reach"), check: check, tracker: newTracker()}
}

// Run checks the edges until ctx ends.
func (o *Observer) Run(ctx context.Context) error {
	var wg sync.WaitGroup
	defer wg.Wait()
	checking := map[model.NodeName]context.CancelFunc{}
	for {
		changed := o.members.Changed()
		view := o.members.View()
		var edges []model.Node
		for _, n := range view.With(model.EdgeRole) {
			if n.Name != o.members.Self().Name && n.PublicURL != "" {
				edges = append(edges, n)
			}
		}
		o.mu.Lock()
		o.tracker.view(edges, time.Now())
		o.report()
		o.mu.Unlock()
		for _, n := range edges[:min(len(edges), maxEdges)] {
			if checking[n.Name] == nil {
				one, stop := context.WithCancel(ctx)
				checking[n.Name] = stop
				wg.Go(func() { o.follow(one, n.Name) })
			}
		}
		for name, stop := range checking {
			if _, here := view.Node(name); !here {
				stop()
				delete(checking, name)
			}
		}
		select {
		case <-ctx.Done():
			for _, stop := range checking {
				stop()
			}
			return nil
		case <-changed:
		}
	}
}

// follow checks one edge until ctx ends.
func (o *Observer) follow(ctx context.Context, name model.NodeName) {
	for {
		wait := interval
		switch n, ok := o.members.View().Node(name); {
		case !ok:
		case n.Draining: // it is not ready, but may be in a moment, when it has passed its trial
			wait = again
		default:
			r := o.check(ctx, n)
			if ctx.Err() != nil {
				return
			}
			if o.note(n, r) {
				wait = again
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait + rand.N(wait/10)): // so that observers do not check at the same moment
		}
	}
}

// note adds a result and reports what changes. It returns whether to check again soon.
func (o *Observer) note(n model.Node, r result) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.tracker.check(n, r, time.Now())
	o.report()
	e := o.tracker.edges[n.Name]
	return e != nil && (e.down != (r.fault != "") || e.starting())
}

// report tells all nodes. Members.Share sends nothing if nothing has changed. The caller holds o.mu.
func (o *Observer) report() {
	observations, alone, ok := o.tracker.observations(time.Now())
	if !ok {
		return
	}
	if alone != o.alone {
		o.alone = alone
		if alone {
			o.log.Warn("no edge answers health checks, keeping the last results")
		} else {
			o.log.Info("edges answer health checks again")
		}
	}
	if err := o.members.Share(steering.Topic, steering.Encode(observations, alone, membership.MaxNoteBytes)); err != nil {
		o.log.Warn("health report not broadcast", zap.Error(err))
	}
}
