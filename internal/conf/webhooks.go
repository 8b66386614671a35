package conf

import (
	"net/netip"

	"github.com/streamgate/streamgate/internal/fault"
)

// Networks returns the private networks to which webhooks may send events.
func (o Origin) Networks() (out []netip.Prefix, err error) {
	for _, text := range o.WebhookNetworks {
		p, err := netip.ParsePrefix(text)
		if err != nil || p != p.Masked() {
			return nil, fault.At("internal/conf.Networks", fault.Invalid, "origin.webhook_networks", "%.60q: want a network such as 10.0.0.0/8 or fd00::/8", text)
		}
		out = append(out, p)
	}
	return out, nil
}
