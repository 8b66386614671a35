package verdict

import (
	"sync"

	"github.com/streamgate/streamgate/internal/model"
)

// Standing is the state of this node's trial. Safe for concurrent use.
type Standing struct {
	mu      sync.Mutex // guards the rest
	trial   model.Trial
	changed chan struct{}
}

// NewStanding makes a Standing at a stage.
func NewStanding(stage model.TrialStage) *Standing {
	return &Standing{trial: model.Trial{Stage: stage}, changed: make(chan struct{})}
}

// Trial returns the state, and a channel that is closed when it changes.
func (s *Standing) Trial() (model.Trial, <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.trial, s.changed
}

// Set changes the state.
func (s *Standing) Set(t model.Trial) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t != s.trial {
		s.trial = t
		close(s.changed)
		s.changed = make(chan struct{})
	}
}
