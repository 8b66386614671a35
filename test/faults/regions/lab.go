package main

import (
	"net"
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

// listenUDP opens a UDP socket on the host.
func (h host) listenUDP() (pc *net.UDPConn, err error) {
	err = h.Inside(func() error {
		pc, err = net.ListenUDP("udp4", &net.UDPAddr{IP: h.IP().AsSlice()})
		return err
	})
	return pc, err
}
