package passes

import (
	"context"
	"math/big"
	"strconv"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/sponsor"
)

const (
	// atOnce is how many passes of a chain are on their way into a block.
	atOnce = 16
	// retryAfter is the pause after which waiting ones are tried again: the budget is for a day, and a provider may
	// come back.
	retryAfter = time.Minute
)

// Run carries out what was asked for, until ctx ends. Transactions that were sent by then may still get into a block;
// the next run finds out.
func (s *Service) Run(ctx context.Context) error {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-s.wake:
		case <-timer.C:
		}
		var chains sync.WaitGroup
		for chain, payer := range s.cfg.Payers {
			chains.Go(func() { s.work(ctx, chain, payer) })
		}
		chains.Wait()
		timer.Reset(retryAfter)
	}
}

// work carries out what waits on a chain. It stops at the first obstacle that concerns all, such as an empty budget.
func (s *Service) work(ctx context.Context, chain model.ChainID, payer Payer) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	var gifts sync.WaitGroup
	defer gifts.Wait()
	places := make(chan struct{}, atOnce)
	for _, c := range s.open(chain) {
		if c.State != Done && !s.deploy(ctx, payer, c) {
			continue
		}
		for _, g := range s.waiting(c) {
			select {
			case places <- struct{}{}:
			case <-ctx.Done():
				return
			}
			gifts.Go(func() {
				defer func() { <-places }()
				if !s.give(ctx, payer, c, g) {
					stop()
				}
			})
		}
	}
}

// open lists the collections of a chain that are not finished.
func (s *Service) open(chain model.ChainID) (out []*collection) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.collections {
		if c.Chain == chain && c.State != Failed && (c.State != Done || c.summary().Given.Waiting > 0) {
			out = append(out, c)
		}
	}
	return out
}

func (s *Service) waiting(c *collection) (out []*Gift) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, g := range c.gifts {
		if g.State == Waiting || g.State == Sent {
			out = append(out, g)
		}
	}
	return out
}

// deploy makes a collection. It returns false if its passes must wait.
func (s *Service) deploy(ctx context.Context, payer Payer, c *collection) bool {
	late := c.State == Sent // an earlier transaction may still get into a block
	err := s.pay(c.Chain, func(approve func(*big.Int) error) (*big.Int, error) {
		return payer.Deploy(ctx, c.Salt, c.Name, c.Symbol, approve, func(tx string) {
			s.change(c, nil, func() { c.State, c.Transaction = Sent, tx })
		})
	})
	if err != nil && ctx.Err() != nil {
		return false // it stays as it is
	}
	s.change(c, nil, func() {
		if c.State, c.Detail = after(c.State, err); c.State == Failed && late {
			c.State = Waiting // the next attempt finds out whether the earlier transaction made it
		}
	})
	s.cfg.Log.Info("deployment of passes", zap.Stringer("contract", c.Contract), zap.Uint64("chain", uint64(c.Chain)), zap.String("state", string(c.State)), zap.Error(err))
	return err == nil
}

// give mints a pass. It returns false if the others need not be tried now.
func (s *Service) give(ctx context.Context, payer Payer, c *collection, g *Gift) bool {
	id := strconv.Itoa(g.Number)
	late := g.State == Sent // before a restart, or the wait for its block was too long
	minted := func() bool {
		owner, err := payer.OwnerOf(ctx, c.Contract, id)
		return err == nil && !owner.IsZero()
	}
	if late && minted() {
		s.change(c, g, func() { g.State, g.Detail = Done, "" })
		return true
	}
	err := s.pay(c.Chain, func(approve func(*big.Int) error) (*big.Int, error) {
		return payer.Mint(ctx, c.Contract, g.Wallet, id, approve, func(tx string) {
			s.change(c, g, func() { g.State, g.Transaction, g.Detail = Sent, tx, "" })
		})
	})
	if err != nil && ctx.Err() != nil {
		return false // it stays as it is
	}
	if err != nil && late && minted() {
		err = nil // the earlier transaction got into a block meanwhile
	}
	s.change(c, g, func() { g.State, g.Detail = after(g.State, err) })
	return err == nil || g.State == Failed
}

// after returns the state after an attempt: what the chain refuses fails for good, anything else stays as it was and is
// tried again.
func after(was State, err error) (State, string) {
	switch kind := fault.KindOf(err); {
	case err == nil:
		return Done, ""
	case strings.Contains(err.Error(), "insufficient funds"):
		return was, "the operator's account has insufficient funds: ask the operator to top it up"
	case kind == fault.Conflict, kind == fault.Invalid, kind == fault.Unsupported:
		return Failed, fault.Public(err)
	}
	return was, fault.Public(err)
}

// pay sets aside what a transaction costs at most, and gives the rest back.
func (s *Service) pay(chain model.ChainID, send func(approve func(*big.Int) error) (*big.Int, error)) error {
	var r sponsor.Reservation
	cost, err := send(func(most *big.Int) (err error) {
		r, err = s.cfg.Budget.Take(chain, most)
		return err
	})
	if settled := s.cfg.Budget.Settle(r, cost); settled != nil {
		s.cfg.Log.Error("budget not updated", zap.Uint64("chain", uint64(chain)), zap.Error(settled))
	}
	return err
}

// change changes a collection or one of its gifts, and stores it.
func (s *Service) change(c *collection, g *Gift, do func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	do()
	var err error
	if g != nil {
		err = saveGifts(s.cfg.Store, c.Contract, g)
	} else {
		err = saveCollection(s.cfg.Store, c.Collection)
	}
	if err != nil { // after a restart, the chain tells what became of it
		s.cfg.Log.Error("state of passes not stored", zap.Stringer("contract", c.Contract), zap.Error(err))
	}
}
