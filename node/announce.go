package node

import (
	"context"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/internal/obs/health"
)

// holdLoad is how long the cluster is told of the higher load after it has fallen. Without it, the viewers
// that a busy edge sheds would return at once. The edge itself waits, so that all nodes choose alike.
const holdLoad = 30 * time.Second

// announce tells the cluster whether this node drains and how much of its capacity is in use,
// whenever that changes. The other nodes then send viewers elsewhere.
func announce(ctx context.Context, drain *operate.Switch, load Load, tell func(draining bool, percent int) error, log *zap.Logger) error {
	draining, percent := false, 0 // as the cluster knows them
	var wait <-chan time.Time     // set while the load is lower than the cluster knows
	waited := false
	for {
		// Take the channels before reading the state, or a change while tell runs is missed.
		drainChanged, loadChanged := drain.Changed(), load.Changed()
		d, p := drain.Draining(), load.Percent()
		if p >= percent || waited {
			wait = nil
		} else {
			if wait == nil {
				wait = time.After(holdLoad)
			}
			p = percent
		}
		waited = false
		if d != draining || p != percent {
			draining, percent = d, p
			if err := tell(draining, percent); err != nil {
				log.Warn("drain state and load not announced", zap.Error(err)) // gossip repeats it
			}
		}
		select {
		case <-ctx.Done():
			return nil
		case <-drainChanged:
		case <-loadChanged:
		case <-wait:
			waited = true
		}
	}
}

// load returns the load of the node's viewers.
func (n *node) load() Load {
	if n.parts.Viewers == nil {
		return idle{}
	}
	return n.parts.Viewers.Load
}

// idle is the Load of a node that serves no viewers.
type idle struct{}

func (idle) Percent() int             { return 0 }
func (idle) Full() bool               { return false }
func (idle) Changed() <-chan struct{} { return nil }

// loadCheck warns while this edge accepts no new viewers.
func (n *node) loadCheck() []health.Reason {
	if !n.load().Full() {
		return nil
	}
	return []health.Reason{{Code: "busy", Warning: true, Says: "this edge is at capacity, so new viewers go to other edges",
		Fix: "Start another edge, or raise edge.max_egress_bytes if the network allows more"}}
}
