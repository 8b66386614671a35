package node

import (
	"fmt"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs/health"
)

// addOrders applies the drain and the weight that the cluster keeps for this node.
func (n *node) addOrders() error {
	if n.Members == nil {
		return nil
	}
	n.parts.AddCheck(func() []health.Reason { return drainReasons(n.Drain, n.Conf.Node.Name) })
	if n.Conf.Has(model.EdgeRole) {
		n.parts.AddCheck(n.ordersCheck)
	}
	if v := n.parts.Viewers; v != nil && v.Reconnect != nil {
		n.parts.AddService("handover behind a balancer", n.askToReconnect)
	}
	if err := n.TrustSync.Follow(follower{n}); err != nil { // a full disk must not keep the node from starting
		n.Log.Warn("orders not applied", zap.Error(err))
	}
	return nil
}

// follower implements trust.Follower.
type follower struct{ *node }

// Drain starts or ends the operator's drain.
func (f follower) Drain(on bool) {
	if on != f.node.Drain.Has(operate.ByOperator) {
		f.Log.Info("drain state changed by an operator", zap.Bool("drain", on))
		f.node.Drain.Set(on)
	}
}

// ordersCheck keeps viewers from an edge that may have missed a drain, and tells a load balancer of the weight 0.
func (n *node) ordersCheck() []health.Reason {
	if !n.TrustSync.Asked() && n.Members.View().Epoch > 0 {
		return []health.Reason{{Code: "cluster", Says: "this edge is asking the cluster whether it was drained while it was down", Fix: "Wait a moment"}}
	}
	if h := n.Handover(); !n.Drain.Draining() && h.Spare() && h.Balanced() {
		return []health.Reason{{Code: "draining", Says: "this edge has the weight 0 and shares its address with others, so the load balancer must leave it out",
			Fix: fmt.Sprintf("To give it viewers, run 'streamgate cluster weight %s 100'", n.Conf.Node.Name)}}
	}
	return nil
}

// drainReasons reports a drain. A trial and a removal have reasons of their own.
func drainReasons(drain *operate.Switch, name model.NodeName) []health.Reason {
	switch {
	case !drain.Draining() || drain.Has(operate.Removed):
		return nil
	case drain.Has(operate.Stopping):
		return []health.Reason{{Code: "draining", Says: "this node is draining before it stops", Fix: "A second signal stops it at once"}}
	case drain.Has(operate.ByOperator):
		return []health.Reason{{Code: "draining", Says: "this node is draining", Fix: fmt.Sprintf("To stop draining, run 'streamgate cluster undrain %s'", name)}}
	}
	return nil
}
