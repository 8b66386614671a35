package admission

import (
	"net/netip"
	"slices"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/process/machine"
)

// seenAddress is what origins have said about this node's address. That they see another one than the node advertises
// means nothing by itself: many networks send from one address and receive at another. It counts once they had agreed.
type seenAddress struct {
	Agreed   netip.Addr `json:"agreed,omitzero"`
	WasLocal bool       `json:"was_local,omitempty"` // Agreed was an address of the machine, not of a NAT
	Latest   netip.Addr `json:"latest,omitzero"`
}

// after returns the record after an origin has seen the node at an address.
func (s seenAddress) after(seenFrom string, advertised netip.Addr, own []netip.Addr) seenAddress {
	seen, err := netip.ParseAddr(seenFrom)
	if err != nil {
		return s
	}
	if seen == advertised {
		return seenAddress{Agreed: seen, WasLocal: slices.Contains(own, seen), Latest: seen}
	}

	// Another origin may be reached over a private network, or by the other version of IP.
	if isSameKind(seen, advertised) {
		s.Latest = seen
	}
	return s
}

// Move is a change of the machine's address that the node's configuration lacks.
type Move struct {
	From netip.Addr
	To   netip.Addr // where origins see the node, or else its default route's; zero if there is neither
	// IsLocal is true if To is an address of the machine, which the node then uses. Behind NAT, it may be only the outgoing
	// traffic that has moved.
	IsLocal bool
}

// move reports whether the advertised address is lost. Own has the machine's addresses, that of its default route first.
func (s seenAddress) move(advertised netip.Addr, own []netip.Addr) (m Move, hasMoved bool) {
	if !advertised.IsValid() || s.Agreed != advertised || slices.Contains(own, advertised) {
		return m, false
	}

	isSeenElsewhere := s.Latest != advertised
	if !s.WasLocal && !isSeenElsewhere { // the address of a NAT never was among the machine's
		return m, false
	}

	// A lone origin has nobody to ask, and an older answer may name an address that the machine has lost too.
	hasDefault := len(own) > 0 && isSameKind(own[0], advertised)
	takesDefault := s.WasLocal && hasDefault && !slices.Contains(own, s.Latest)

	m = Move{From: advertised}
	switch {
	case takesDefault:
		m.To = own[0]
	case isSeenElsewhere:
		m.To = s.Latest
	}

	m.IsLocal = slices.Contains(own, m.To)
	return m, true
}

// isSameKind reports whether one address can stand for another: both are of one version of IP, and public or private.
func isSameKind(a, b netip.Addr) bool {
	return a.Is4() == b.Is4() && machine.IsPublic(a) == machine.IsPublic(b) && a.IsLoopback() == b.IsLoopback()
}

// ownAddresses lists those of the machine, that of its default route first.
func ownAddresses() []netip.Addr {
	if main, found := machine.Address(); found {
		return append([]netip.Addr{main}, machine.Addresses()...)
	}
	return machine.Addresses()
}

// Moved reports whether the machine has lost RenewerConfig.Advertised.
func (k *Renewer) Moved() (Move, bool) { return k.last.Load().Seen.move(k.Advertised, ownAddresses()) }

// FindMove is Moved for a node that does not run yet.
func FindMove(c *conf.Config) (Move, bool) {
	advertised, _ := netip.ParseAddr(c.Cluster.AdvertiseHost) // a name follows its records
	return readMemory(MemoryIn(c.Node.DataDir)).Seen.move(advertised, ownAddresses())
}

// String says what has changed.
func (m Move) String() string {
	if !m.To.IsValid() {
		return "this node advertises " + m.From.String() + ", which is not an address of this machine any more"
	}
	return "this node advertises " + m.From.String() + ", but is now seen at " + m.To.String()
}

// Remedy says which settings to change.
func (m Move) Remedy() string {
	address := "the new address"
	if m.To.IsValid() {
		address = m.To.String()
	}
	return "Put " + address + " into cluster.advertise_host and node.public_addresses, and restart the node (docs/runbooks/new-address.md)"
}
