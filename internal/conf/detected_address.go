package conf

import (
	"net"
	"net/netip"
	"slices"

	"github.com/streamgate/streamgate/internal/process/machine"
)

// followMachineAddress keeps a site working after its server has got another address, or after a restore on another
// server. Its roles reach each other at the advertised address.
func (c *Config) followMachineAddress() {
	detected, err := netip.ParseAddr(c.Cluster.DetectedAddress)
	if err != nil || slices.Contains(machine.Addresses(), detected) {
		return
	}
	if current, found := machine.Address(); found {
		c.replaceDetectedAddress(current.String())
	}
}

// replaceDetectedAddress leaves the addresses that the operator has chosen.
func (c *Config) replaceDetectedAddress(current string) {
	former := c.Cluster.DetectedAddress
	c.Cluster.DetectedAddress = current

	if c.Cluster.AdvertiseHost == former {
		c.Cluster.AdvertiseHost = current
	}
	if i := slices.Index(c.Node.PublicAddresses, former); i >= 0 {
		c.Node.PublicAddresses[i] = current
	}
	for i, origin := range c.Cluster.Origins {
		if host, port, _ := net.SplitHostPort(origin); host == former {
			c.Cluster.Origins[i] = net.JoinHostPort(current, port)
		}
	}
}
