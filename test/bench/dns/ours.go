package main

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"runtime/pprof"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/cluster/steering"
	"github.com/streamgate/streamgate/edge/dns"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/geoip"
)

// unreached is a rate limit that costs as much as any other.
const unreached = 1_000_000

// edge returns an edge of the cluster. Each is in another country.
func edge(i int) model.Node {
	code, latitude, longitude := country(i * 7)
	return model.Node{Name: model.NodeName(fmt.Sprintf("edge-%c%c-%d", code[0]|0x20, code[1]|0x20, i)), Roles: []model.Role{model.EdgeRole, model.DNSRole}, Weight: 100,
		PublicURL: "https://edge", Location: model.Location{Latitude: latitude, Longitude: longitude}, Public: []netip.Addr{netip.AddrFrom4([4]byte{192, 0, 2, byte(i)})}}
}

// cluster is a view of the cluster in which one half of the edges or the other drains after each call of drain.
type cluster struct {
	mu      sync.Mutex // guards the rest
	nodes   []model.Node
	turn    int
	changed chan struct{}
}

func (c *cluster) View() *membership.View {
	c.mu.Lock()
	defer c.mu.Unlock()
	return &membership.View{Epoch: 1, Nodes: c.nodes}
}

func (c *cluster) Absent() []membership.Gone { return nil }

func (c *cluster) Changed() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.changed
}

func (c *cluster) drain() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.nodes = slices.Clone(c.nodes)
	for i := range c.nodes {
		c.nodes[i].Draining = i%2 == c.turn%2
	}
	c.turn++
	close(c.changed)
	c.changed = make(chan struct{})
}

// newOurs makes StreamGate's server.
func newOurs(database, address string, edges int) (*dns.Server, *cluster, *prometheus.Registry, error) {
	places, err := geoip.Open(geoip.Config{Files: []string{database}})
	if err != nil {
		return nil, nil, nil, err
	}
	c := &cluster{changed: make(chan struct{})}
	for i := range edges {
		c.nodes = append(c.nodes, edge(i))
	}
	reg := prometheus.NewRegistry()
	s, err := dns.New(dns.Config{Addr: address, Zone: "video.test", TTL: 20 * time.Second, CookieSecret: func() []byte { return make([]byte, 32) }, RateLimit: unreached},
		dns.Ports{Ranker: steering.NewRanker(c), Members: c, Places: places, Challenges: &dns.Challenges{}}, zap.NewNop(), dns.NewMetrics(reg))
	return s, c, reg, err
}

// runOurs runs StreamGate's server until ctx ends.
func runOurs(ctx context.Context, database string, edges int, profile string) error {
	s, _, _, err := newOurs(database, "127.0.0.1:5301", edges)
	if err != nil {
		return err
	}
	if profile != "" {
		f, err := os.Create(profile)
		if err != nil {
			return err
		}
		defer f.Close()
		if err := pprof.StartCPUProfile(f); err != nil {
			return err
		}
		defer pprof.StopCPUProfile()
	}
	return s.Run(ctx)
}

// changes measures how soon the answers follow a change: one half of the edges begins to drain, and the
// other half returns.
func changes(ctx context.Context, database string, edges int) error {
	const port = "5304"
	s, c, reg, err := newOurs(database, "127.0.0.1:"+port, edges)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx) }()
	defer func() { cancel(); <-ended }()
	var took []float64
	for range 101 {
		before, err := ask(ctx, port)
		if err != nil {
			return err
		}
		begin := time.Now()
		c.drain()
		for now := before; slices.Equal(now, before); {
			if time.Since(begin) > 10*time.Second {
				return fmt.Errorf("the answer %v did not change", before)
			}
			if now, err = ask(ctx, port); err != nil {
				return err
			}
		}
		took = append(took, float64(time.Since(begin).Microseconds())/1000)
	}
	slices.Sort(took)
	all, err := reg.Gather()
	if err != nil {
		return err
	}
	for _, m := range all {
		if h := m.GetMetric()[0].GetHistogram(); h != nil {
			fmt.Printf("\nPrecomputing all answers takes %.1f ms (mean).", 1000*h.GetSampleSum()/float64(h.GetSampleCount()))
		}
	}
	fmt.Printf("\nAnswers follow a change in the cluster after %.1f ms (median), %.1f ms (p95).\n", median(took), took[len(took)*95/100])
	return nil
}

// ask returns the addresses in a server's answer.
func ask(ctx context.Context, port string) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	r := net.Resolver{PreferGo: true, Dial: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, "127.0.0.1:"+port)
	}}
	return r.LookupHost(ctx, "watch.video.test.")
}
