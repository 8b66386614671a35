package passes

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

const (
	// crowd is how many passes of a collection must wait before batches are worth two transactions to set them up. A
	// node's pool may hold no more single ones.
	crowd = 16
	// shrinkBy divides a batch that is too dear.
	shrinkBy = 4
	// maxGather limits how long passes wait for others to share a transaction.
	maxGather = 2 * time.Second
	// batchesTask is the number in the id of the task that sets them up. No pass has it.
	batchesTask = -1
)

// batching is whether a collection's passes are minted in batches, through contracts/src/PassMinter.sol.
type batching int

const (
	batchesUntried batching = iota // a crowd waits for the first attempt to set them up
	batchesOn
	batchesOff // they have failed, and are set up again while passes are minted one by one
)

// wantsBatches reports whether batches should be set up now.
func (c *collection) wantsBatches() bool {
	if c.batches == batchesOn {
		return false
	}
	waiting := 0
	for _, p := range c.tally.unfinished {
		if p.fitsBatch() {
			waiting++
		}
	}
	return waiting >= crowd
}

// fitsBatch reports whether a pass waits for nothing but its minting.
func (p *pass) fitsBatch() bool { return p.State.open() && p.next() < 0 && !p.alone && !p.free }

// batchSize returns how many passes a batch may have on a chain.
func (s *registry) batchSize(chain model.ChainID) int {
	return cmp.Or(s.cfg.Payers[chain].Funds().BatchSize, crowd) // it is 0 until the chain's prices are known
}

// setUpBatches deploys the minter if the chain has none, and lets it mint in a collection.
func (s worker) setUpBatches(ctx context.Context, c *collection) due.Result {
	err := s.deployShared(ctx, c.Chain, "minter", func(log model.PaymentLog) error { return c.payer.DeployMinter(ctx, c.Contract, log) })
	if err == nil {
		key := fmt.Sprintf("minter/%d/%s", c.Chain, c.Contract)
		err = s.pay(ctx, c.Chain, key, func(log model.PaymentLog) error { return c.payer.GrantMinter(ctx, c.Contract, log) })
	}

	if ctx.Err() != nil {
		return due.Idle
	}
	if err != nil {
		s.stopBatches(c, err)
		return due.Idle
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	c.batches = batchesOn
	return due.Advanced
}

func (s *registry) stopBatches(c *collection, cause error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c.batches != batchesOff {
		s.cfg.Log.Warn("passes are minted one by one", zap.Stringer("contract", c.Contract), zap.Error(cause))
	}
	c.batches = batchesOff
}

// mintTogether mints as many passes with one transaction as the money allows. It leaves those undecided that it has
// no room for, and those that need a closer look.
func (w work) mintTogether(ctx context.Context, all []*firstMint) {
	block, plain, err := w.leaveOutUnusual(ctx, all)
	some, out := plain, model.Outcome{}
	for err == nil && len(some) > 1 {
		if out, err = w.payForBatch(ctx, block, some); !isTooDear(out, err) {
			break
		}
		some, err = some[:max(1, len(some)/shrinkBy)], nil
	}
	if err == nil && len(some) == 1 {
		w.mintAlone(ctx, some[0])
		if !isTooDear(some[0].out, some[0].err) {
			return
		}
		some, err = plain, some[0].err // the others would fare no better
	}
	if isFinal(err) { // single transactions will show whose fault that is
		w.stopBatches(w.c, err)
		w.setAlone(some...)
		return
	}
	for _, m := range some {
		if err == nil && !m.isIn(out) { // somebody has taken its id meanwhile
			w.setAlone(m)
			continue
		}
		m.decide(out, err)
	}
}

// isTooDear reports whether a payment was not begun for a reason that may not apply to a smaller one.
func isTooDear(out model.Outcome, err error) bool {
	refused := fault.KindOf(err) == fault.TooMany || errors.Is(err, model.ErrNoFunds) || errors.Is(err, model.ErrRejected)
	return refused && out.State == model.PaymentVoid
}

// leaveOutUnusual returns the passes that can simply be minted after the newest block. With an error it returns all.
func (w work) leaveOutUnusual(ctx context.Context, all []*firstMint) (block model.BlockRef, plain []*firstMint, err error) {
	var newest uint64
	for _, m := range all {
		newest = max(newest, m.Block)
	}
	block, past, err := w.readPast(ctx, newest)
	if err != nil {
		return block, all, err
	}
	mintable, err := w.c.payer.Mintable(ctx, w.batchOf(block, all))
	if err != nil {
		return block, all, err
	}
	for i, m := range all {
		if mintable[i] && !past.Burnt[m.id()] {
			plain = append(plain, m)
		} else {
			w.setAlone(m)
		}
	}
	return block, plain, nil
}

func (w work) batchOf(block model.BlockRef, all []*firstMint) model.PassBatch {
	batch := model.PassBatch{Contract: w.c.Contract, Block: block}
	for _, m := range all {
		batch.Passes = append(batch.Passes, model.NewPass{ID: m.id(), PassState: m.stateAfter(block)})
	}
	return batch
}

func (w work) payForBatch(ctx context.Context, block model.BlockRef, all []*firstMint) (model.Outcome, error) {
	job := sponsor.Job{Key: "batch/" + rand.Text(), Chain: w.c.Chain}
	if all[0].order != nil { // a lane has only claims, or only gifts
		job.Claim = job.Key
	}
	for _, m := range all {
		job.Parts = append(job.Parts, jobKey(w.c.Contract, m.Number))
	}
	return w.cfg.Ledger.Pay(ctx, job, w.noteSent(all...), func(log model.PaymentLog) error {
		return w.c.payer.MintAll(ctx, w.batchOf(block, all), log)
	})
}

// setAlone keeps passes out of later batches.
func (w work) setAlone(all ...*firstMint) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, m := range all {
		w.c.passes[m.Number].alone = true
	}
}
