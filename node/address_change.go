package node

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const addressPoll = 5 * time.Second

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
