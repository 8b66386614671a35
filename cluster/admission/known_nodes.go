package admission

import (
	"cmp"
	"net"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// maxCalled limits the nodes that an origin calls. Each that answers tells the others.
const maxCalled = 32

// NoteGossipAddr remembers where a node of the view gossips. Origins register their own addresses.
func (s *Service) NoteGossipAddr(name model.NodeName, addr string) error {
	n, known := s.registry.Node(name)
	if !known || addr == "" || n.GossipAddr == addr || hasRole(n.Roles, model.OriginRole) {
		return nil
	}

	n.GossipAddr = addr
	n.IssuedAt++ // it replaces this record, but not that of a renewal in the meantime
	_, err := s.registry.Merge(Records{Nodes: []Node{n}})
	return err
}

// Expected lists the other nodes that have been in the cluster and should be: they were not removed, and do not come
// and go with an autoscaler. Their certificates may have expired.
func (s *Service) Expected() []Node {
	return slices.DeleteFunc(s.others(), func(n Node) bool { return n.Temporary || n.GossipAddr == "" })
}

// GossipAddrs returns where the other nodes were last seen. After this origin has got a new address, they cannot find
// it, so it must call them.
func (s *Service) GossipAddrs() (all []string) {
	// A restored registry is too old to say whose certificate has expired, but an autoscaler has replaced its edges.
	isGone := func(n Node) bool { return n.Temporary && n.ExpiresAt <= time.Now().UnixMilli() }
	nodes := slices.DeleteFunc(s.others(), isGone)
	slices.SortFunc(nodes, func(a, b Node) int { return cmp.Compare(b.IssuedAt, a.IssuedAt) })

	_, usualPort, _ := net.SplitHostPort(s.Self.GossipAddr)
	for _, n := range nodes[:min(len(nodes), maxCalled)] {
		switch {
		case n.GossipAddr != "":
			all = append(all, n.GossipAddr)
		case n.SeenFrom != "": // release 0.5 has noted no port
			all = append(all, net.JoinHostPort(n.SeenFrom, usualPort))
		}
	}
	return all
}

// others lists the admitted members of the cluster, without this origin.
func (s *Service) others() []Node {
	return slices.DeleteFunc(s.registry.All().Nodes, func(n Node) bool {
		return n.Name == s.Self.Name || s.removed(n) || model.OnlyTranscodes(n.Roles)
	})
}

// Expired returns when the newest certificate that origins have signed for a node expired; false if it has not.
func (s *Service) Expired(name model.NodeName) (at time.Time, hasExpired bool) {
	n, known := s.registry.Node(name)
	at = time.UnixMilli(n.ExpiresAt).UTC()
	return at, known && n.ExpiresAt != 0 && !s.removed(n) && time.Now().After(at)
}
