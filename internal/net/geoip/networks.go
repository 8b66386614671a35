package geoip

import (
	"net/netip"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// ParseNetworks parses the setting dns.networks: each entry is a network or an address, and its region or
// its latitude and longitude.
func ParseNetworks(entries []string) ([]Network, error) {
	var out []Network
	for _, e := range entries {
		network, place, _ := strings.Cut(strings.TrimSpace(e), " ")
		p, err := netip.ParsePrefix(network)
		if a, errAddr := netip.ParseAddr(network); errAddr == nil {
			p, err = netip.PrefixFrom(a, a.BitLen()), nil
		}
		place = strings.TrimSpace(place)
		if err != nil || place == "" {
			return nil, fault.At("internal/net/geoip.ParseNetworks", fault.Invalid, "dns.networks", "%q: want a network and its region or location, such as 203.0.113.0/24 eu-west", e)
		}
		at, err := model.ParseLocation(place)
		n := Network{Prefix: p, Place: Place{Location: at}}
		if err != nil {
			n.Place.Region = place
			n.Place.Location, _ = Region(place) // unknown for a name of the operator's own
		}
		out = append(out, n)
	}
	return out, nil
}
