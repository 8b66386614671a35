package verdict

import (
	"context"
	"slices"
	"sync"
	"time"
)

const (
	sampleEvery = 200 * time.Millisecond
	// recently is as long as a request waits before it fails. A round ends with such a wait, and only that time tells a hang
	// from load: on a busy machine, the requests before a hang wait for a processor too.
	recently = 2 * time.Second
	// starvedFrom is how much of that time a process must have lacked CPU time to excuse a timeout.
	starvedFrom = recently * 3 / 5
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

	mu          sync.Mutex // guards the rest
	sampled     time.Time  // zero unless run is running
	ran, waited time.Duration
	periods     []period // of starvation, recently
}

type period struct{ from, to time.Time }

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

// read returns for how long the process has lacked CPU time recently.
func (s *starvation) read() (total time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	if elapsed := now.Sub(s.sampled); !s.sampled.IsZero() && elapsed >= sampleEvery/2 {
		ran, waited := s.cpu()
		spinning := ran-s.ran >= elapsed*4/5 && !s.serving()
		if !spinning && (elapsed >= stalledAfter || waited-s.waited >= elapsed/2) {
			s.periods = append(s.periods, period{s.sampled, now})
		}
		s.sampled, s.ran, s.waited = now, ran, waited
	}
	s.periods = slices.DeleteFunc(s.periods, func(p period) bool { return now.Sub(p.to) >= recently })
	for _, p := range s.periods {
		total += min(now.Sub(p.from), recently) - now.Sub(p.to)
	}
	return total
}

// pause waits, and returns false if ctx has ended.
func pause(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err() == nil
}
