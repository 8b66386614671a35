package passes

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/due"
)

// worker sends the transactions that the other subjects have asked for.
type worker struct{ *registry }

// Work that waits is tried again after a pause between these: a provider may come back soon, and the budget is for a day.
const minRetry, maxRetry = 2 * time.Second, time.Minute

// taskID names what a task is for: a contract, or one of its passes.
type taskID struct {
	contract model.Address
	number   int64
}

// task gets a new version when more is asked for.
type task = due.Task[taskID]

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
	var running sync.WaitGroup
	for chain := range s.cfg.Payers {
		for l := range lanes {
			running.Go(func() { s.runLane(ctx, chain, l) })
		}
	}
	running.Go(func() { s.adoptions.Run(ctx) })
	running.Wait()
	return nil
}

func (s worker) runLane(ctx context.Context, chain model.ChainID, l lane) {
	scheduler := due.New(due.Config[taskID]{
		Tasks: func(yield func(task) bool) { slices.Values(s.tasks(chain, l))(yield) },
		Width: l.width(), Retry: due.Backoff{Min: minRetry, Max: maxRetry}, Finished: s.notifyOfSteps,
		Batches: l.batches(), RunBatch: s.mintBatch, Gather: min(s.cfg.Payers[chain].BlockTime()/2, maxGather),
		Rescan: time.Minute, // sales and roles become due by the clock
	})

	s.mu.Lock()
	s.lanes = append(s.lanes, scheduler.Signal)
	s.mu.Unlock()
	scheduler.Run(ctx)
}

func (s worker) mintBatch(ctx context.Context, ids []taskID) []due.Result {
	numbers := make([]int64, len(ids))
	for i, id := range ids {
		numbers[i] = id.number
	}
	return s.advance(ctx, ids[0].contract, (*pass).fitsBatch, numbers...)
}

// notifyOfSteps wakes the workers, and the requests that wait for them.
func (s worker) notifyOfSteps() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.notify()
	close(s.stepped)
	s.stepped = make(chan struct{})
}

// tasks lists what waits in a lane.
func (s worker) tasks(chain model.ChainID, l lane) (out []task) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var askedAt []time.Time
	for _, c := range s.collections {
		add := func(id taskID, version int, run func(context.Context) due.Result) {
			out = append(out, task{ID: id, Version: version + c.reorgs, Run: run})
		}
		switch {
		case c.Chain != chain:
		case l == contractsLane && c.State.open():
			add(taskID{contract: c.Contract}, 0, func(ctx context.Context) due.Result { return s.deploy(ctx, c) })
		case c.State != Done:
		case l == contractsLane:
			if c.wantsBatches() {
				add(taskID{c.Contract, batchesTask}, 0, func(ctx context.Context) due.Result { return s.setUpBatches(ctx, c) })
			}
			if c.profile != nil && c.profile.State.open() {
				add(taskID{c.Contract, profileTask}, c.profile.Version, func(ctx context.Context) due.Result { return s.writeProfile(ctx, c) })
			}
			for _, one := range c.sales {
				if one.due() {
					add(taskID{contract: one.Contract}, c.saleNews, func(ctx context.Context) due.Result { return s.advanceSale(ctx, c, one) })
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
		out = append(out, task{Run: func(ctx context.Context) due.Result { return s.deployFactory(ctx, chain) }})
	}
	s.noteWaiting(chain, l, askedAt)
	return out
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
				links += c.tally.openLinks + len(c.holds)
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
		t := task{ID: taskID{c.Contract, p.Number}, Version: p.last().Seq + c.reorgs}
		switch {
		case p.fitsBatch() && awaitsBatches:
			continue
		case p.fitsBatch() && c.batches == batchesOn:
			t.Batch = taskID{contract: c.Contract}
			t.BatchSize = size
		default:
			t.Run = func(ctx context.Context) due.Result {
				return s.advance(ctx, c.Contract, func(p *pass) bool { return p.lane() != lanes }, t.ID.number)[0]
			}
		}
		out = append(out, t)
	}
	return out
}

// waiting lists the passes in a lane that no worker has, in the order in which they were asked for.
func (c *collection) waiting(l lane) (out []*pass) {
	for _, p := range c.tally.unfinished {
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
func (s worker) advance(ctx context.Context, contract model.Address, isDue func(*pass) bool, numbers ...int64) []due.Result {
	s.mu.Lock()
	c := s.collections[contract]
	w := s.newWork(c)
	var copies []pass
	var places []int // of the copies in numbers
	for i, n := range numbers {
		if isDue(c.passes[n]) && !c.busy[n] {
			c.busy[n] = true
			copies, places = append(copies, *c.passes[n]), append(places, i)
		}
	}
	s.mu.Unlock()

	results := slices.Repeat([]due.Result{due.Idle}, len(numbers))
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
