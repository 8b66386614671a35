package passes

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Work that waits is tried again after a pause that doubles between these: a provider may come back soon, and the
// budget is for a day.
const minRetry, maxRetry = 2 * time.Second, time.Minute

// result is what came of a step.
type result int

const (
	advanced result = iota
	idle            // it must wait
	blocked         // it must wait, and the rest of its lane would fare no better
)

// taskID names what a task is for: a contract, or one of its passes.
type taskID struct {
	contract model.Address
	number   int64
}

// task takes the next step for something.
type task struct {
	id      taskID
	version int // changes when more is asked for, which ends its pause
	run     func(context.Context) result
	// batchSize is above 0 for a minting that may be run with others of its contract, up to so many. It has no run.
	batchSize int
}

// group is the tasks that run together: one, or a batch.
type group []task

func (g group) isBatch() bool { return g[0].batchSize > 0 }

// backoff is a pause that doubles.
type backoff struct {
	pause time.Duration
	until time.Time
}

func (b *backoff) extend(now time.Time) {
	b.pause = min(max(2*b.pause, minRetry), maxRetry)
	b.until = now.Add(b.pause)
}

// progress is what a lane knows about one of its tasks.
type progress struct {
	backoff
	version int
	running bool
	isNew   bool // it was asked for after the lane was last blocked
	listed  bool // by the last scan
}

// finished is a group that has run, with a result for each task.
type finished struct {
	group
	results []result
}

// scheduler starts the tasks of one lane. Only the lane's goroutine uses it.
type scheduler struct {
	singles, batches int // how many more may run now
	tasks            map[taskID]*progress
	// hold pauses the tasks that were there when one was blocked, so that 10,000 gifts do not each find out that the
	// budget is used up. New tasks do not wait for it.
	hold backoff
	// After a batch that was not full, the next such batch of its contract gathers passes for a while.
	gather      time.Duration
	gatherUntil map[model.Address]time.Time
}

// pick returns the tasks to start now, and when the next one is due at the latest.
func (s *scheduler) pick(now time.Time, tasks []task) (due []group, next time.Time) {
	filling := map[model.Address]int{} // where in due each contract has its newest batch
	next = now.Add(maxRetry)           // a sale becomes due by the clock
	for _, t := range tasks {
		p := s.tasks[t.id]
		if p == nil || (p.version != t.version && !p.running) {
			p = &progress{version: t.version, isNew: true}
			s.tasks[t.id] = p
		}
		p.listed = true
		startAt := p.until
		if !p.isNew {
			startAt = later(startAt, s.hold.until)
		}
		batch, hasBatch := filling[t.id.contract]
		switch {
		case p.running:
		case startAt.After(now):
			next = earlier(next, startAt)
		case hasBatch && len(due[batch]) < t.batchSize:
			p.running = true
			due[batch] = append(due[batch], t)
		case t.batchSize > 0 && s.batches > 0:
			p.running = true
			s.batches--
			filling[t.id.contract] = len(due)
			due = append(due, group{t})
		case t.batchSize == 0 && s.singles > 0:
			p.running = true
			s.singles--
			due = append(due, group{t})
		}
	}
	maps.DeleteFunc(s.tasks, func(_ taskID, p *progress) bool {
		gone := !p.listed && !p.running
		p.listed = false
		return gone
	})
	due = slices.DeleteFunc(due, func(g group) bool {
		until := s.letGather(now, g)
		if until.IsZero() {
			return false
		}
		next = earlier(next, until)
		return true
	})
	return due, next
}

// letGather puts a picked group back if it should wait for more passes, and returns until when; zero if it starts.
func (s *scheduler) letGather(now time.Time, g group) time.Time {
	if len(g) >= g[0].batchSize {
		return time.Time{}
	}
	contract := g[0].id.contract
	if !s.gatherUntil[contract].After(now) {
		s.gatherUntil[contract] = now.Add(s.gather)
		return time.Time{}
	}
	s.batches++
	for _, t := range g {
		s.tasks[t.id].running = false
	}
	return s.gatherUntil[contract]
}

// finish takes in the results of a group.
func (s *scheduler) finish(now time.Time, f finished) {
	if f.isBatch() {
		s.batches++
	} else {
		s.singles++
	}
	for i, t := range f.group {
		if f.results[i] == advanced {
			delete(s.tasks, t.id)
			s.hold = backoff{}
			continue
		}
		s.tasks[t.id].running = false
		s.tasks[t.id].extend(now)
	}
	if !slices.Contains(f.results, blocked) {
		return
	}
	if !s.hold.until.After(now) {
		s.hold.extend(now)
	}
	for _, other := range s.tasks {
		other.isNew = false
	}
}

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}
