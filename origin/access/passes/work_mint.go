package passes

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/origin/access/sponsor"
)

// mint mints a pass for the first time. p is a copy of its record.
func (s *Service) mint(ctx context.Context, c *collection, p pass) result {
	const op = "origin/access/passes.mint"
	payer := s.cfg.Payers[c.Chain]
	job := sponsor.Job{Key: jobKey(c.Contract, p.Number), Chain: c.Chain}
	if p.order != nil {
		job.Claim = job.Key
	}
	var recipient model.Wallet
	out, err := s.cfg.Ledger.Pay(ctx, job, func(tx string) {
		s.updateGift(c, p.Number, func(p *pass) { p.State, p.Transaction, p.Detail = Sent, tx, "" })
	}, func(pay payment) (_ outcome, err error) {
		if p.doubtful { // the contract would mint a burnt pass again
			if recipient, err = payer.Recipient(ctx, c.Contract, p.id()); err != nil || !recipient.IsZero() {
				return outcome{}, err
			}
		}
		if p.leaving() {
			return outcome{}, fault.New(op, fault.Conflict, "it was taken back before it was minted")
		}
		as := model.PassState{Owner: p.Wallet}
		if p.Lasts > 0 {
			_, now, err := s.read(ctx, c, p)
			if err != nil {
				return outcome{}, err
			}
			as.Expires = now.Add(time.Duration(p.Lasts) * time.Second)
		}
		return payer.Mint(ctx, c.Contract, p.id(), as, pay)
	})
	if state, _ := after(out, err); state == Failed {
		var unknown error
		if recipient, unknown = payer.Recipient(ctx, c.Contract, p.id()); unknown != nil {
			err = fault.As(op, fault.Unavailable, unknown)
		}
	}
	switch {
	case recipient.IsZero():
	case recipient == p.Wallet || p.Number >= firstDerived: // only this origin mints these ids
		p.Wallet, err = recipient, nil
	default:
		if p.taken, err = s.giveAnother(c, p.Number); p.taken {
			err = fault.New(op, fault.Conflict, "pass %d was minted to another wallet", p.Number)
		}
	}
	if err == nil && p.order != nil {
		err = s.tell(ctx, model.PassClaimed, c, p, 0, p.Wallet)
	}
	if err != nil && ctx.Err() != nil {
		return blocked // it stays as it is
	}
	state, detail := after(out, err)
	stored := s.updateGift(c, p.Number, func(now *pass) {
		now.State, now.Detail, now.Transaction = state, detail, cmp.Or(out.Transaction, now.Transaction)
		now.Wallet, now.Block, now.taken = p.Wallet, max(now.Block, out.Block), p.taken
	})
	if !stored || state.open() {
		return blocked
	}
	return advanced
}

// giveAnother gives a pass with a derived id to a wallet whose number somebody else has minted, unless the supply
// or a rollout forbids that. It reports whether the first gift may be marked as failed.
func (s *Service) giveAnother(c *collection, number int64) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	was := c.passes[number]
	was.taken = true
	if was.Replaced || was.leaving() || c.room("", 1) != nil || !compat.Enabled(compat.Passes) {
		return true, nil
	}
	old, number := *was, s.deriveNumber(c, was.Wallet, map[int64]bool{})
	old.Replaced = true
	err := s.commit(c, &old, &pass{Gift: Gift{Wallet: was.Wallet, Number: number, State: Waiting}, doubtful: true})
	return err == nil, err
}

// updateGift commits a change to the minting of a pass, and reports whether that worked.
func (s *Service) updateGift(c *collection, number int64, do func(*pass)) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	c.passes[number].doubtful = true
	next := *c.passes[number]
	do(&next)
	return s.stored(c, s.addGifts(c, []*pass{&next}))
}

// tell adds an event, before the step that it reports is stored as done. A repetition has the same key.
func (s *Service) tell(ctx context.Context, what model.EventType, c *collection, p pass, seq int, w model.Wallet) error {
	data := model.PassData{Chain: c.Chain, Contract: c.Contract, Token: p.id()}
	s.mu.Lock()
	if p.order != nil {
		data.Order = p.order.ID
	}
	s.mu.Unlock()
	raw, _ := json.Marshal(data) // cannot fail
	e := model.Event{Type: what, Time: time.Now().UTC(), Wallet: w, Data: raw,
		Key: fmt.Sprintf("%s/%d", jobKey(c.Contract, p.Number), seq)}
	return fault.As("origin/access/passes.tell", fault.Unavailable, s.cfg.Tell(ctx, e))
}

// recheckConflicts reopens the gifts that failed on an existing token without anybody looking who has it, as
// an older release leaves them. It skips wallets that were given another pass.
func (c *collection) recheckConflicts() {
	has := map[model.Wallet]bool{}
	for _, p := range c.passes {
		has[p.Wallet] = has[p.Wallet] || p.State != Failed
	}
	for n := int64(1); n <= c.numbered; n++ {
		if p := c.passes[n]; p.State == Failed && !has[p.Wallet] && strings.Contains(p.Detail, "ERC721InvalidSender") {
			p.State, p.Detail, has[p.Wallet] = Waiting, "", true
		}
	}
}
