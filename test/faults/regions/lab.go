package main

import (
	"net/netip"

	"github.com/streamgate/streamgate/test/harness/netlab"
)

// host is a machine of the test, in one of the regions.
type host struct {
	netlab.Host
	region int
}

// newHost makes a host that uses its region's resolver.
func newHost(name string, region, number int) (host, error) {
	h, err := netlab.NewIn(region, name, netip.PrefixFrom(address(region, number), netBits), address(region, resolverHost))
	return host{h, region}, err
}
