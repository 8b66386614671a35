package verdict

import (
	"context"
	"sync"
	"time"
)

const (
	sampleEvery = 200 * time.Millisecond
	// stalledAfter is the time between two samples from which the process counts as stopped, as by a paused virtual machine.
	stalledAfter = 3 * sampleEvery
)

// CPU returns how long the threads of this process have run, and how long they have waited for a processor.
type CPU func() (ran, waited time.Duration)

// starvation measures how long this process lacks CPU time. That tells a busy machine from a release that hangs, whose
// threads do not ask for any. Safe for concurrent use.
type starvation struct {
	cpu     CPU
	serving func() bool // whether real work can explain that the process uses a whole processor

	mu                 sync.Mutex // guards the rest
	sampled            time.Time  // zero unless run is running
	ran, waited, total time.Duration
}

// run measures until ctx ends.
func (s *starvation) run(ctx context.Context) {
	s.mu.Lock()
	s.sampled = time.Now()
	s.ran, s.waited = s.cpu()
	s.mu.Unlock()
	for pause(ctx, sampleEvery) {
		s.read()
	}
	s.mu.Lock()
	s.sampled = time.Time{}
	s.mu.Unlock()
}

// read returns the total so far.
func (s *starvation) read() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	elapsed := time.Since(s.sampled)
	if s.sampled.IsZero() || elapsed < sampleEvery/2 {
		return s.total
	}
	ran, waited := s.cpu()
	spinning := ran-s.ran >= elapsed*4/5 && !s.serving()
	if !spinning && (elapsed >= stalledAfter || waited-s.waited >= elapsed/2) {
		s.total += elapsed
	}
	s.sampled, s.ran, s.waited = s.sampled.Add(elapsed), ran, waited
	return s.total
}

// pause waits, and returns false if ctx has ended.
func pause(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err() == nil
}
