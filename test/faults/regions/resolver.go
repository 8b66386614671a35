package main

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/miekg/dns"

	"github.com/streamgate/streamgate/test/harness"
)

// startResolver starts a region's resolver, unbound with its default settings. It knows the zone's
// servers, as it would from the delegation in the parent zone. With subnets it sends them the
// network of each viewer (EDNS Client Subnet), as public resolvers do. It checks the zone's signatures
// with the DS record.
func startResolver(ctx context.Context, h host, dir string, servers []host, ds string, subnets bool) error {
	modules, send := "validator iterator", ""
	if subnets {
		modules, send = "subnetcache validator iterator", "  send-client-subnet: 0.0.0.0/0\n"
	}
	conf := fmt.Sprintf(`server:
  interface: 0.0.0.0
  access-control: 10.0.0.0/8 allow
  directory: %q
  chroot: ""
  username: ""
  pidfile: ""
  use-syslog: no
  do-ip6: no
  module-config: %q
  trust-anchor: %q
%sremote-control:
  control-enable: no
stub-zone:
  name: %q
`, dir, modules, ds, send, zone)
	for _, s := range servers {
		conf += fmt.Sprintf("  stub-addr: %s\n", s.Addr)
	}
	file := filepath.Join(dir, h.Name+".conf")
	if err := os.WriteFile(file, []byte(conf), 0o644); err != nil {
		return err
	}
	p, err := harness.Program{Path: "unbound", Host: h.Host}.Start(filepath.Join(dir, h.Name+".log"), "-d", "-p", "-c", file)
	if err != nil {
		return err
	}
	return p.Await(ctx, func(ctx context.Context) error {
		_, err := h.ask(ctx, h.IP(), question{name: "version.bind.", kind: dns.TypeTXT, class: dns.ClassCHAOS})
		return err
	})
}

// question is a DNS question.
type question struct {
	name   string
	kind   uint16
	class  uint16       // 0 for the internet
	subnet netip.Prefix // sent as EDNS Client Subnet, if valid
	tcp    bool         // DNS servers limit the rate of their answers over UDP
}

// errNoName means that the name does not exist.
var errNoName = errors.New("no such name")

// askWithin is a stub resolver's timeout.
const askWithin = 2 * time.Second

// ask sends a question to a DNS server. An answer with an error code is an error.
func (h host) ask(ctx context.Context, server netip.Addr, q question) (*dns.Msg, error) {
	m := new(dns.Msg)
	m.SetQuestion(dns.Fqdn(q.name), q.kind)
	if q.class != 0 {
		m.Question[0].Qclass = q.class
	}
	m.SetEdns0(1232, false)
	if q.subnet.IsValid() {
		m.IsEdns0().Option = append(m.IsEdns0().Option, &dns.EDNS0_SUBNET{Code: dns.EDNS0SUBNET, Family: 1,
			SourceNetmask: uint8(q.subnet.Bits()), Address: q.subnet.Addr().AsSlice()})
	}
	over := "udp"
	if q.tcp {
		over = "tcp"
	}
	c, err := h.Dial(ctx, over, netip.AddrPortFrom(server, 53).String())
	if err != nil {
		return nil, err
	}
	conn := &dns.Conn{Conn: c}
	defer conn.Close()
	client := &dns.Client{Timeout: askWithin}
	answer, _, err := client.ExchangeWithConnContext(ctx, m, conn)
	if err != nil {
		return nil, fmt.Errorf("%s %s at %s: %w", q.name, dns.TypeToString[q.kind], server, err)
	}
	if answer.Rcode == dns.RcodeNameError {
		return nil, fmt.Errorf("%s at %s: %w", q.name, server, errNoName)
	}
	if answer.Rcode != dns.RcodeSuccess {
		return nil, fmt.Errorf("%s %s at %s: %s", q.name, dns.TypeToString[q.kind], server, dns.RcodeToString[answer.Rcode])
	}
	return answer, nil
}

// addresses returns the IPv4 addresses of an answer in the order in which a browser tries them, and
// how long they may be kept: those of HTTPS records by priority (RFC 9460), else those of A records
// as they come.
func addresses(m *dns.Msg) (out []netip.Addr, ttl time.Duration) {
	ttl = time.Hour
	var services []*dns.HTTPS
	for _, rr := range m.Answer {
		ttl = min(ttl, time.Duration(rr.Header().Ttl)*time.Second)
		switch r := rr.(type) {
		case *dns.A:
			a, _ := netip.AddrFromSlice(r.A.To4())
			out = append(out, a)
		case *dns.HTTPS:
			services = append(services, r)
		}
	}
	slices.SortStableFunc(services, func(a, b *dns.HTTPS) int { return int(a.Priority) - int(b.Priority) })
	for _, s := range services {
		for _, v := range s.Value {
			if hint, ok := v.(*dns.SVCBIPv4Hint); ok {
				for _, ip := range hint.Hint {
					a, _ := netip.AddrFromSlice(ip.To4())
					out = append(out, a)
				}
			}
		}
	}
	return out, ttl
}

// regionsOf names the places of addresses, for people.
func regionsOf(addrs []netip.Addr) string {
	var out []string
	for _, a := range addrs {
		out = append(out, regionOf(a))
	}
	return strings.Join(out, ", ")
}

// regionOf returns the region of an address.
func regionOf(a netip.Addr) string {
	for i, p := range places {
		if whole(i).Contains(a) {
			return p.region
		}
	}
	return a.String()
}
