package edgeapi

import (
	"context"
	"slices"
	"sync"

	"github.com/streamgate/streamgate/internal/model"
)

// readSlots limits the blocks in memory. A block stays there until it is sent, so an edge behind a slow link would soon
// hold all slots. A node therefore gets another one only while it holds fewer than are free. Safe for concurrent use.
type readSlots struct {
	mu      sync.Mutex // guards the rest
	free    int
	held    map[model.NodeName]int
	waiting []*slotRequest // the oldest first
}

type slotRequest struct {
	node    model.NodeName
	granted chan struct{}
}

func newReadSlots(n int) *readSlots { return &readSlots{free: n, held: map[model.NodeName]int{}} }

// take waits for a slot. Unless it fails, the caller must call release.
func (s *readSlots) take(ctx context.Context, node model.NodeName) error {
	r := &slotRequest{node: node, granted: make(chan struct{})}
	s.mu.Lock()
	if !s.grant(r) {
		s.waiting = append(s.waiting, r)
	}
	s.mu.Unlock()

	select {
	case <-r.granted:
		return nil
	case <-ctx.Done():
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	i := slices.Index(s.waiting, r)
	if i < 0 {
		return nil // granted meanwhile
	}
	s.waiting = slices.Delete(s.waiting, i, i+1)
	return ctx.Err()
}

func (s *readSlots) release(node model.NodeName) {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.free++
	s.held[node]--
	if s.held[node] == 0 {
		delete(s.held, node)
	}

	s.waiting = slices.DeleteFunc(s.waiting, s.grant)
}

// grant gives a request its slot, if its node may have one. The caller holds s.mu.
func (s *readSlots) grant(r *slotRequest) bool {
	if s.held[r.node] >= s.free {
		return false
	}

	s.free--
	s.held[r.node]++
	close(r.granted)
	return true
}
