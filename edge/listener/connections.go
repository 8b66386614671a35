package listener

import (
	"errors"
	"net/netip"

	"github.com/streamgate/streamgate/internal/net/fairshare"
)

// maxConnections limits open connections over TCP, and separately over QUIC. A node with some
// gigabytes of memory can hold them: an idle one costs 17 to 80 KiB (docs/security.md). On an
// otherwise idle edge, one client may have 6,553.
const maxConnections = 32_768

// connections counts open connections for the limit and the metrics.
type connections struct {
	*fairshare.Slots
	transport string // metric label
	metrics   *Metrics
}

func newConnections(transport string, total, perClient int, m *Metrics) *connections {
	return &connections{fairshare.New(total, perClient), transport, m}
}

// Enter implements fairshare.Limiter.
func (c *connections) Enter(client netip.Prefix) error {
	err := c.Slots.Enter(client)
	switch {
	case err == nil:
		c.metrics.connections.WithLabelValues(c.transport).Inc()
	case errors.Is(err, fairshare.ErrFull):
		c.metrics.refused.WithLabelValues(c.transport, "full").Inc()
	default:
		c.metrics.refused.WithLabelValues(c.transport, "client").Inc()
	}
	return err
}

// Leave implements fairshare.Limiter.
func (c *connections) Leave(client netip.Prefix) {
	c.Slots.Leave(client)
	c.metrics.connections.WithLabelValues(c.transport).Dec()
}
