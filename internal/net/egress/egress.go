// Package egress keeps requests to addresses that creators name away from the operator's own networks.
package egress

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// reserved are networks that netip does not tell apart from public ones (IANA's registries of special
// addresses). Some lead to private IPv4 addresses, others to the metadata of cloud providers.
var reserved = prefixes("0.0.0.0/8", "100.64.0.0/10", "192.0.0.0/24", "192.0.2.0/24", "192.88.99.0/24", "198.18.0.0/15",
	"198.51.100.0/24", "203.0.113.0/24", "240.0.0.0/4", "168.63.129.16/32", "::/96", "64:ff9b::/96", "64:ff9b:1::/48",
	"100::/64", "2001::/23", "2001:db8::/32", "2002::/16", "3fff::/20", "5f00::/16", "fec0::/10")

func prefixes(all ...string) (out []netip.Prefix) {
	for _, p := range all {
		out = append(out, netip.MustParsePrefix(p))
	}
	return out
}

func contains(networks []netip.Prefix, a netip.Addr) bool {
	return slices.ContainsFunc(networks, func(p netip.Prefix) bool { return p.Contains(a) })
}

// Guard admits public addresses, and those that the operator has allowed.
type Guard struct {
	Allowed []netip.Prefix
	Setting string // in which the operator allows networks
	// Unencrypted is for connections without TLS whose content is secret. It admits only the allowed networks.
	Unencrypted bool
}

// Check fails with Forbidden for an address that the guard does not admit.
func (g Guard) Check(a netip.Addr) error {
	const op = "internal/net/egress.Check"
	a = a.Unmap().WithZone("")
	switch {
	case contains(g.Allowed, a):
		return nil
	case !a.IsGlobalUnicast() || a.IsPrivate() || contains(reserved, a):
		return fault.New(op, fault.Forbidden, "%s is not a public address; the operator can allow its network in %s", a, g.Setting)
	case g.Unencrypted:
		return fault.New(op, fault.Forbidden, "%s needs https", a)
	}
	return nil
}

// Control is for net.Dialer.ControlContext. It checks the address of each connection, so neither a redirect nor a host
// name that changes its address gets past it.
func (g Guard) Control(_ context.Context, _, address string, _ syscall.RawConn) error {
	to, err := netip.ParseAddrPort(address)
	if err != nil {
		return fault.As("internal/net/egress.Control", fault.Forbidden, err)
	}
	return g.Check(to.Addr())
}

// Dialer returns a dialer that heeds the guard. A nil guard admits every address.
func (g *Guard) Dialer(timeout time.Duration, encrypted bool) *net.Dialer {
	if g == nil {
		return &net.Dialer{Timeout: timeout}
	}

	guard := *g
	guard.Unencrypted = !encrypted
	return &net.Dialer{Timeout: timeout, ControlContext: guard.Control}
}
