package conf

import (
	"fmt"
	"net/netip"
)

// Proxies lists the addresses and networks of trusted proxies.
type Proxies []string

// Networks returns the entries as networks. It skips those that Validate rejects.
func (p Proxies) Networks() (out []netip.Prefix) {
	for _, text := range p {
		if n, err := parseProxy(text); err == nil {
			out = append(out, n)
		}
	}
	return out
}

func parseProxy(text string) (netip.Prefix, error) {
	n, err := netip.ParsePrefix(text)
	if a, notAddr := netip.ParseAddr(unbracketed(text)); notAddr == nil {
		n, err = netip.PrefixFrom(a, a.BitLen()), nil
	}
	if err != nil {
		return n, fmt.Errorf("%.60q: want an IP address or a network, such as 10.0.0.7, 10.0.0.0/8 or fd00::/8", text)
	}
	if n != n.Masked() {
		return n, fmt.Errorf("%q: want the address %s or the network %s", text, n.Addr(), n.Masked())
	}
	if n.Addr().Is4In6() { // peers are compared as IPv4
		n = netip.PrefixFrom(n.Addr().Unmap(), n.Bits()-96)
	}
	return n, nil
}

func (v *validator) proxies(p Proxies, path string) {
	for _, text := range p {
		_, err := parseProxy(text)
		v.require(err == nil, path, "%v", err)
	}
}
