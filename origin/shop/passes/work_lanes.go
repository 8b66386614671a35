package passes

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// worker sends the transactions that the other subjects have asked for.
type worker struct{ *registry }

// lane is a kind of work that does not wait for the others. So a long list of gifts delays no claim, and claims
// or renewals without a budget delay no cancellation.
type lane int

const (
	contractsLane lane = iota
	giftsLane
	claimsLane
	freeLane // the claims and moves of free passes, which have a smaller budget
	changesLane
	burnsLane // what no budget holds up: taking passes back, and the minting that follows a burn
	lanes
)

// width returns how many steps of a lane run at once. Each waits for its block. Nobody has paid for a gift or
// a free pass, so they take few of the slots in a node's pool.
func (l lane) width() int {
	if l == giftsLane || l == freeLane {
		return 16
	}
	return 64
}

// batches returns how many batches of a lane run at once, besides its single steps. Together they leave burns half of
// the 16 slots that some nodes give an account.
func (l lane) batches() int {
	if l == giftsLane {
		return 2
	}
	return 6
}

// Run carries out what was asked for, until ctx ends. Transactions that were sent by then may still get into a block;
// the next run finds out.
func (s worker) Run(ctx context.Context) error {
	var workers sync.WaitGroup
	for chain := range s.cfg.Payers {
		for l := range lanes {
			workers.Go(func() { s.runLane(ctx, chain, l) })
		}
	}
	workers.Wait()
	return nil
}

func (s worker) runLane(ctx context.Context, chain model.ChainID, l lane) {
	var steps sync.WaitGroup
	defer steps.Wait()
	plan := scheduler{singles: l.width(), batches: l.batches(), tasks: map[taskID]*progress{},
		gather: min(s.cfg.Payers[chain].BlockTime()/2, maxGather), gatherUntil: map[model.Address]time.Time{}}
	results := make(chan finished, l.width()+l.batches())
	for ctx.Err() == nil {
		began := time.Now()
		tasks, changed := s.tasks(chain, l)
		due, next := plan.pick(began, tasks)
		for _, g := range due {
			steps.Go(func() { results <- finished{g, s.runGroup(ctx, g)} })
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
			s.notifyOfSteps()
		}
	}
}

func (s worker) runGroup(ctx context.Context, g group) []result {
	if !g.isBatch() {
		return []result{g[0].run(ctx)}
	}
	numbers := make([]int64, len(g))
	for i, t := range g {
		numbers[i] = t.id.number
	}
	return s.advance(ctx, g[0].id.contract, func(p *pass) bool { return p.fitsBatch() }, numbers...)
}

// notifyOfSteps wakes the workers, and the requests that wait for them.
func (s worker) notifyOfSteps() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.notify()
	close(s.stepped)
	s.stepped = make(chan struct{})
}

// tasks lists what waits in a lane. The channel is closed when that may have changed.
func (s worker) tasks(chain model.ChainID, l lane) (out []task, changed <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var askedAt []time.Time
	for _, c := range s.collections {
		add := func(id taskID, version int, run func(context.Context) result) {
			out = append(out, task{id: id, version: version + c.reorgs, run: run})
		}
		switch {
		case c.Chain != chain:
		case l == contractsLane && c.State.open():
			add(taskID{contract: c.Contract}, 0, func(ctx context.Context) result { return s.deploy(ctx, c) })
		case c.State != Done:
		case l == contractsLane:
			if c.wantsBatches() {
				add(taskID{c.Contract, batchesTask}, 0, func(ctx context.Context) result { return s.setUpBatches(ctx, c) })
			}
			if c.profile != nil && c.profile.State.open() {
				add(taskID{c.Contract, profileTask}, c.profile.Version, func(ctx context.Context) result { return s.writeProfile(ctx, c) })
			}
			for _, one := range c.sales {
				if one.due() {
					add(taskID{contract: one.Contract}, c.saleNews, func(ctx context.Context) result { return s.advanceSale(ctx, c, one) })
				}
			}
		default:
			waiting := c.waiting(l)
			for _, p := range waiting {
				askedAt = append(askedAt, p.AskedAt)
			}
			out = append(out, s.tasksOfPasses(c, waiting)...)
		}
	}
	if l == contractsLane {
		out = append(out, s.roleTasks(chain)...)
	}
	if l == contractsLane && s.factories[chain] == Waiting {
		out = append(out, task{run: func(ctx context.Context) result { return s.deployFactory(ctx, chain) }})
	}
	s.noteWaiting(chain, l, askedAt)
	return out, s.changed
}

