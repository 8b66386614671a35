// Package due runs the shop's background work when it is due, and retries what fails: transactions, events from Stripe,
// paid orders and emails.
//
// It stores nothing. Each owner keeps its own rows and lists what waits, so a restart loses only the pauses.
package due

import (
	"cmp"
	"context"
	"iter"
	"sync"
	"time"
)

const (
	// maxHold limits how long a Blocked task holds up the others.
	maxHold = time.Minute
	// maxRest limits the rest after a scan, which may only have been waiting for its owner's lock.
	maxRest = time.Second
)

// Result is what came of a task.
type Result int

// The results of a task.
const (
	Advanced Result = iota // if it is still listed, it runs again when it is due
	Idle                   // it must pause
	Blocked                // it must pause, and the other tasks would fare no better
)

// Task takes the next step for something.
type Task[ID comparable] struct {
	ID        ID  // no two tasks with the same one run at once
	Version   int // a new one ends its pause
	NotBefore time.Time
	Run       func(context.Context) Result

	// A task with a BatchSize has no Run. Up to so many with the same Batch go to Config.RunBatch together.
	BatchSize int
	Batch     ID
}

// Config configures a Scheduler. It needs Tasks, and Width or Batches.
type Config[ID comparable] struct {
	// Tasks lists what waits, the most urgent first. It may hold a lock meanwhile.
	Tasks    iter.Seq[Task[ID]]
	Width    int           // how many single tasks run at once
	Retry    Backoff       // required if a task can pause
	Rescan   time.Duration // how often Tasks is called without a reason; 0 for hourly
	Finished func()        // is called after some tasks have run

	Batches  int // how many run at once
	RunBatch func(context.Context, []ID) []Result
	// Gather is the least time between two batches of a kind that are not full.
	Gather time.Duration
}

// Scheduler runs the tasks of one owner. Any goroutine may call Wake, but only one the other methods.
type Scheduler[ID comparable] struct {
	Signal // the owner wakes it when its tasks have changed

	plan    plan[ID]
	running sync.WaitGroup
	results chan finished[ID] // has room for all that run
}

// New returns a Scheduler, which the caller must run.
func New[ID comparable](cfg Config[ID]) *Scheduler[ID] {
	cfg.Rescan = cmp.Or(cfg.Rescan, time.Hour)
	return &Scheduler[ID]{Signal: NewSignal(), results: make(chan finished[ID], cfg.Width+cfg.Batches),
		plan: plan[ID]{cfg: cfg, tasks: map[ID]*progress{}, gatherUntil: map[ID]time.Time{}}}
}

// Run runs tasks until ctx ends, and waits for them.
func (s *Scheduler[ID]) Run(ctx context.Context) {
	defer s.Wait()

	for ctx.Err() == nil {
		began := time.Now()
		next := s.Step(ctx, began)

		// However many tasks there are, and however often they change, scanning them takes about a tenth of the time.
		time.Sleep(min(9*time.Since(began), maxRest))
		s.sleep(ctx, time.Until(next))
	}
}

// Step takes in the results so far, starts the tasks that are due, and returns when the next step is.
func (s *Scheduler[ID]) Step(ctx context.Context, now time.Time) time.Time {
	cfg := &s.plan.cfg
	ended := len(s.results)
	for range ended {
		s.plan.finish(now, <-s.results)
	}
	if ended > 0 && cfg.Finished != nil {
		cfg.Finished()
	}

	groups, next := s.plan.pick(now)
	for _, g := range groups {
		s.running.Go(func() {
			if g.BatchSize > 0 {
				s.results <- finished[ID]{g, cfg.RunBatch(ctx, g.ids)}
			} else {
				s.results <- finished[ID]{g, []Result{g.Run(ctx)}}
			}
			s.Wake()
		})
	}
	return next
}

// Wait waits for the tasks that have started, and reports whether the next Step has results to take in.
func (s *Scheduler[ID]) Wait() bool {
	s.running.Wait()
	return len(s.results) > 0
}
