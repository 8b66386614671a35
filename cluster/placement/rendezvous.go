// Package placement assigns keys to nodes, by rendezvous hashing over node names. A node that returns
// owns its former keys again, and no other key moves.
//
// Two nodes with different views may both believe that they own a key. The owner of anything durable
// must therefore be fenced in storage.
package placement

import (
	"cmp"
	"hash/fnv"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// Owner returns the node with role r that owns key, false if no node has the role.
func Owner(nodes []model.Node, r model.Role, key string) (model.Node, bool) {
	var best model.Node
	var top uint64
	found := false
	for _, n := range nodes {
		if !n.Has(r) {
			continue
		}
		if w := weight(n.Name, key); !found || w > top || w == top && n.Name < best.Name {
			best, top, found = n, w, true
		}
	}
	return best, found
}

// Ranked lists the nodes with role r: the owner of key first, then each node's successor.
func Ranked(nodes []model.Node, r model.Role, key string) []model.Node {
	type ranked struct {
		node   model.Node
		weight uint64
	}
	var all []ranked
	for _, n := range nodes {
		if n.Has(r) {
			all = append(all, ranked{n, weight(n.Name, key)})
		}
	}
	slices.SortFunc(all, func(a, b ranked) int {
		return cmp.Or(cmp.Compare(b.weight, a.weight), cmp.Compare(a.node.Name, b.node.Name))
	})
	out := make([]model.Node, len(all))
	for i, x := range all {
		out[i] = x.node
	}
	return out
}

// weight is a 64-bit hash of both names. It is part of the protocol: nodes with different weights would
// disagree about every owner.
func weight(name model.NodeName, key string) uint64 {
	h := fnv.New64a()
	_, _ = h.Write([]byte(name)) // never fails
	_, _ = h.Write([]byte{0})
	_, _ = h.Write([]byte(key))
	// FNV mixes the last bytes badly, so apply the finalizer of splitmix64.
	x := h.Sum64()
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
