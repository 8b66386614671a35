// Package operate serves operators: it reports the status of nodes and makes them drain.
//
// Every node runs a Service, and an origin's Client asks all of them. A node that does not answer is
// listed with the error. The parts of a node follow its drain Switch, which is off after a restart.
package operate

import (
	"sync"
	"sync/atomic"
)

// Switch says whether this node is draining. Safe for concurrent use.
type Switch struct {
	on atomic.Bool

	mu      sync.Mutex // guards the rest
	causes  map[string]bool
	changed chan struct{}
}

// NewSwitch makes a Switch that is off.
func NewSwitch() *Switch { return &Switch{causes: map[string]bool{}, changed: make(chan struct{})} }

// Draining reports whether this node is sending its viewers away.
func (s *Switch) Draining() bool { return s.on.Load() }

// Changed returns a channel that is closed when Draining changes. Call it before Draining, or you may
// miss a change in between.
func (s *Switch) Changed() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.changed
}

// Set turns an operator's drain on or off.
func (s *Switch) Set(draining bool) { s.SetFor("operator", draining) }

// SetFor adds or removes one cause of draining. The node drains while it has any.
func (s *Switch) SetFor(cause string, on bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if delete(s.causes, cause); on {
		s.causes[cause] = true
	}
	if draining := len(s.causes) > 0; s.on.Swap(draining) != draining {
		close(s.changed)
		s.changed = make(chan struct{})
	}
}