// noteWaiting keeps what requests need to know about a lane. askedAt has a time for each pass that no worker has. Needs
// s.mu.
func (s worker) noteWaiting(chain model.ChainID, l lane, askedAt []time.Time) {
	switch l {
	case freeLane:
		s.freeWaiting[chain] = len(askedAt)
	case claimsLane:
		slices.SortFunc(askedAt, time.Time.Compare)
		s.queues[chain] = askedAt
		links := len(askedAt)
		for _, c := range s.collections {
			if c.Chain == chain {
				links += c.openLinks() + len(c.holds)
			}
		}
		s.promiseToLinks(chain, links)
	}
}

// tasksOfPasses returns the tasks for some waiting passes of a collection. Needs s.mu.
func (s worker) tasksOfPasses(c *collection, waiting []*pass) (out []task) {
	awaitsBatches := len(waiting) > 0 && c.batches == batchesUntried && c.wantsBatches()
	size := s.batchSize(c.Chain)
	for _, p := range waiting {
		t := task{id: taskID{c.Contract, p.Number}, version: p.last().Seq + c.reorgs}
		switch {
		case p.fitsBatch() && awaitsBatches:
			continue
		case p.fitsBatch() && c.batches == batchesOn:
			t.batchSize = size
		default:
			t.run = func(ctx context.Context) result {
				return s.advance(ctx, c.Contract, func(p *pass) bool { return p.lane() != lanes }, t.id.number)[0]
			}
		}
		out = append(out, t)
	}
	return out
}

// waiting lists the passes in a lane that no worker has, in the order in which they were asked for.
func (c *collection) waiting(l lane) (out []*pass) {
	for _, p := range c.passes {
		if p.lane() == l && !c.busy[p.Number] {
			out = append(out, p)
		}
	}
	slices.SortFunc(out, func(a, b *pass) int { return cmp.Or(a.AskedAt.Compare(b.AskedAt), cmp.Compare(a.Number, b.Number)) })
	return out
}

// lane returns where the next step of a pass runs, or lanes if it has none.
func (p *pass) lane() lane {
	switch i := p.next(); {
	case i >= 0 && (p.leaving() || p.Changes[i].Phase == minting):
		return burnsLane
	case i >= 0 && p.Changes[i].Kind == move && p.Changes[i].Transaction == "":
		return p.viewersLane() // it may have to wait for their budget
	case i >= 0:
		return changesLane
	case !p.State.open():
		return lanes
	case p.order != nil:
		return p.viewersLane()
	}
	return giftsLane
}

// viewersLane returns the lane of what a viewer asks for.
func (p *pass) viewersLane() lane {
	if p.free {
		return freeLane
	}
	return claimsLane
}

// advance takes the next step of one pass, or mints several. It skips passes that are busy or not due.
func (s worker) advance(ctx context.Context, contract model.Address, due func(*pass) bool, numbers ...int64) []result {
	s.mu.Lock()
	c := s.collections[contract]
	w := s.newWork(c)
	var copies []pass
	var places []int // of the copies in numbers
	for i, n := range numbers {
		if due(c.passes[n]) && !c.busy[n] {
			c.busy[n] = true
			copies, places = append(copies, *c.passes[n]), append(places, i)
		}
	}
	s.mu.Unlock()

	results := slices.Repeat([]result{idle}, len(numbers))
	switch {
	case len(copies) == 0:
	case copies[0].State.open():
		for i, r := range w.mint(ctx, copies) {
			results[places[i]] = r
		}
	default:
		results[0] = w.change(ctx, copies[0])
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range copies {
		delete(c.busy, p.Number)
	}
	return results
}
