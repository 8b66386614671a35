// Package fairshare divides a limited number of slots, for connections or concurrent requests,
// among client addresses. One address may be an attacker or a whole school, so there is no fixed
// limit: a client may take up to a quarter of the free slots. It takes dozens of greedy clients to
// exhaust them (docs/decisions/0029).
package fairshare

import (
	"errors"
	"net/netip"
	"sync"
)

// share is the part of the free slots that one client may hold: a quarter.
const share = 4

// Reasons why a client gets no slot.
var (
	ErrFull   = errors.New("all slots are in use")
	ErrGreedy = errors.New("this address has used up its share")
)

// proxies stands for all trusted proxies. Client never returns it.
var proxies = netip.PrefixFrom(netip.IPv4Unspecified(), 0)

// Slots counts the slots in use, in total and for each client. Safe for concurrent use.
type Slots struct {
	total     int
	perClient int // limit for each client; 0 for a share of the free slots

	mu     sync.Mutex // guards the rest
	taken  int
	client map[netip.Prefix]int
}

// New makes total slots, with a fixed limit for each client or, if perClient is 0, a fair share.
func New(total, perClient int) *Slots {
	return &Slots{total: total, perClient: perClient, client: map[netip.Prefix]int{}}
}

// Enter takes a slot for a client. If it returns nil, the caller must call Leave later.
func (p *Slots) Enter(from netip.Prefix) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.taken >= p.total:
		return ErrFull
	case from != proxies && p.client[from] >= p.allowed():
		return ErrGreedy
	}
	p.taken++
	p.client[from]++
	return nil
}

// allowed is how many slots a client may hold now. The caller holds p.mu.
func (p *Slots) allowed() int {
	if p.perClient > 0 {
		return p.perClient
	}
	return (p.total - p.taken + share - 1) / share
}

// Leave gives back a slot that Enter took.
func (p *Slots) Leave(from netip.Prefix) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.taken--
	if p.client[from]--; p.client[from] == 0 {
		delete(p.client, from)
	}
}

// Of returns how many slots a client holds.
func (p *Slots) Of(from netip.Prefix) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.client[from]
}

// Crowded reports whether at least half of the slots are in use.
func (p *Slots) Crowded() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.taken >= p.total/2
}

// Client identifies a client by its remote address, ip:port: the IPv4 address, or the /64 network
// that an IPv6 subscriber gets.
func Client(remote string) netip.Prefix {
	ap, err := netip.ParseAddrPort(remote)
	if err != nil {
		return netip.Prefix{}
	}
	if addr := ap.Addr().Unmap(); addr.Is4() {
		return netip.PrefixFrom(addr, 32)
	}
	p, _ := ap.Addr().WithZone("").Prefix(64) // always fits an IPv6 address
	return p
}
