// Package operate serves operators: it reports the status of nodes and makes them drain.
//
// Every node runs a Service, and an origin's Client asks all of them. A node that does not answer is
// listed with the error. The parts of a node follow its drain Switch, which is on while any cause holds.
package operate

import (
	"sync"
	"sync/atomic"
	"time"
)

// Causes of a drain, for SetFor.
const (
	ByOperator = "operator"
	Stopping   = "stopping"
	Removed    = "removed"
	OnTrial    = "trial"
)

// Switch says whether this node is draining. Safe for concurrent use.
type Switch struct {
	on atomic.Bool

	mu      sync.Mutex // guards the rest
	causes  map[string]bool
	since   time.Time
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
func (s *Switch) Set(draining bool) { s.SetFor(ByOperator, draining) }

// SetFor adds or removes one cause of draining. The node drains while it has any.
func (s *Switch) SetFor(cause string, on bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if delete(s.causes, cause); on {
		s.causes[cause] = true
	}
	if draining := len(s.causes) > 0; s.on.Swap(draining) != draining {
		s.since = time.Now()
		close(s.changed)
		s.changed = make(chan struct{})
	}
}

// Has reports whether the node drains for this cause.
func (s *Switch) Has(cause string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.causes[cause]
}

// Only reports whether the node drains for this cause and no other.
func (s *Switch) Only(cause string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.causes[cause] && len(s.causes) == 1
}

// Since returns when Draining last changed.
func (s *Switch) Since() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.since
}

// Progress says whether the viewers of a draining node have left.
type Progress struct {
	Players int    `json:"players"` // that have made a request lately
	Done    bool   `json:"done"`    // waiting longer would help no viewer
	Reason  string `json:"reason"`  // why it is done, or what it waits for
}
