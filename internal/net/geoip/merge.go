package geoip

import (
	"iter"
	"net/netip"
)

// merged joins neighbouring halves of a network that have the same place. The networks must come in the
// order of their addresses and must not overlap.
func merged(networks iter.Seq2[netip.Prefix, Place]) iter.Seq2[netip.Prefix, Place] {
	return func(yield func(netip.Prefix, Place) bool) {
		// waiting has first halves, each with room for the next ones in its second half. So it is
		// never longer than an address.
		var waiting []Network
		for p, place := range networks {
			for len(waiting) > 0 && !parent(waiting[len(waiting)-1].Prefix).Contains(p.Addr()) {
				// Its second half is incomplete, and so is that of every larger network around it.
				for _, n := range waiting {
					if !yield(n.Prefix, n.Place) {
						return
					}
				}
				waiting = waiting[:0]
			}
			for len(waiting) > 0 {
				last := waiting[len(waiting)-1]
				if last.Place != place || last.Prefix.Bits() != p.Bits() || parent(last.Prefix) != parent(p) {
					break
				}
				p, waiting = parent(p), waiting[:len(waiting)-1]
			}
			waiting = append(waiting, Network{p, place})
		}
		for _, n := range waiting {
			if !yield(n.Prefix, n.Place) {
				return
			}
		}
	}
}

// parent is the network of which p is a half; that of everything is itself.
func parent(p netip.Prefix) netip.Prefix {
	up, _ := p.Addr().Prefix(max(0, p.Bits()-1)) // never fails
	return up
}
