package steer_test

import (
	"context"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/actors/admin/steer"
	"github.com/streamgate/streamgate/actors/kit/kittest"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/model"
)

func TestMain(m *testing.M) {
	clustertest.Main(m, map[string]clustertest.Program{"dns": dnsNode, "asking": askingNode})
}

// output is a line that a program prints.
type output struct {
	Gossip   string
	Steering *model.Steering
}

// dnsNode prefers the edge a if it is dns-1, else b.
func dnsNode(ctx context.Context, raw []byte) error {
	n, k, err := kittest.StartNode(raw)
	if err != nil {
		return err
	}
	edges := []model.NodeName{"a", "b"}
	if n.Members.Self().Name != "dns-1" {
		slices.Reverse(edges)
	}
	clustertest.Say(output{Gossip: n.Members.Addr()})
	return n.Run(ctx, steer.Service{Kit: k,
		Explain: func(client netip.Addr) model.Steering {
			s := model.Steering{Network: netip.PrefixFrom(client, 24).Masked(), Place: "near 52, 5"}
			for _, e := range edges {
				s.Edges = append(s.Edges, model.EdgeChoice{Edge: e, Usable: true, Cost: 7, Reasons: []string{"near"}})
			}
			return s
		},
		Answer: func(netip.Addr) []netip.Addr { return []netip.Addr{netip.MustParseAddr("192.0.2.1")} }}.Run)
}

// askingNode asks for an explanation at each command.
func askingNode(ctx context.Context, raw []byte) error {
	n, _, err := kittest.StartNode(raw)
	if err != nil {
		return err
	}
	clustertest.Say(output{Gossip: n.Members.Addr()})
	return n.Run(ctx, clustertest.RunCommands(func(ctx context.Context, _ string) error {
		s := steer.Explain(ctx, n.Asker, netip.MustParseAddr("203.0.113.7"))
		clustertest.Say(output{Steering: &s})
		return nil
	}))
}

func TestOnlyOriginsGetExplanations(t *testing.T) {
	certify := clustertest.Certificates(t)
	var seeds []string
	start := func(program string, name model.NodeName, role model.Role) *clustertest.Process {
		p := clustertest.Start(t, program, clustertest.NodeConfig{Self: model.Node{Name: name, Roles: []model.Role{role}}, Files: certify(name, role), Seeds: seeds})
		seeds = []string{clustertest.Expect(p, "start", func(o output) bool { return o.Gossip != "" }).Gossip}
		return p
	}
	start("dns", "dns-1", model.DNSRole)
	start("dns", "dns-2", model.DNSRole)
	origin, edge := start("asking", "origin", model.OriginRole), start("asking", "edge", model.EdgeRole)
	// A node that has just started may not see both servers yet, so it is asked again.
	explain := func(p *clustertest.Process, done func(model.Steering) bool) model.Steering {
		t.Helper()
		p.Send("explain")
		return *clustertest.Expect(p, "explanation", func(o output) bool {
			if o.Steering != nil && !done(*o.Steering) {
				p.Send("explain")
				return false
			}
			return o.Steering != nil
		}).Steering
	}
	s := explain(origin, func(s model.Steering) bool { return len(s.DNS) == 2 && s.DNS[0].Error == "" && s.DNS[1].Error == "" })
	if len(s.Edges) != 2 || s.Edges[0].Edge != "a" || s.Edges[0].Cost != 7 || s.Place != "near 52, 5" || s.Network.String() != "203.0.113.0/24" {
		t.Errorf("%+v", s)
	}
	if s.DNS[0].Differs || !s.DNS[1].Differs || len(s.DNS[1].Addresses) != 1 || s.DNS[1].Addresses[0].String() != "192.0.2.1" {
		t.Errorf("servers: %+v", s.DNS)
	}
	s = explain(edge, func(s model.Steering) bool {
		return len(s.DNS) == 2 && strings.Contains(s.DNS[0].Error, "may not send")
	})
	if len(s.Edges) != 0 {
		t.Errorf("an edge learns %+v", s)
	}
}
