package conf

import (
	"net/netip"

	"github.com/streamgate/streamgate/internal/fault"
)

// WebhookPrefixes returns the private networks to which webhooks may send events.
func (o Origin) WebhookPrefixes() ([]netip.Prefix, error) {
	return parseNetworks("origin.webhook_networks", o.WebhookNetworks)
}

// FetchPrefixes returns the private networks from which the origin may fetch files.
func (o Origin) FetchPrefixes() ([]netip.Prefix, error) {
	return parseNetworks("origin.fetch_networks", o.FetchNetworks)
}

func parseNetworks(setting string, texts []string) (out []netip.Prefix, err error) {
	for _, text := range texts {
		p, err := netip.ParsePrefix(text)
		if err != nil || p != p.Masked() {
			return nil, fault.At("internal/conf.parseNetworks", fault.Invalid, setting, "%.60q: want a network such as 10.0.0.0/8 or fd00::/8", text)
		}
		out = append(out, p)
	}
	return out, nil
}
