package membership

import (
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// maxGone bounds the nodes that left and that this one tries to reach again.
const maxGone = 256

// maxJoiners is about how many nodes contact one that restarted. The chance that no node contacts it is
// 1 in 3,000; memberlist then recovers on its own.
const maxJoiners = 8

// state is a copy of the member list. The library's list may only be read inside its callbacks; any
// later read is a data race.
type state struct {
	dirty    chan struct{} // capacity 1: something changed
	excluded func(model.Node) bool

	mu     sync.Mutex // guards the maps
	nodes  map[model.NodeName]model.Node
	addrs  map[model.NodeName]string   // gossip addresses of nodes
	gone   map[model.NodeName]goneNode // left or died
	toJoin map[model.NodeName]bool     // restarted, and may know no other node: this one must join it
}

// goneNode is a Gone with its gossip address.
type goneNode struct {
	Gone
	addr string
}

// Gone is a node that left or died, as it was then, or one that is refused.
type Gone struct {
	model.Node
	Since    time.Time
	Outdated bool // it is running, with a release before MinimumRelease
}

func newState(excluded func(model.Node) bool) *state {
	return &state{
		excluded: excluded, dirty: make(chan struct{}, 1), nodes: map[model.NodeName]model.Node{},
		addrs: map[model.NodeName]string{}, gone: map[model.NodeName]goneNode{}, toJoin: map[model.NodeName]bool{},
	}
}

func (s *state) add(n model.Node, addr string) {
	s.mu.Lock()
	old, here := s.nodes[n.Name]
	before, away := s.gone[n.Name]
	if (here && old.Incarnation != n.Incarnation) || (away && before.Incarnation != n.Incarnation) {
		s.noteRestart(n.Name)
	}
	s.nodes[n.Name], s.addrs[n.Name] = n, addr
	delete(s.gone, n.Name)
	s.mu.Unlock()
	s.signal()
}

func (s *state) remove(name model.NodeName, addr string) {
	s.mu.Lock()
	if refused := s.gone[name]; refused.Outdated { // it may return upgraded
		refused.Outdated = false
		s.gone[name] = refused
	} else if len(s.gone) < maxGone {
		s.gone[name] = goneNode{Gone{Node: s.nodes[name], Since: time.Now()}, addr}
	}
	delete(s.nodes, name)
	delete(s.addrs, name)
	delete(s.toJoin, name)
	s.mu.Unlock()
	s.signal()
}

func (s *state) signal() {
	select {
	case s.dirty <- struct{}{}:
	default:
	}
}

// noteIncarnation records the incarnation with which a node answered a probe.
func (s *state) noteIncarnation(name model.NodeName, incarnation uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if n, ok := s.nodes[name]; ok && n.Incarnation != incarnation {
		s.noteRestart(name)
	}
}

// noteRestart decides whether this node joins one that restarted. One join tells the restarted
// node about all others, and it must answer every join, so only about maxJoiners nodes join it.
// This node may have learned of the restart from others, so the restarted node may not know this
// one. It must be called with s.mu held.
func (s *state) noteRestart(name model.NodeName) {
	if rand.IntN(max(len(s.nodes), maxJoiners)) < maxJoiners {
		s.toJoin[name] = true
	}
}

// noteJoined notes that the node at an address was joined.
func (s *state) noteJoined(addr string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, a := range s.addrs {
		if a == addr {
			delete(s.toJoin, name)
		}
	}
}

// alive lists the nodes by name, without removed ones. Those keep gossiping until the gossip key is
// replaced.
func (s *state) alive() []model.Node {
	s.mu.Lock()
	out := make([]model.Node, 0, len(s.nodes))
	for _, n := range s.nodes {
		if !s.excluded(n) {
			out = append(out, n)
		}
	}
	s.mu.Unlock()
	slices.SortFunc(out, func(a, b model.Node) int { return strings.Compare(string(a.Name), string(b.Name)) })
	return out
}

// joinTargets lists the gossip addresses to join: seeds and former nodes where no node is alive, and
// nodes that restarted.
func (s *state) joinTargets(seeds []string) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	here := map[string]bool{}
	var out []string
	for name, a := range s.addrs {
		if here[a] = true; s.toJoin[name] {
			out = append(out, a)
		}
	}
	for _, a := range seeds {
		if !here[a] && !slices.Contains(out, a) {
			out = append(out, a)
		}
	}
	for _, f := range s.gone {
		if !s.excluded(f.Node) && !here[f.addr] && !slices.Contains(out, f.addr) {
			out = append(out, f.addr)
		}
	}
	return out
}

func (s *state) addrOf(name model.NodeName) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.addrs[name]
}

// isJoined reports whether a node is alive at a gossip address and knows this one.
func (s *state) isJoined(addr string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, a := range s.addrs {
		if a == addr {
			return !s.toJoin[name]
		}
	}
	return false
}

// goneNodes lists, by name, the nodes that left or died and did not return.
func (s *state) goneNodes() []Gone {
	s.mu.Lock()
	defer s.mu.Unlock()
	var out []Gone
	for name, f := range s.gone {
		if !s.excluded(f.Node) {
			f.Name = name // its metadata may never have been readable
			out = append(out, f.Gone)
		}
	}
	slices.SortFunc(out, func(a, b Gone) int { return strings.Compare(string(a.Name), string(b.Name)) })
	return out
}
