package conf

import (
	"net"
	"net/netip"
	"slices"

	"github.com/streamgate/streamgate/internal/process/machine"
)

// NewAddress returns the machine's address if it has lost DetectedAddress and has another one of that family.
func (c Cluster) NewAddress() (address string, changed bool) {
	detected, err := netip.ParseAddr(c.DetectedAddress)
	if err != nil {
		return "", false
	}

	current, found := machine.Address()
	isOther := found && current != detected && current.Is4() == detected.Is4()
	return current.String(), isOther && !slices.Contains(machine.Addresses(), detected)
}

// replaceDetectedAddress keeps a site working after its server has got another address, or after a restore on another
// server: its roles reach each other at the advertised address. Addresses that the operator has chosen stay.
func (c *Config) replaceDetectedAddress(current string) {
	former := c.Cluster.DetectedAddress
	c.Cluster.DetectedAddress = current
	c.ReplaceAddress(former, current)
}

// ReplaceAddress changes the settings that name one of the machine's addresses. Copies of c stay as they are.
func (c *Config) ReplaceAddress(former, current string) {
	c.Node.PublicAddresses = slices.Clone(c.Node.PublicAddresses)
	c.Cluster.Origins = slices.Clone(c.Cluster.Origins)

	if c.Cluster.AdvertiseHost == former {
		c.Cluster.AdvertiseHost = current
	}
	if i := slices.Index(c.Node.PublicAddresses, former); i >= 0 {
		c.Node.PublicAddresses[i] = current
	}
	if host, port, _ := net.SplitHostPort(c.DNS.Addr); host == former {
		c.DNS.Addr = net.JoinHostPort(current, port)
	}
	for i, origin := range c.Cluster.Origins {
		if host, port, _ := net.SplitHostPort(origin); host == former {
			c.Cluster.Origins[i] = net.JoinHostPort(current, port)
		}
	}
}
