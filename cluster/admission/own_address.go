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
	if seen.Is4() == advertised.Is4() && machine.IsPublic(seen) == machine.IsPublic(advertised) {
		s.Latest = seen
	}
	return s
}

// Move is a change of the machine's address that the node's configuration lacks.
type Move struct {
	From netip.Addr
	To   netip.Addr // where origins see the node; zero until one has
	// IsLocal is true if To is an address of the machine. Other nodes then certainly reach it there.
	IsLocal bool
}

func (s seenAddress) move(advertised netip.Addr, own []netip.Addr) (m Move, hasMoved bool) {
	if !advertised.IsValid() || s.Agreed != advertised || slices.Contains(own, advertised) {
		return m, false
	}

	if s.Latest == advertised {
		return Move{From: advertised}, s.WasLocal
	}
	return Move{From: advertised, To: s.Latest, IsLocal: slices.Contains(own, s.Latest)}, true
}

// Moved reports whether the machine has lost RenewerConfig.Advertised.
func (k *Renewer) Moved() (Move, bool) {
	return k.last.Load().Seen.move(k.Advertised, machine.Addresses())
}

// MayFollow reports whether a node can use the new address without its operator. Behind NAT, it may be only the
// outgoing traffic that has moved. An origin's address is also in invitations and in the delegation.
func (m Move) MayFollow(c *conf.Config) bool { return m.IsLocal && !c.ServesCreators() }

// String says what has changed.
func (m Move) String() string {
	if !m.To.IsValid() {
		return "this node advertises " + m.From.String() + ", which is not an address of this machine any more"
	}
	return "this node advertises " + m.From.String() + ", but origins now see it at " + m.To.String()
}

// Remedy says which settings to change.
func (m Move) Remedy() string {
	address := "the new address"
	if m.To.IsValid() {
		address = m.To.String()
	}
	return "Put " + address + " into cluster.advertise_host and node.public_addresses, and restart the node (docs/runbooks/new-address.md)"
}
