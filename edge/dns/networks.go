package dns

import (
	"iter"
	"net/netip"

	"github.com/streamgate/streamgate/internal/net/geoip"
)

// networks maps the networks of one address family to places. It is a binary tree over the bits of
// an address, without networks that say the same as the ones around them. While it is built, a child is
// the index of another node, or ^place for a network in which everything is at one place. In the finished
// tree, a child below leaves is a place, and others are nodes, which follow their parents.
//
// For each change of the answers, a merged gives the widest network around an address in which all
// viewers get the same answer.
type networks struct {
	nodes  [][2]int32
	root   int32 // the child that stands for all addresses
	leaves int32
}

// places is where all networks are. It is immutable.
type places struct {
	all    []geoip.Place // the first one is unknown
	v4, v6 networks
}

// newPlaces reads all networks of a database. Networks that contain others must come first.
func newPlaces(all iter.Seq2[netip.Prefix, geoip.Place]) *places {
	p := &places{all: []geoip.Place{{}}, v4: networks{root: ^0}, v6: networks{root: ^0}}
	index := map[geoip.Place]int32{{}: 0}
	for network, place := range all {
		i, ok := index[place]
		if !ok {
			i = int32(len(p.all))
			index[place] = i
			p.all = append(p.all, place)
		}
		if a := network.Addr(); a.Is4() {
			b := a.As4()
			p.v4.insert(b[:], network.Bits(), i)
		} else {
			b := a.As16()
			p.v6.insert(b[:], network.Bits(), i)
		}
	}
	p.v4, p.v6 = p.v4.finish(len(p.all)), p.v6.finish(len(p.all))
	return p
}

func bit(address []byte, i int) int { return int(address[i/8]>>(7-i%8)) & 1 }

// insert puts a network at a place, and with it everything inside.
func (n *networks) insert(address []byte, bits int, place int32) {
	child := func(node int32, i int) *int32 {
		if i == 0 {
			return &n.root
		}
		return &n.nodes[node][bit(address, i-1)]
	}
	node := int32(0)
	for i := range bits {
		at := *child(node, i)
		if at == ^place {
			return
		}
		if at < 0 {
			n.nodes = append(n.nodes, [2]int32{at, at})
			at = int32(len(n.nodes) - 1)
			*child(node, i) = at
		}
		node = at
	}
	*child(node, bits) = ^place
}

// finish returns the tree without unnecessary nodes, in the order in which a search visits them.
func (n *networks) finish(leaves int) networks {
	out := networks{nodes: make([][2]int32, 0, len(n.nodes)), leaves: int32(leaves)}
	out.root = n.copyTo(&out, n.root)
	return out
}

func (n *networks) copyTo(out *networks, child int32) int32 {
	if child < 0 {
		return ^child
	}
	at := len(out.nodes)
	out.nodes = append(out.nodes, [2]int32{})
	left := n.copyTo(out, n.nodes[child][0])
	right := n.copyTo(out, n.nodes[child][1])
	if left < out.leaves && left == right {
		out.nodes = out.nodes[:at]
		return left
	}
	out.nodes[at] = [2]int32{left, right}
	return out.leaves + int32(at)
}

// group is a number for places whose viewers get the same answers. Databases have at most some 20,000
// places, by whole degrees.
type group uint16

// mixed is the value of a network with several groups, and one more than the highest group.
const mixed = 1<<16 - 1

// merged has the groups of all networks of one family. It is immutable.
type merged struct {
	*networks
	groups []group // by child
}

// merge finds the networks in which all places are in the same group. It has no branches that depend on
// the data, because processors would guess half of them wrong.
func (n *networks) merge(of []group) merged {
	groups := make([]group, len(of)+len(n.nodes))
	copy(groups, of)
	for i := len(n.nodes) - 1; i >= 0; i-- {
		g := groups[n.nodes[i][0]]
		if groups[n.nodes[i][1]] != g {
			g = mixed
		}
		groups[len(of)+i] = g
	}
	return merged{n, groups}
}

// find returns the group of an address, and the length of the widest prefix that shares it.
func (m *merged) find(address []byte) (g group, bits int) {
	child := m.root
	for i := 0; ; i++ {
		if g = m.groups[child]; g != mixed {
			return g, i
		}
		child = m.nodes[child-m.leaves][bit(address, i)]
	}
}
