package demo

import (
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

// process is one node of the demo.
type process struct {
	name   model.NodeName
	region string
	roles  []model.Role
	port   int // public
	inner  int // first of four ports: gossip, actors, peers, admin
}

// layout says which process listens where.
type layout struct {
	nodes         []process // the origin first
	rpc           int       // of the dev chain
	provider      int       // its second port, which only a demo with a distant provider opens
	dns           int       // of the origin
	rtmp          int       // too
	smtp, mailbox int       // of the demo's mailbox, and of its page
	stripe        int       // of the stand-in for Stripe
}

// newLayout puts all ports between base and base+40; 0 gives the default ports.
func newLayout(base int) layout {
	origin, edges, rpc, dns, inner := 7443, [2]int{8443, 8444}, 8545, 8053, 7450
	mailbox, stripe := 7447, 7446
	if base != 0 {
		mailbox, stripe = base+7, base+8
		origin, edges, rpc, dns, inner = base, [2]int{base + 1, base + 2}, base+3, base+4, base+10
	}
	return layout{rpc: rpc, provider: rpc + 6, dns: dns, rtmp: origin + 5, smtp: origin + 6, mailbox: mailbox, stripe: stripe, nodes: []process{
		{"origin-1", "eu-west", []model.Role{model.OriginRole, model.WatcherRole, model.DNSRole}, origin, inner},
		{"edge-1", "eu-west", []model.Role{model.EdgeRole}, edges[0], inner + 4},
		{"edge-2", "us-east", []model.Role{model.EdgeRole}, edges[1], inner + 8},
	}}
}

func (p process) url() string            { return "https://localhost:" + strconv.Itoa(p.port) }
func (p process) addr(offset int) string { return loopback(p.inner + offset) }
func loopback(port int) string           { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }
func (l layout) rpcURL() string          { return "http://" + loopback(l.rpc) }
func (l layout) stripeURL() string       { return "http://" + loopback(l.stripe) }
func (l layout) dnsAddr() string         { return loopback(l.dns) }
func (l layout) origin() process         { return l.nodes[0] }
func (l layout) edges() []process        { return l.nodes[1:] }

// checkFree fails if another program uses one of the ports. The error suggests free ones.
func (l layout) checkFree() error {
	busy := l.busy()
	if len(busy) == 0 {
		return nil
	}
	what := "port " + busy[0] + " is"
	if n := len(busy) - 1; n > 0 {
		what = "ports " + strings.Join(busy[:n], ", ") + " and " + busy[n] + " are"
	}
	free := "--ports BASE"
	for base := 20000; base < 60000; base += 1000 {
		if len(newLayout(base).busy()) == 0 {
			free = fmt.Sprintf("--ports %d", base)
			break
		}
	}
	return fmt.Errorf("%s in use, perhaps by another demo: stop the program there, or choose other ports with %s", what, free)
}

// busy lists the ports that cannot be listened on.
func (l layout) busy() []string {
	var out []string
	check := func(port int, udp bool) {
		if !free(loopback(port), udp) {
			out = append(out, strconv.Itoa(port))
		}
	}
	for _, p := range l.nodes {
		check(p.port, slices.Contains(p.roles, model.EdgeRole)) // HTTP/3
		check(p.inner, true)                                    // gossip
		for port := p.inner + 1; port < p.inner+4; port++ {
			check(port, false)
		}
	}
	check(l.rpc, false)
	check(l.rtmp, false)
	check(l.smtp, false)
	check(l.mailbox, false)
	check(l.stripe, false)
	check(l.dns, true)
	return out
}

func free(addr string, udp bool) bool {
	tcp, err := net.Listen("tcp", addr)
	if err != nil {
		return false
	}
	tcp.Close()
	if !udp {
		return true
	}
	packets, err := net.ListenPacket("udp", addr)
	if err != nil {
		return false
	}
	packets.Close()
	return true
}
