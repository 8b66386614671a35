package passes

import (
	"cmp"
	"context"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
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

// work carries out what waits on a chain. After an obstacle that concerns all, such as an empty budget, it starts no more gifts.
func (s *Service) work(ctx context.Context, chain model.ChainID, payer Payer) {
	var gifts sync.WaitGroup
	defer gifts.Wait()
	var blocked, progress atomic.Bool
	places := make(chan struct{}, atOnce)
	for _, c := range s.open(chain) {
		if !s.deploy(ctx, payer, c) {
			continue
		}
		for _, g := range s.waiting(c) {
			select {
			case places <- struct{}{}:
			case <-ctx.Done():
				return
			}
			if blocked.Load() {
				<-places
				break
			}
			gifts.Go(func() {
				defer func() { <-places }()
				if s.give(ctx, payer, c, g) {
					progress.Store(true)
				} else {
					blocked.Store(true)
				}
			})
		}
	}
	if gifts.Wait(); blocked.Load() && progress.Load() {
		s.notify() // the finished ones have returned most of their reservations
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

// jobKey names the deployment (number 0) or a gift of a collection in the Ledger.
func jobKey(contract model.Address, number int) string {
	return "pass/" + contract.String() + "/" + strconv.Itoa(number)
}

// deploy makes a collection, unless that is done. It returns false if its passes must wait.
func (s *Service) deploy(ctx context.Context, payer Payer, c *collection) bool {
	s.mu.Lock()
	was := c.State
	s.mu.Unlock()
	if was == Done {
		return true
	}
	out, err := s.cfg.Ledger.Pay(ctx, sponsor.Job{Key: jobKey(c.Contract, 0), Chain: c.Chain}, func(tx string) {
		s.change(c, nil, func() { c.State, c.Transaction = Sent, tx })
	}, func(p sponsor.Payment) (sponsor.Outcome, error) {
		return payer.Deploy(ctx, c.Salt, c.Name, c.Symbol, p)
	})
	if err != nil && ctx.Err() != nil {
		return false // it stays as it is
	}
	state, detail := after(out, err)
	if state == Failed && was == Sent {
		state = Waiting // the next attempt finds out whether an earlier transaction made it
	}
	s.change(c, nil, func() { c.State, c.Detail, c.Transaction = state, detail, cmp.Or(out.Transaction, c.Transaction) })
	s.cfg.Log.Info("deployment of passes", zap.Stringer("contract", c.Contract), zap.Uint64("chain", uint64(c.Chain)), zap.String("state", string(state)), zap.Error(err))
	return err == nil
}

// give mints a pass. It returns false if the others need not be tried now.
func (s *Service) give(ctx context.Context, payer Payer, c *collection, g *Gift) bool {
	const op = "origin/access/passes.give"
	s.mu.Lock()
	doubtful := g.doubtful
	s.mu.Unlock()
	id := strconv.Itoa(g.Number)
	var recipient model.Wallet
	out, err := s.cfg.Ledger.Pay(ctx, sponsor.Job{Key: jobKey(c.Contract, g.Number), Chain: c.Chain}, func(tx string) {
		s.change(c, g, func() { g.State, g.Transaction, g.Detail = Sent, tx, "" })
	}, func(p sponsor.Payment) (_ sponsor.Outcome, err error) {
		if doubtful { // the contract would mint a burnt pass again
			if recipient, err = payer.Recipient(ctx, c.Contract, id); err != nil || !recipient.IsZero() {
				return sponsor.Outcome{}, err
			}
		}
		return payer.Mint(ctx, c.Contract, g.Wallet, id, p)
	})
	if state, _ := after(out, err); state == Failed {
		var unknown error
		if recipient, unknown = payer.Recipient(ctx, c.Contract, id); unknown != nil {
			err = fault.As(op, fault.Unavailable, unknown)
		}
	}
	taken := !recipient.IsZero() && recipient != g.Wallet
	if taken {
		err = fault.New(op, fault.Conflict, "pass %d was minted to another wallet: give again to use the next number", g.Number)
	} else if !recipient.IsZero() {
		err = nil
	}
	if err != nil && ctx.Err() != nil {
		return false // it stays as it is
	}
	state, detail := after(out, err)
	s.change(c, g, func() {
		g.State, g.Detail, g.Transaction = state, detail, cmp.Or(out.Transaction, g.Transaction)
		g.taken, g.doubtful = taken, true
	})
	return state == Done || state == Failed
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
	case !out.Pending && (kind == fault.Conflict || kind == fault.Invalid || kind == fault.Unsupported):
		return Failed, fault.Public(err)
	}
	return state, fault.Public(err)
}

// reopen makes a deployment or a gift wait again, because its transaction had no effect. It ignores the
// Ledger's other jobs.
func (s *Service) reopen(key string) error {
	parts := strings.Split(key, "/")
	var contract model.Address
	if len(parts) != 3 || parts[0] != "pass" || contract.UnmarshalText([]byte(parts[1])) != nil {
		return nil
	}
	number, err := strconv.Atoi(parts[2])
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.collections[contract]
	if err != nil || c == nil || number < 0 || number > len(c.gifts) {
		return nil
	}
	defer s.notify()
	if number == 0 {
		c.State, c.Transaction = Waiting, ""
		return saveCollection(s.cfg.Store, c.Collection)
	}
	g := c.gifts[number-1]
	if g.State == Failed {
		return nil // the wallet may have been given another number since
	}
	g.State, g.Transaction, g.doubtful = Waiting, "", true
	return saveGifts(s.cfg.Store, contract, g)
}

// recheckConflicts reopens the gifts that failed on an existing token without anybody looking who has it, as
// an older release leaves them. It skips wallets that were given another pass.
func (c *collection) recheckConflicts() {
	has := map[model.Wallet]bool{}
	for _, g := range c.gifts {
		has[g.Wallet] = has[g.Wallet] || g.State != Failed
	}
	for _, g := range c.gifts {
		if g.State == Failed && !has[g.Wallet] && strings.Contains(g.Detail, "ERC721InvalidSender") {
			g.State, g.Detail, has[g.Wallet] = Waiting, "", true
		}
	}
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
