// Package steer lets an origin ask the DNS servers of the cluster which edges a client gets.
package steer

import (
	"context"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	askTimeout = time.Second
	// maxServers, maxEdges, maxReasons and maxText limit the size of requests and replies.
	maxServers = 16
	maxEdges   = 1024
	maxReasons = 16
	maxText    = 300
)

// Service answers on a DNS server.
type Service struct {
	Kit kit.Kit
	// Explain says which edges a client gets by this server's view of the cluster and its databases.
	Explain func(client netip.Addr) model.Steering
	// Answer returns the addresses that this server answers.
	Answer func(client netip.Addr) []netip.Addr
}

// Run answers until ctx ends.
func (s Service) Run(ctx context.Context) error {
	pid, err := s.Kit.Spawn(kit.Steer, func() actor.Actor { return actor.ReceiveFunc(s.receive) })
	if err != nil {
		return fault.Wrap("actors/admin/steer.Run", err)
	}
	<-ctx.Done()
	s.Kit.Stop(pid)
	return nil
}

// receive is called by the actor system, one message at a time.
func (s Service) receive(c actor.Context) {
	const op = "actors/admin/steer.receive"
	r, ok := ask.Receive(c)
	if !ok {
		return
	}
	m, ok := r.Message.(*v1.SteeringRequest)
	client, valid := netip.AddrFromSlice(m.GetClient())
	switch {
	case !ok:
		r.Refuse(op)
	case !r.From.Has(model.OriginRole): // operators use an origin
		r.Forbid(op)
	case !valid:
		r.Fail(fault.New(op, fault.Invalid, "client address has %d bytes", len(m.GetClient())))
	default:
		r.Answer(toWire(s.Explain(client), s.Answer(client)))
	}
}

// Explain asks the DNS servers which edges a client gets. The explanation is that of the first one that
// answers. It has no edges if none does.
func Explain(ctx context.Context, a *ask.Asker, client netip.Addr) model.Steering {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	servers := a.Members().View().With(model.DNSRole)
	servers = servers[:min(len(servers), maxServers)]
	answers, replies := make([]model.Steering, len(servers)), make([]model.SteeringReply, len(servers))
	var wg sync.WaitGroup
	for i, n := range servers {
		wg.Go(func() {
			m, err := ask.Typed[*v1.SteeringReply](ctx, a, n, kit.Steer, &v1.SteeringRequest{Client: client.AsSlice()})
			if err != nil {
				replies[i].Error = fault.Detail(err)
			} else {
				answers[i], replies[i].Addresses = fromWire(client, m)
			}
			replies[i].Node = n.Name
		})
	}
	wg.Wait()
	out := model.Steering{Client: client, Edges: []model.EdgeChoice{}}
	for i, s := range answers {
		switch {
		case replies[i].Error != "":
		case len(out.Edges) == 0:
			out = s
		default:
			replies[i].Differs = !slices.EqualFunc(out.Edges, s.Edges, func(a, b model.EdgeChoice) bool { return a.Edge == b.Edge && a.Usable == b.Usable })
		}
	}
	out.DNS = replies
	return out
}

func toWire(s model.Steering, addresses []netip.Addr) *v1.SteeringReply {
	m := &v1.SteeringReply{Network: s.Network.String(), Place: s.Place}
	for _, e := range s.Edges {
		m.Edges = append(m.Edges, &v1.EdgeChoice{Edge: string(e.Edge), Url: e.URL, Usable: e.Usable, CostMillis: e.Cost, Reasons: e.Reasons})
	}
	for _, a := range addresses {
		m.Addresses = append(m.Addresses, a.AsSlice())
	}
	return m
}

func fromWire(client netip.Addr, m *v1.SteeringReply) (model.Steering, []netip.Addr) {
	s := model.Steering{Client: client, Place: clip(m.GetPlace()), Edges: []model.EdgeChoice{}}
	s.Network, _ = netip.ParsePrefix(m.GetNetwork()) // invalid if a newer release has another format
	for _, e := range m.GetEdges()[:min(len(m.GetEdges()), maxEdges)] {
		c := model.EdgeChoice{Edge: model.NodeName(clip(e.GetEdge())), URL: clip(e.GetUrl()), Usable: e.GetUsable(), Cost: e.GetCostMillis(), Reasons: []string{}}
		for _, why := range e.GetReasons()[:min(len(e.GetReasons()), maxReasons)] {
			c.Reasons = append(c.Reasons, clip(why))
		}
		s.Edges = append(s.Edges, c)
	}
	addresses := []netip.Addr{}
	for _, b := range m.GetAddresses()[:min(len(m.GetAddresses()), maxEdges)] {
		if a, ok := netip.AddrFromSlice(b); ok {
			addresses = append(addresses, a)
		}
	}
	return s, addresses
}

func clip(s string) string { return s[:min(len(s), maxText)] }
