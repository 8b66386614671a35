package passes

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

// attempt is one try at a change. It carries out the effects of change_state.go. Before it signs a transaction it
// reads the chain, so repeating it is harmless even after the Ledger has forgotten the payment.
type attempt struct {
	work
	p      pass // a copy
	state  changeState
	readAt model.PassAt // the pass, and where it was last read
}

// change carries out the next change of a pass. p is a copy of its record.
func (w work) change(ctx context.Context, p pass) due.Result {
	a := &attempt{work: w, p: p, state: changeState{change: p.Changes[p.next()], owner: p.owner(), leaving: p.leaving()}}
	w.mu.Lock()
	a.state.anywhere = a.state.ByTeam || (a.state.Kind == takeBack && p.order != nil && p.order.Cancelled)
	w.mu.Unlock()

	err := a.run(ctx)
	if err != nil && ctx.Err() != nil {
		return due.Blocked // it stays as it is
	}
	if err != nil {
		a.state.State, a.state.Detail = Waiting, a.delayed(a.state.Kind, a.state.Detail, err)
	}
	if !a.stored(a.c, a.store()) || a.state.State.open() {
		return due.Blocked
	}
	return due.Advanced
}

// run carries out effects until the change is finished. Every error may pass.
func (a *attempt) run(ctx context.Context) (err error) {
	for ev := event(started{}); err == nil; {
		switch e := a.state.apply(ev).(type) {
		case awaitPayment:
			ev, err = a.awaitPayment(ctx)
		case readPass:
			ev, err = a.readPass(ctx)
		case burnPass:
			ev, err = a.saveAndPay(ctx, func(log model.PaymentLog) error { return a.burn(ctx, log) })
		case mintPass:
			ev, err = a.saveAndPay(ctx, func(log model.PaymentLog) error { return a.c.payer.MintAgain(ctx, a.readAt, e.as, log) })
		case renewPass:
			ev, err = a.pay(ctx, func(log model.PaymentLog) error { return a.c.payer.Renew(ctx, a.readAt, e.by, log) })
		case retryLater:
			return fault.New("origin/shop/passes.change", fault.Unavailable, "%s", e.reason)
		case finish:
			return a.finish(ctx, e)
		}
	}
	return err
}

// awaitPayment waits for what earlier attempts have sent.
func (a *attempt) awaitPayment(ctx context.Context) (event, error) {
	out, err := a.cfg.Ledger.Await(ctx, a.job(a.state.Phase).Key, a.noteSent)
	if err == nil && out.State == model.PaymentVoid && a.state.Phase != minting && a.state.Transaction != "" {
		// A reorg can cost a burn its nonce and leave the minting that followed it, which must not go unnoticed.
		out, err = a.cfg.Ledger.Await(ctx, a.job(minting).Key, a.noteSent)
	}
	return a.outcome(out, err)
}

// job returns the Ledger's job for a phase of the present round.
func (a *attempt) job(at changePhase) sponsor.Job {
	ch := &a.state
	job := sponsor.Job{Key: jobKey(a.c.Contract, a.p.Number) + "/" + strconv.Itoa(ch.Seq), Chain: a.c.Chain}
	job.Free = a.p.free && ch.Kind == move // anybody can get a free pass, and move it again and again
	if ch.Round > 0 {
		job.Key += "/" + strconv.Itoa(ch.Round)
	}
	switch {
	case at == minting:
		job.Key += "/" + mintSuffix
		job.Unlimited = true // somebody is without their pass
	case ch.Kind == takeBack, ch.Kind == move && (ch.leaving || ch.To == a.p.parking()):
		job.Unlimited = true // or a refunded buyer or a thief would watch until tomorrow
	case ch.Kind == move:
		job.Claim = job.Key
	}
	return job
}

func (a *attempt) burn(ctx context.Context, log model.PaymentLog) error {
	if a.state.Kind == move && !a.state.leaving {
		return a.c.payer.BurnToMove(ctx, a.readAt, log)
	}
	return a.c.payer.Burn(ctx, a.readAt, log)
}

func (a *attempt) readPass(ctx context.Context) (event, error) {
	states, at, err := a.c.readFrom(ctx, a.p.Block, a.p.id())
	if err != nil {
		return nil, err
	}
	a.readAt = model.PassAt{Contract: a.c.Contract, ID: a.p.id(), Block: at}
	if err := a.followForgottenMove(ctx, states[0]); err != nil {
		return nil, err
	}

	// What was read says nothing about this change if it belongs after an earlier step that a reorg has reopened.
	return passRead{states[0], nextBlockTime(at)}, a.checkCurrent()
}

