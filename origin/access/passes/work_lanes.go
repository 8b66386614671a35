package passes

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Work that waits is tried again after a pause that doubles between these: a provider may come back soon, and the
// budget is for a day.
const minRetry, maxRetry = 2 * time.Second, time.Minute

// lane is a kind of work that does not wait for the others. So a long list of gifts delays no claim, and claims
// without a budget delay no cancellation.
type lane int

const (
	contractsLane lane = iota
	giftsLane
	claimsLane
	changesLane
	lanes
)

// width returns how many steps of a lane run at once. Each waits for its block. Nobody is waiting for a gift, so
// gifts take few of the slots in a node's pool.
func (l lane) width() int {
	if l == giftsLane {
		return 16
	}
	return 64
}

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
}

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

// finished is the result of a task's run.
type finished struct {
	id taskID
	result
}

// scheduler starts the tasks of one lane. Only the lane's goroutine uses it.
type scheduler struct {
	width   int
	running int
	tasks   map[taskID]*progress
	// hold pauses the tasks that were there when one was blocked, so that 10,000 gifts do not each find out that the
	// budget is used up. New tasks do not wait for it.
	hold backoff
}

// Run carries out what was asked for, until ctx ends. Transactions that were sent by then may still get into a block;
// the next run finds out.
func (s *Service) Run(ctx context.Context) error {
	var workers sync.WaitGroup
	for chain := range s.cfg.Payers {
		for l := range lanes {
			workers.Go(func() { s.runLane(ctx, chain, l) })
		}
	}
	workers.Wait()
	return nil
}

func (s *Service) runLane(ctx context.Context, chain model.ChainID, l lane) {
	var steps sync.WaitGroup
	defer steps.Wait()
	plan := scheduler{width: l.width(), tasks: map[taskID]*progress{}}
	results := make(chan finished, plan.width)
	for ctx.Err() == nil {
		began := time.Now()
		tasks, changed := s.tasks(chain, l)
		due, next := plan.pick(began, tasks)
		for _, t := range due {
			steps.Go(func() { results <- finished{t.id, t.run(ctx)} })
		}
		// A scan reads all passes. However many there are, and however often they change, it takes a tenth of the time.
		time.Sleep(9 * time.Since(began))
		select {
		case <-ctx.Done():
		case <-changed:
		case <-time.After(time.Until(next)):
		case first := <-results:
			plan.finish(time.Now(), first)
			for len(results) > 0 {
				plan.finish(time.Now(), <-results)
			}
			s.mu.Lock()
			s.notify()
			s.mu.Unlock()
		}
	}
}

// pick returns the tasks to start now, and when the next one is due at the latest.
func (s *scheduler) pick(now time.Time, tasks []task) (due []task, next time.Time) {
	next = now.Add(maxRetry) // a sale becomes due by the clock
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
		switch {
		case p.running:
		case startAt.After(now) && startAt.Before(next):
			next = startAt
		case !startAt.After(now) && s.running < s.width:
			p.running = true
			s.running++
			due = append(due, t)
		}
	}
	maps.DeleteFunc(s.tasks, func(_ taskID, p *progress) bool {
		gone := !p.listed && !p.running
		p.listed = false
		return gone
	})
	return due, next
}

// finish takes in the result of a task.
func (s *scheduler) finish(now time.Time, f finished) {
	s.running--
	if f.result == advanced {
		delete(s.tasks, f.id)
		s.hold = backoff{}
		return
	}
	p := s.tasks[f.id]
	p.running = false
	p.extend(now)
	if f.result != blocked {
		return
	}
	if !s.hold.until.After(now) {
		s.hold.extend(now)
	}
	for _, other := range s.tasks {
		other.isNew = false
	}
}

// tasks lists what waits in a lane. The channel is closed when that may have changed.
func (s *Service) tasks(chain model.ChainID, l lane) (out []task, changed <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.collections {
		add := func(id taskID, version int, run func(context.Context) result) {
			out = append(out, task{id, version + c.reorgs, run})
		}
		switch {
		case c.Chain != chain:
		case l == contractsLane && c.State.open():
			add(taskID{contract: c.Contract}, 0, func(ctx context.Context) result { return s.deploy(ctx, c) })
		case c.State != Done:
		case l == contractsLane:
			for _, one := range c.sales {
				if one.due() {
					add(taskID{contract: one.Contract}, c.saleNews, func(ctx context.Context) result { return s.advanceSale(ctx, c, one) })
				}
			}
		default:
			for _, p := range c.waiting(l) {
				add(taskID{c.Contract, p.Number}, p.last().Seq, func(ctx context.Context) result { return s.advance(ctx, c, p) })
			}
		}
	}
	if l == contractsLane && s.factories[chain] == Waiting {
		out = append(out, task{run: func(ctx context.Context) result { return s.deployFactory(ctx, chain) }})
	}
	return out, s.changed
}

// waiting lists the passes in a lane that no worker has. Gifts are in the order of their list.
func (c *collection) waiting(l lane) (out []*pass) {
	for _, p := range c.passes {
		if p.lane() == l && !c.busy[p.Number] {
			out = append(out, p)
		}
	}
	if l == giftsLane {
		slices.SortFunc(out, func(a, b *pass) int { return cmp.Compare(a.Number, b.Number) })
	}
	return out
}

// lane returns where the next step of a pass runs, or lanes if it has none.
func (p *pass) lane() lane {
	switch i := p.next(); {
	case i >= 0 && p.Changes[i].Kind == move && p.Changes[i].Transaction == "" && !p.leaving():
		return claimsLane // it may have to wait for their budget
	case i >= 0:
		return changesLane
	case !p.State.open():
		return lanes
	case p.order != nil:
		return claimsLane
	}
	return giftsLane
}

// advance takes the next step of a pass.
func (s *Service) advance(ctx context.Context, c *collection, p *pass) result {
	s.mu.Lock()
	w, was := s.newWork(c), *p
	if was.lane() == lanes || c.busy[was.Number] {
		s.mu.Unlock()
		return idle
	}
	c.busy[was.Number] = true
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(c.busy, was.Number)
	}()
	if was.State.open() {
		return w.mint(ctx, was)
	}
	return w.change(ctx, was)
}
