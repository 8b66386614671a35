package dns

import (
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/miekg/dns"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap/zaptest"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/cluster/steering"
	"github.com/streamgate/streamgate/internal/model"
)

// seeing makes a server that sees some nodes and does not follow changes.
func seeing(t *testing.T, c *cluster, change func(*Config)) *Server {
	t.Helper()
	cfg := Config{Addr: "127.0.0.1:0", Zone: testZone, Node: "ns-1", TTL: 20 * time.Second, CookieSecret: func() []byte { return make([]byte, 32) }}
	if change != nil {
		change(&cfg)
	}
	s, err := New(cfg, Ports{Ranker: steering.NewRanker(c), Members: c, Places: testNetworks(), Challenges: &Challenges{}},
		zaptest.NewLogger(t), NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		for _, conn := range s.udp {
			conn.Close()
		}
		s.tcp.Close()
	})
	return s
}

// answerTo returns the answer to a query from New York.
func answerTo(t *testing.T, s *Server, m *dns.Msg) *dns.Msg {
	t.Helper()
	query, err := m.Pack()
	if err != nil {
		t.Fatal(err)
	}
	r := new(dns.Msg)
	if err := r.Unpack(s.respond(nil, query, netip.MustParseAddr("10.1.0.1"), true, time.Now())); err != nil {
		t.Fatal(err)
	}
	return r
}

// Resolvers would remember for a while that the other nodes do not exist.
func TestRestartedServerDeniesNothingUntilItSeesTheCluster(t *testing.T) {
	c := &cluster{nodes: testNodes()[3:4], changed: make(chan struct{})}
	s := seeing(t, c, nil)
	ask := func(name string, qtype uint16, want int) {
		t.Helper()
		if r := answerTo(t, s, question(name, qtype)); r.Rcode != want {
			t.Errorf("%s %s: %s, want %s", name, dns.TypeToString[qtype], dns.RcodeToString[r.Rcode], dns.RcodeToString[want])
		}
	}
	ask("watch.video.test", dns.TypeA, dns.RcodeServerFailure)
	ask("edge-ams.video.test", dns.TypeA, dns.RcodeServerFailure)
	ask("video.test", dns.TypeNS, dns.RcodeServerFailure)
	ask("video.test", dns.TypeA, dns.RcodeServerFailure)
	ask("ns-1.video.test", dns.TypeA, dns.RcodeSuccess)
	ask("ns-1.video.test", dns.TypeCAA, dns.RcodeSuccess) // certificate authorities ask early
	s.waited = true
	s.update()
	ask("watch.video.test", dns.TypeA, dns.RcodeSuccess)
	ask("edge-ams.video.test", dns.TypeA, dns.RcodeNameError)
	ask("video.test", dns.TypeNS, dns.RcodeSuccess)
	if settled(&membership.View{}, true) {
		t.Error("a server that has not joined its cluster says that nodes do not exist")
	}
}

func TestServerThatLosesAllEdgesGoesOnNamingThem(t *testing.T) {
	c := &cluster{changed: make(chan struct{})}
	for _, n := range testNodes() {
		if n.Has(model.EdgeRole) {
			c.gone = append(c.gone, membership.Gone{Node: n, Since: time.Now()})
		} else {
			c.nodes = append(c.nodes, n)
		}
	}
	r := answerTo(t, seeing(t, c, nil), question("watch.video.test", dns.TypeA))
	if got := short(r.Answer); got != "A 192.0.2.2; A 192.0.2.1" {
		t.Errorf("got %q", got)
	}
}

func TestUnusualNames(t *testing.T) {
	s := seeing(t, &cluster{nodes: testNodes(), changed: make(chan struct{})}, signedZone(t))
	long := strings.Repeat(strings.Repeat("a", 61)+".", 3) + strings.Repeat("b", 56) + "." + testZone // 255 bytes with all lengths
	for _, c := range []struct {
		m    *dns.Msg
		want int
	}{
		{question(`a\.video.test`, dns.TypeA), dns.RcodeRefused}, // in the zone test
		{question(long, dns.TypeA, edns(maxUDP, true)), dns.RcodeNameError},
		{question("nobody.video.test", dns.TypeNXNAME, edns(maxUDP, true)), dns.RcodeFormatError},
	} {
		if r := answerTo(t, s, c.m); r.Rcode != c.want || len(r.Question) != 1 {
			t.Errorf("%s: %s", c.m.Question[0].String(), r)
		}
	}
}
