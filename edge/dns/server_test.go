package dns

import (
	"context"
	"iter"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/miekg/dns"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap/zaptest"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/cluster/steering"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/geoip"
	"github.com/streamgate/streamgate/internal/security/zonekey"
	"github.com/streamgate/streamgate/test/harness/tier"
)

const testZone = "video.test"

// cluster is a cluster whose nodes a test changes.
type cluster struct {
	mu      sync.Mutex // guards the rest
	nodes   []model.Node
	gone    []membership.Gone
	changed chan struct{}
}

func (c *cluster) View() *membership.View {
	c.mu.Lock()
	defer c.mu.Unlock()
	return &membership.View{Epoch: 1, Nodes: slices.Clone(c.nodes)}
}

func (c *cluster) Absent() []membership.Gone {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.gone)
}

func (c *cluster) Changed() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.changed
}

func (c *cluster) change(f func(nodes []model.Node) []model.Node) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.nodes = f(slices.Clone(c.nodes))
	close(c.changed)
	c.changed = make(chan struct{})
}

type networkList []geoip.Network

func (networkList) Changed() <-chan struct{} { return nil }

func (l networkList) All() iter.Seq2[netip.Prefix, geoip.Place] {
	return func(yield func(netip.Prefix, geoip.Place) bool) {
		for _, n := range l {
			if !yield(n.Prefix, n.Place) {
				return
			}
		}
	}
}

var (
	amsterdam = model.Location{Latitude: 52.4, Longitude: 4.9}
	newYork   = model.Location{Latitude: 40.7, Longitude: -74}
	tokyo     = model.Location{Latitude: 35.7, Longitude: 139.7}
)

func testNode(name string, at model.Location, roles []model.Role, addresses ...string) model.Node {
	n := model.Node{Name: model.NodeName(name), Roles: roles, Location: at, Weight: 100, PublicURL: "https://" + name + "." + testZone, Incarnation: 1_700_000_000_000}
	for _, a := range addresses {
		n.Public = append(n.Public, netip.MustParseAddr(a))
	}
	return n
}

// testNodes are two DNS servers, an origin, and edges in three regions. The one in New York has no
// IPv6 address.
func testNodes() []model.Node {
	edge, server := []model.Role{model.EdgeRole}, []model.Role{model.DNSRole}
	return []model.Node{
		testNode("edge-ams", amsterdam, edge, "192.0.2.1", "2001:db8::1"),
		testNode("edge-nyc", newYork, edge, "192.0.2.2"),
		testNode("edge-tyo", tokyo, edge, "192.0.2.3", "2001:db8::3"),
		testNode("ns-1", amsterdam, server, "192.0.2.53", "2001:db8::53"),
		testNode("ns-2", newYork, server, "192.0.2.54"),
		testNode("origin-1", amsterdam, []model.Role{model.OriginRole}, "192.0.2.10"),
	}
}

func network(prefix string, at model.Location) geoip.Network {
	return geoip.Network{Prefix: netip.MustParsePrefix(prefix), Place: geoip.Place{Location: at}}
}

func testNetworks() networkList {
	return networkList{
		network("127.0.0.0/8", amsterdam), network("10.0.0.0/8", amsterdam), network("10.1.0.0/16", newYork), network("10.1.2.0/24", tokyo),
		network("10.128.0.0/9", amsterdam), network("2001:db8:a::/48", newYork), network("2001:db8:b::/48", tokyo),
	}
}

// testServer is a running server and what its answers depend on.
type testServer struct {
	*Server
	t       testing.TB
	cluster *cluster
	addr    string
}

