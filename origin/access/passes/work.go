package passes

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/sponsor"
)

const (
	// atOnce is how many transactions of a lane are on their way into a block.
	atOnce = 16
	// Work that waits is tried again after a pause that doubles between these: a provider may come back soon, and
	// the budget is for a day.
	minRetry, maxRetry = 2 * time.Second, time.Minute
)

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

// result is what came of a step.
type result int

const (
	advanced result = iota
	idle            // it must wait
	blocked         // it must wait, and so must the rest of its lane
)

// task takes one step.
type task func(context.Context) result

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
	pause := minRetry
	for ctx.Err() == nil {
		tasks, changed := s.tasks(chain, l)
		if s.work(ctx, tasks) {
			s.mu.Lock()
			s.notify()
			s.mu.Unlock()
		}
		select {
		case <-ctx.Done():
		case <-changed:
			pause = minRetry
		case <-time.After(pause):
			pause = min(2*pause, maxRetry)
		}
	}
}

// work runs tasks until one is blocked, and reports whether any has advanced.
func (s *Service) work(ctx context.Context, tasks []task) bool {
	var running errgroup.Group
	var stop, progress atomic.Bool
	running.SetLimit(atOnce)
	for i, run := range tasks {
		running.Go(func() error {
			if ctx.Err() != nil || i >= atOnce && stop.Load() {
				return nil
			}
			if r := run(ctx); r == advanced {
				progress.Store(true)
			} else if r == blocked {
				stop.Store(true)
			}
			return nil
		})
	}
	_ = running.Wait() // tasks store their errors
	return progress.Load()
}

// tasks lists what waits in a lane. The channel is closed when that may have changed.
func (s *Service) tasks(chain model.ChainID, l lane) (out []task, changed <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.collections {
		switch {
		case c.Chain != chain:
		case l == contractsLane && c.State.open():
			out = append(out, func(ctx context.Context) result { return s.deploy(ctx, c) })
		case c.State != Done:
		case l == contractsLane:
			for _, one := range c.sales {
				if one.due() {
					out = append(out, func(ctx context.Context) result { return s.advanceSale(ctx, c, one) })
				}
			}
		default:
			for _, p := range c.waiting(l) {
				out = append(out, func(ctx context.Context) result { return s.advance(ctx, c, p) })
			}
		}
	}
	if l == contractsLane && s.factories[chain] == Waiting {
		out = append(out, func(ctx context.Context) result { return s.deployFactory(ctx, chain) })
	}
	return out, s.changed
}

// waiting lists the passes in a lane. Gifts are in the order of their list, and the others in a random one, so that
// a few that are stuck hold up no others.
func (c *collection) waiting(l lane) (out []*pass) {
	for _, p := range c.passes {
		if p.lane() == l {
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
	was := *p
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
		return s.mint(ctx, c, was)
	}
	return s.apply(ctx, c, was)
}

// jobKey names the deployment (number 0) or a gift of a collection in the Ledger.
func jobKey(contract model.Address, number int64) string {
	return "pass/" + contract.String() + "/" + strconv.FormatInt(number, 10)
}

// deploy makes a collection.
func (s *Service) deploy(ctx context.Context, c *collection) result {
	payer := s.cfg.Payers[c.Chain]
	s.mu.Lock()
	was := c.State
	s.mu.Unlock()
	note := func(state State, detail, tx string) {
		s.mu.Lock()
		defer s.mu.Unlock()
		c.State, c.Detail, c.Transaction = state, detail, cmp.Or(tx, c.Transaction)
		s.stored(c, saveCollection(s.cfg.Store, c.Collection))
	}
	job := sponsor.Job{Key: jobKey(c.Contract, 0), Chain: c.Chain}
	out, err := s.cfg.Ledger.Pay(ctx, job, func(tx string) { note(Sent, "", tx) }, func(p payment) (outcome, error) {
		return payer.Deploy(ctx, c.Salt, payer.PassCode(c.Name, c.Symbol), p)
	})
	if err != nil && ctx.Err() != nil {
		return blocked // it stays as it is
	}
	state, detail := after(out, err)
	if state == Failed && was == Sent {
		state = Waiting // the next attempt finds out whether an earlier transaction made it
	}
	note(state, detail, out.Transaction)
	s.cfg.Log.Info("deployment of passes", zap.Stringer("contract", c.Contract), zap.Uint64("chain", uint64(c.Chain)),
		zap.String("state", string(state)), zap.Error(err))
	if err != nil {
		return idle
	}
	return advanced
}

// after returns the state after an attempt: what the contract refuses fails, and anything else is tried again.
func after(out sponsor.Outcome, err error) (State, string) {
	state := Waiting
	if out.Pending {
		state = Sent
	}
	switch kind := fault.KindOf(err); {
	case err == nil:
		return Done, ""
	case strings.Contains(err.Error(), "insufficient funds"), strings.Contains(err.Error(), "exceeds allowance"):
		return state, "the operator's account has insufficient funds: ask the operator to top it up"
	case kind == fault.TooMany:
		return state, "the operator's daily budget is used up: this continues tomorrow"
	case !out.Pending && (kind == fault.Conflict || kind == fault.Invalid || kind == fault.Unsupported):
		return Failed, fault.Public(err)
	}
	return state, fault.Public(err)
}

// unlessSent makes the error of a pending or reverted transaction temporary: the next attempt reads the chain again.
func unlessSent(out outcome, err error) error {
	if err != nil && (out.Pending || out.Cost != nil) {
		return fault.As("origin/access/passes", fault.Unavailable, err)
	}
	return err
}

// stored logs the error of a worker's write, and reports whether there was none. The chain tells the next attempt
// what became of the step.
func (s *Service) stored(c *collection, err error) bool {
	if err != nil {
		s.cfg.Log.Error("state of passes not stored", zap.Stringer("contract", c.Contract), zap.Error(err))
	}
	return err == nil
}
