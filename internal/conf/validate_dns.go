package conf

import (
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// zoneName is a domain of at least two labels.
var zoneName = regexp.MustCompile(`^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$`)

// IsZone reports whether a cluster can have this zone.
func IsZone(s string) bool { return len(s) < 190 && zoneName.MatchString(s) }

// zone checks the cluster's zone and, on a DNS server, how it answers for it.
func (v *validator) zone(c *Config) {
	zone, dns := c.Cluster.Zone, c.DNS
	v.require(zone == "" || IsZone(zone), "cluster.zone", "%q: want a domain, such as video.example.org", zone)
	if !c.Has(model.DNSRole) {
		return
	}
	v.require(zone != "", "cluster.zone", "missing, want the domain that this DNS server answers for, such as video.example.org")
	v.addr(dns.Addr, "dns.addr")
	v.require(dns.TTL >= time.Second && dns.TTL <= time.Hour, "dns.ttl", "%v: want 1s to 1h", dns.TTL)
	v.require(dns.RateLimit >= 0, "dns.rate_limit", "%d: want 0 for no limit, or answers a second", dns.RateLimit)
	for _, n := range dns.Networks {
		network, place, _ := strings.Cut(n, " ")
		_, err := netip.ParsePrefix(network)
		v.require(err == nil && strings.TrimSpace(place) != "", "dns.networks", "%q: want a network and its region or location, such as 203.0.113.0/24 eu-west", n)
	}
}

// public checks that a public listener has a certificate: files, or one from an ACME authority.
func (v *validator) public(c *Config, tls KeyPair, path string) {
	a := c.ACME
	if a.Directory != "" {
		v.url(a.Directory, "acme.directory", "https")
		v.require(slices.Contains([]string{"", "dns", "tls-alpn", "http"}, a.Challenge), "acme.challenge", "%q: want dns, tls-alpn or http", a.Challenge)
		if tls == (KeyPair{}) {
			return
		}
	}
	v.pair(tls.Cert, tls.Key, path)
}

// ZoneHeader is in an origin's answer to GET /healthz at cluster.peer_addr. It has cluster.zone with a final dot, so
// just the dot if there is no zone.
const ZoneHeader = "Streamgate-Zone"

// ChainHeader is in the same answer, once with the ID of each chain of the origin.
const ChainHeader = "Streamgate-Chain"