func start(t testing.TB, change func(*Config)) *testServer {
	t.Helper()
	c := &cluster{nodes: testNodes(), changed: make(chan struct{})}
	cfg := Config{Addr: "127.0.0.1:0", Zone: testZone, Node: "ns-1", TTL: 20 * time.Second, CookieSecret: func() []byte { return make([]byte, 32) }}
	if change != nil {
		change(&cfg)
	}
	s, err := New(cfg, Ports{Ranker: steering.NewRanker(c), Members: c, Places: testNetworks(), Challenges: &Challenges{}},
		zaptest.NewLogger(t), NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() {
		if err := s.Run(ctx); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(func() { cancel(); running.Wait() })
	return &testServer{Server: s, t: t, cluster: c, addr: s.Address().String()}
}

// question makes a query; options change it.
func question(name string, qtype uint16, options ...func(*dns.Msg)) *dns.Msg {
	m := new(dns.Msg).SetQuestion(dns.Fqdn(name), qtype)
	m.RecursionDesired = false
	for _, o := range options {
		o(m)
	}
	return m
}

func edns(size uint16, do bool) func(*dns.Msg) { return func(m *dns.Msg) { m.SetEdns0(size, do) } }

func option(o dns.EDNS0) func(*dns.Msg) {
	return func(m *dns.Msg) {
		if m.IsEdns0() == nil {
			m.SetEdns0(maxUDP, false)
		}
		m.IsEdns0().Option = append(m.IsEdns0().Option, o)
	}
}

func from(network string) func(*dns.Msg) {
	p := netip.MustParsePrefix(network)
	family := uint16(1)
	if p.Addr().Is6() {
		family = 2
	}
	return option(&dns.EDNS0_SUBNET{Code: dns.EDNS0SUBNET, Family: family, SourceNetmask: uint8(p.Bits()), Address: p.Addr().AsSlice()})
}

func (s *testServer) ask(transport string, m *dns.Msg) *dns.Msg {
	s.t.Helper()
	client := dns.Client{Net: transport, Timeout: 10 * time.Second}
	r, _, err := client.Exchange(m, s.addr)
	if err != nil {
		s.t.Fatalf("%s %s: %v", transport, m.Question[0].String(), err)
	}
	return r
}

// short writes records without owner, TTL and class: "A 192.0.2.1; A 192.0.2.2".
func short(all []dns.RR) string {
	var out []string
	for _, r := range all {
		if r.Header().Rrtype != dns.TypeOPT {
			out = append(out, dns.TypeToString[r.Header().Rrtype]+" "+strings.TrimPrefix(r.String(), r.Header().String()))
		}
	}
	return strings.Join(out, "; ")
}

func scope(m *dns.Msg) int {
	if o := m.IsEdns0(); o != nil {
		for _, e := range o.Option {
			if s, ok := e.(*dns.EDNS0_SUBNET); ok {
				return int(s.SourceScope)
			}
		}
	}
	return -1
}

func TestAnswers(t *testing.T) {
	s := start(t, func(c *Config) {
		c.CAA, c.Contact = []string{"letsencrypt.org"}, "dns.team@example.org"
		c.Text = []string{"@ owner=us", "_dmarc v=DMARC1; p=reject", "a.b deep"}
	})
	if err := s.Challenges.Set("_acme-challenge.watch."+testZone, "proof"); err != nil {
		t.Fatal(err)
	}
	const soa = "SOA ns-1.video.test. dns\\.team.example.org. 1700000000 7200 900 1209600 20"
	for _, c := range []struct {
		name  string
		qtype uint16
		rcode int
		want  string // answer
	}{
		{"watch.video.test", dns.TypeA, 0, "A 192.0.2.1; A 192.0.2.2"},
		{"video.test", dns.TypeA, 0, ""}, // edges have no certificate for it
		{"video.test", dns.TypeHTTPS, 0, ""},
		{"WATCH.Video.test", dns.TypeAAAA, 0, "AAAA 2001:db8::1; AAAA 2001:db8::3"},
		{"watch.video.test", dns.TypeHTTPS, 0, `HTTPS 1 edge-ams.video.test. alpn="h3,h2" ipv4hint="192.0.2.1" ipv6hint="2001:db8::1"; ` +
			`HTTPS 2 edge-nyc.video.test. alpn="h3,h2" ipv4hint="192.0.2.2"; HTTPS 3 edge-tyo.video.test. alpn="h3,h2" ipv4hint="192.0.2.3" ipv6hint="2001:db8::3"; HTTPS 4 . alpn="h3,h2"`},
		{"edge-nyc.video.test", dns.TypeA, 0, "A 192.0.2.2"},
		{"edge-nyc.video.test", dns.TypeAAAA, 0, ""},
		{"edge-nyc.video.test", dns.TypeHTTPS, 0, `HTTPS 1 . alpn="h3,h2" ipv4hint="192.0.2.2"`},
		{"origin-1.video.test", dns.TypeA, 0, "A 192.0.2.10"},
		{"origin-1.video.test", dns.TypeHTTPS, 0, ""},
		{"video.test", dns.TypeNS, 0, "NS ns-1.video.test.; NS ns-2.video.test."},
		{"video.test", dns.TypeSOA, 0, soa},
		{"video.test", dns.TypeCAA, 0, `CAA 0 issue "letsencrypt.org"`},
		{"video.test", dns.TypeTXT, 0, `TXT "owner=us"`},
		{"_dmarc.video.test", dns.TypeTXT, 0, `TXT "v=DMARC1; p=reject"`},
		{"b.video.test", dns.TypeTXT, 0, ""},
		{"_acme-challenge.watch.video.test", dns.TypeTXT, 0, `TXT "proof"`},
		{"_acme-challenge.watch.video.test", dns.TypeA, 0, ""},
		{"_acme-challenge.edge-ams.video.test", dns.TypeTXT, dns.RcodeNameError, ""},
		{"nobody.video.test", dns.TypeA, dns.RcodeNameError, ""},
		{"deep.watch.video.test", dns.TypeA, dns.RcodeNameError, ""},
		{"video.test", dns.TypeMX, 0, ""},
		{"video.test", dns.TypeDNSKEY, 0, ""},
		{"watch.video.test", dns.TypeANY, 0, `HINFO "RFC8482" ""`},
		{"video.test", dns.TypeAXFR, dns.RcodeRefused, ""},
		{"notvideo.test", dns.TypeA, dns.RcodeRefused, ""},
		{"test", dns.TypeNS, dns.RcodeRefused, ""},
		{".", dns.TypeNS, dns.RcodeRefused, ""},
	} {
		for _, transport := range []string{"udp", "tcp"} {
			r := s.ask(transport, question(c.name, c.qtype, edns(maxUDP, false)))
			what := transport + " " + c.name + " " + dns.TypeToString[c.qtype]
			if r.Rcode != c.rcode || short(r.Answer) != c.want {
				t.Errorf("%s: %s, %s\nwant %s, %s", what, dns.RcodeToString[r.Rcode], short(r.Answer), dns.RcodeToString[c.rcode], c.want)
			}
			if refused := c.rcode == dns.RcodeRefused; r.Authoritative == refused || r.RecursionAvailable || r.Question[0].Name != dns.Fqdn(c.name) {
				t.Errorf("%s: header %+v, question %q", what, r.MsgHdr, r.Question[0].Name)
			}
			if c.want == "" && c.rcode != dns.RcodeRefused && short(r.Ns) != soa {
				t.Errorf("%s: authority is %s", what, short(r.Ns))
			}
		}
	}
	if r := s.ask("udp", question(testZone, dns.TypeNS)); short(r.Extra) != "A 192.0.2.53; AAAA 2001:db8::53; A 192.0.2.54" {
		t.Errorf("glue is %s", short(r.Extra))
	}
}

// An edge that has a certificate for the zone itself says so with its public URL.
func TestZoneItselfLeadsToEdgesWithItsName(t *testing.T) {
	c := &cluster{nodes: testNodes(), changed: make(chan struct{})}
	for i, n := range c.nodes {
		if n.Name == "edge-nyc" || n.Name == "edge-tyo" {
			c.nodes[i].PublicURL = "https://Video.test:8443"
		}
	}
	s := seeing(t, c, nil)
	for _, c := range []struct {
		name  string
		qtype uint16
		want  string
	}{
		{"video.test", dns.TypeA, "A 192.0.2.2; A 192.0.2.3"},
		{"video.test", dns.TypeAAAA, "AAAA 2001:db8::3"},
		{"video.test", dns.TypeHTTPS, `HTTPS 1 . alpn="h3,h2" port="8443"`},
		{"_8443._https.video.test", dns.TypeHTTPS, `HTTPS 1 video.test. alpn="h3,h2" port="8443"`},
	} {
		if r := answerTo(t, s, question(c.name, c.qtype)); short(r.Answer) != c.want {
			t.Errorf("%s: %s, want %s", c.name, short(r.Answer), c.want)
		}
	}
}

func TestEdgesByNetwork(t *testing.T) {
	s := start(t, nil)
	for _, c := range []struct {
		network, want string
		scope         int
	}{
		{"10.2.3.0/24", "A 192.0.2.1; A 192.0.2.2", 15}, // 10.2.0.0/15 is in Amsterdam, 10.1.0.0/16 is not
		{"10.200.0.0/24", "A 192.0.2.1; A 192.0.2.2", 9},
		{"10.1.0.0/16", "A 192.0.2.2; A 192.0.2.1", 23},
		{"10.1.128.0/17", "A 192.0.2.2; A 192.0.2.1", 17},
		{"10.1.2.0/24", "A 192.0.2.3; A 192.0.2.1", 24},
		{"2001:db8:a:1::/56", "A 192.0.2.2; A 192.0.2.1", 48},
		{"2001:db8:b::/48", "A 192.0.2.3; A 192.0.2.1", 48},
		{"0.0.0.0/0", "A 192.0.2.1; A 192.0.2.2", 0}, // the resolver's place
		{"::/0", "A 192.0.2.1; A 192.0.2.2", 0},
	} {
		r := s.ask("udp", question("watch.video.test", dns.TypeA, from(c.network)))
		if short(r.Answer) != c.want || scope(r) != c.scope {
			t.Errorf("%s: %s, scope %d; want %s, scope %d", c.network, short(r.Answer), scope(r), c.want, c.scope)
		}
	}
	for _, m := range []*dns.Msg{question("ns-1.video.test", dns.TypeA, from("10.1.2.0/24")), question("watch.video.test", dns.TypeTXT, from("10.1.2.0/24"))} {
		if r := s.ask("udp", m); scope(r) != 0 {
			t.Errorf("%s: scope %d, but the answer is the same for all", m.Question[0].String(), scope(r))
		}
	}
}

func TestChangesReachAnswersByEvent(t *testing.T) {
	s := start(t, nil)
	s.cluster.change(func(nodes []model.Node) []model.Node { nodes[0].Draining = true; return nodes })
	await := func(want string) {
		t.Helper()
		begin, got := time.Now(), ""
		for time.Since(begin) < time.Minute && got != want {
			got = short(s.ask("udp", question("watch.video.test", dns.TypeA)).Answer)
		}
		tier.Within(t, "the change of the answer", time.Since(begin), 10*time.Second)
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	await("A 192.0.2.2; A 192.0.2.3")
	s.cluster.change(func(nodes []model.Node) []model.Node {
		for i := range nodes {
			nodes[i].Draining = true
		}
		return nodes
	})
	await("A 192.0.2.1; A 192.0.2.2") // none is usable, so the nearest ones are better than no answer
}

func TestAbsentNodesKeepTheirNames(t *testing.T) {
	s := start(t, nil)
	s.cluster.change(func(nodes []model.Node) []model.Node {
		s.cluster.gone = []membership.Gone{{Node: nodes[4], Since: time.Now()}}
		return slices.Delete(nodes, 4, 5)
	})
	if r := s.ask("udp", question("ns-2.video.test", dns.TypeA)); short(r.Answer) != "A 192.0.2.54" {
		t.Errorf("got %s, %s", dns.RcodeToString[r.Rcode], short(r.Answer))
	}
}

func TestSecondServerOnThePortFails(t *testing.T) {
	s := start(t, nil)
	_, err := New(Config{Addr: s.addr, Zone: testZone, CookieSecret: func() []byte { return make([]byte, 32) }}, s.Ports, zaptest.NewLogger(t), s.metrics)
	if err == nil || !strings.Contains(err.Error(), s.addr) {
		t.Errorf("got %v", err)
	}
}

func TestGarbageOverTCPEndsTheConnection(t *testing.T) {
	s := start(t, nil)
	for _, sent := range []string{"\xff\xffGET / HTTP/1.1\r\n\r\n", "\x00\x03abc", "\x00\x00"} {
		conn, err := net.Dial("tcp", s.addr)
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		_ = conn.SetDeadline(time.Now().Add(5 * time.Second))
		if _, err := conn.Write([]byte(sent)); err != nil {
			t.Fatal(err)
		}
		if n, err := conn.Read(make([]byte, 10)); n > 0 || err == nil {
			t.Errorf("%q got %d bytes, %v", sent, n, err)
		}
	}
}

func signedZone(t testing.TB) func(*Config) {
	key, err := zonekey.New()
	if err != nil {
		t.Fatal(err)
	}
	return func(c *Config) { c.Key = key }
}
