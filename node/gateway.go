//go:build !edge

package node

import (
	"net/http"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/ipfsgateway"
)

// Gateway makes the IPFS gateway of a role, which serves blocks to anybody. It returns nil if
// the gateway is disabled. A node that is both an origin and an edge has two gateways.
func (b *Base) Gateway(role model.Role, blocks ipfsgateway.Blocks) (http.Handler, error) {
	g := b.Conf.Gateway
	if !g.Enabled {
		return nil, nil
	}
	return ipfsgateway.New(ipfsgateway.Config{MaxRequests: g.MaxRequests, MaxResponseBytes: g.MaxResponseBytes,
		BytesPerSecond: g.BytesPerSecond, Timeout: g.Timeout, Log: b.Log}, blocks,
		ipfsgateway.NewMetrics(prometheus.WrapRegistererWith(prometheus.Labels{"role": string(role)}, b.Metrics)))
}
