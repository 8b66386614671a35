package node

import (
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/obs/health"
)

const (
	addressPoll = 5 * time.Second
	// askWhileCutOff is how often a node that hears nothing from the others asks an origin where it is seen.
	askWhileCutOff = 20 * time.Second
)

// endWhenAddressChanges ends a node whose roles cannot reach each other, because DHCP has assigned another address after
// its start. Its supervisor starts it again, and conf.Load then follows the address.
func (n *node) endWhenAddressChanges(ctx context.Context) error {
	poll := time.NewTicker(addressPoll)
	defer poll.Stop()

	for {
		select {
		case <-ctx.Done():
			return nil
		case <-poll.C:
		}

		if address, changed := n.Conf.Cluster.NewAddress(); changed {
			return fault.New("node.Run", fault.Unavailable, "this machine's address is now %s: the node uses it from its next start", address)
		}
	}
}

// followNewAddress lets a starting node advertise the address that its machine has now.
func (b *Base) followNewAddress(*Parts) error {
	b.configuredHost = b.Conf.Cluster.AdvertiseHost
	if m, hasMoved := admission.FindMove(&b.Conf); hasMoved && m.IsLocal {
		b.Log.Warn("the machine's address has changed", zap.Stringer("from", m.From), zap.Stringer("to", m.To))
		b.Conf.ReplaceAddress(m.From.String(), m.To.String())
	}
	return nil
}

// watchAdvertisedAddress finds out whether a new address is why other nodes do not reach this one.
func (n *node) watchAdvertisedAddress(ctx context.Context) error {
	var askedAt time.Time
	for poll := time.Tick(addressPoll); ; {
		select {
		case <-ctx.Done():
			return nil
		case <-poll:
		}

		m, hasMoved := n.Admission.Moved()
		inUse := n.Conf.Cluster.AdvertiseHost
		mustFollow := hasMoved && m.IsLocal && m.To.String() != inUse
		hasMovedBack := !hasMoved && inUse != n.configuredHost
		if mustFollow || hasMovedBack {
			n.Restart()
		}

		hasLostAddress := hasMoved && !m.To.IsValid()
		if (hasLostAddress || n.isCutOff()) && time.Since(askedAt) >= askWhileCutOff {
			askedAt = time.Now()
			n.Admission.Ask()
		}
	}
}

func (n *node) isCutOff() bool {
	signs := []string{chainStale, noWatcher, "no-origin", "behind-origin"}
	return slices.ContainsFunc(n.Health.Reasons(), func(r health.Reason) bool { return slices.Contains(signs, r.Code) })
}

// addressCheck names what a new address has broken.
func (b *Base) addressCheck() []health.Reason {
	const code = "address-changed"
	m, hasMoved := b.Admission.Moved()
	if !hasMoved {
		return nil
	}

	if !m.IsLocal {
		return []health.Reason{{Code: code, Warning: true, Says: m.String() + ", so other nodes may not reach it", Fix: m.Remedy()}}
	}

	if host, _, _ := admission.PublicHost(PublicURL(&b.Conf)); host != m.From.String() {
		return nil
	}
	fix := "Remove the node, and let it join again"
	if b.Conf.ServesCreators() {
		fix = "Replace the address everywhere in the configuration, and restart the node"
	}
	return []health.Reason{{Code: code, Warning: true, Fix: fix + " (docs/runbooks/new-address.md)",
		Says: "this machine's address is now " + m.To.String() + ", but its public URL still has " + m.From.String()}}
}
