package passes

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/origin/access/sponsor"
)

// errTakenBack ends the minting of a pass that nobody wants any more. It is no failure to report.
var errTakenBack = fault.New("origin/access/passes.mint", fault.Conflict, "it was taken back before it was minted")

// mint mints a pass for the first time. p is a copy of its record.
func (w work) mint(ctx context.Context, p pass) result {
	job := sponsor.Job{Key: jobKey(w.c.Contract, p.Number), Chain: w.c.Chain}
	if p.order != nil {
		job.Claim = job.Key
	}
	noteSent := func(tx string) {
		w.updateGift(p.Number, func(p *pass) { p.State, p.Transaction, p.Detail = Sent, tx, "" })
	}
	var recipient model.Wallet // of an earlier minting
	out, err := w.cfg.Ledger.Pay(ctx, job, noteSent, func(log model.PaymentLog) (err error) {
		recipient, err = w.mintOnce(ctx, p, log)
		return err
	})
	replaced := false
	switch {
	case recipient.IsZero():
	case recipient == p.Wallet || p.Number >= firstDerived: // only this origin mints these ids
		p.Wallet = recipient
	default:
		replaced, err = w.giveAnother(p.Number)
		p.taken = err == nil
		if p.taken {
			err = fault.New("origin/access/passes.mint", fault.Conflict, "pass %d was minted to another wallet", p.Number)
		}
	}
	switch {
	case err == nil && p.order != nil:
		err = w.tellAbout(ctx, p, passEvent{what: model.PassClaimed, key: job.Key + "/0", wallet: p.Wallet})
	case isFinal(err) && !replaced && !errors.Is(err, errTakenBack):
		e := failure(job.Key, "mint", err)
		e.wallet = p.Wallet
		err = cmp.Or(w.tellAbout(ctx, p, e), err)
	}
	if err != nil && ctx.Err() != nil {
		return blocked // it stays as it is
	}
	state, detail := w.after("mint", p.Detail, out, err)
	stored := w.updateGift(p.Number, func(now *pass) {
		now.State, now.Detail, now.Transaction = state, detail, cmp.Or(out.Transaction, now.Transaction)
		now.Wallet, now.Block, now.taken = p.Wallet, max(now.Block, out.Block), p.taken
	})
	if !stored || state.open() {
		return blocked
	}
	return advanced
}

// mintOnce begins the payment of a minting. If the pass was minted before, it only returns to whom.
func (w work) mintOnce(ctx context.Context, p pass, log model.PaymentLog) (model.Wallet, error) {
	_, block, err := w.readFrom(ctx, w.c, p.Block)
	if err != nil {
		return model.Wallet{}, err
	}
	token := model.PassAt{Contract: w.c.Contract, ID: p.id(), Block: block}
	if p.doubtful { // the contract would mint a burnt pass again
		if recipient, err := w.payer.Recipient(ctx, token); err != nil || !recipient.IsZero() {
			return recipient, err
		}
	}
	if p.leaving() {
		return model.Wallet{}, errTakenBack
	}
	as := model.PassState{Owner: p.Wallet}
	if p.Lasts > 0 {
		as.Expires = nextBlockTime(block).Add(time.Duration(p.Lasts) * time.Second)
	}
	refusal := w.payer.Mint(ctx, token, as, log)
	if !isFinal(refusal) {
		return model.Wallet{}, refusal
	}
	if recipient, err := w.payer.Recipient(ctx, token); err != nil || !recipient.IsZero() {
		return recipient, err
	}
	return model.Wallet{}, refusal
}

// giveAnother gives a pass with a derived id to a wallet whose number somebody else has minted, unless the supply
// or a rollout forbids that. It reports whether the wallet has another pass.
func (w work) giveAnother(number int64) (bool, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.outdated() {
		return false, errOutdated
	}
	was := w.c.passes[number]
	was.taken = true
	if was.Replaced || was.leaving() || w.c.room("", 1) != nil || !compat.Enabled(compat.Passes) {
		return was.Replaced, nil
	}
	old, number := *was, w.deriveNumber(w.c, was.Wallet, map[int64]bool{})
	old.Replaced = true
	err := w.commit(w.c, &old, &pass{Gift: Gift{Wallet: was.Wallet, Number: number, State: Waiting}, doubtful: true})
	return err == nil, fault.As("origin/access/passes.giveAnother", fault.Unavailable, err)
}

// updateGift commits a change to the minting of a pass, and reports whether that worked.
func (w work) updateGift(number int64, do func(*pass)) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.c.passes[number].doubtful = true
	if w.outdated() {
		return false
	}
	next := *w.c.passes[number]
	do(&next)
	return w.stored(w.c, w.addGifts(w.c, []*pass{&next}))
}