// followForgottenMove lets the team take back a pass that has left its passkey since a restored backup. Only the
// origin can have moved it. Other moves do not follow, because the earlier passkey or mailbox may be a thief's.
func (a *attempt) followForgottenMove(ctx context.Context, now model.PassState) error {
	ch := &a.state
	expectsPasskey := ch.Phase == checking && a.p.onPasskey() && ch.holder() == a.p.owner()
	isElsewhere := !now.Owner.IsZero() && now.Owner != ch.holder() && now.Owner != ch.recipient()
	if ch.Kind != takeBack || ch.anywhere || !expectsPasskey || !isElsewhere {
		return nil
	}

	wasSold, err := a.isGone(ctx, &a.p, now, a.readAt.Block)
	if err == nil && !wasSold {
		ch.From = now.Owner
	}
	return err
}

// saveAndPay stores the phase before it pays, so that a crash loses neither the expiry nor the recipient.
func (a *attempt) saveAndPay(ctx context.Context, send func(model.PaymentLog) error) (event, error) {
	if err := a.store(); err != nil {
		return nil, err
	}
	return a.pay(ctx, send)
}

func (a *attempt) pay(ctx context.Context, send func(model.PaymentLog) error) (event, error) {
	out, err := a.cfg.Ledger.Pay(ctx, a.job(a.state.Phase), a.noteSent, send)
	if isFinal(err) {
		return refused{fault.Public(err)}, nil
	}
	return a.outcome(out, err)
}

// outcome turns the outcome of a payment into an event.
func (a *attempt) outcome(out model.Outcome, err error) (event, error) {
	if err != nil || out.State == model.PaymentVoid {
		return unpaid{}, err
	}
	a.p.Block = max(a.p.Block, out.Block)
	a.state.Transaction = out.Transaction
	if a.state.Kind == renewal {
		return paid{}, nil
	}
	if len(out.Transfers) == 0 {
		return nil, fault.New("origin/shop/passes.change", fault.Unavailable, "the receipt of %s has no transfer", out.Transaction)
	}
	return paid{from: out.Transfers[0].From, to: out.Transfers[0].To}, nil
}

func (a *attempt) noteSent(transaction string) {
	a.state.State, a.state.Transaction, a.state.Detail = Sent, transaction, ""
	a.stored(a.c, a.store())
}

// finish reports the end of the change, and then notes it.
func (a *attempt) finish(ctx context.Context, f finish) error {
	if f.tell != "" {
		e := passEvent{what: f.tell, key: fmt.Sprintf("%s/%d", jobKey(a.c.Contract, a.p.Number), a.state.Seq), wallet: f.wallet}
		if f.reason != "" {
			e.key += "/" + string(f.tell) // after a reorg, it may correct the event of a success
		}
		if f.tell == model.PassFailed {
			e.data = model.PassData{Step: a.state.Kind, Reason: f.reason}
		}
		if err := a.tell(ctx, a.about(a.p, e)); err != nil {
			return err
		}
	}
	a.state.State, a.state.Detail, a.state.FinishedAt = Done, f.reason, time.Now().UTC()
	if f.reason != "" {
		a.state.State = Failed
	}
	return nil
}

// store commits the progress of the change.
func (a *attempt) store() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	next, ch := *a.c.passes[a.p.Number], a.state.change
	i := next.next()
	if a.outdated() || next.State.open() || i < 0 || next.Changes[i].Seq != ch.Seq {
		return errOutdated
	}
	next.Changes = slices.Clone(next.Changes)
	next.Changes[i], next.Block = ch, a.p.Block
	if ch.Kind == takeBack {
		next.TakenBack = ch.State == Done
	}
	if ch.Kind == move && ch.State == Done {
		next.moveTo(ch.To)
		next.Passkey = ch.Passkey
		if ch.ByTeam {
			next.ReclaimedAt = ch.AskedAt
		}
	}
	return fault.As("origin/shop/passes", fault.Unavailable, a.commit(a.c, &next))
}

// moveTo notes where the origin has put the pass.
func (h *history) moveTo(to model.Wallet) {
	if !h.MovedTo.IsZero() {
		h.Former = append([]model.Wallet{h.MovedTo}, h.Former[:min(len(h.Former), maxChanges-1)]...)
	}
	h.MovedTo = to
	h.ReclaimedAt = time.Time{}
}
