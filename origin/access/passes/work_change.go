package passes

import (
	"cmp"
	"context"
	"math/big"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/sponsor"
)

// attempt is one try at a change. Before it signs a transaction it reads the chain, so repeating it is harmless
// even after the Ledger has forgotten the payment.
type attempt struct {
	*Service
	c     *collection
	payer Payer
	p     pass   // a copy
	ch    change // a copy, which store commits
}

func changeKey(contract model.Address, number int64, seq int) string {
	return jobKey(contract, number) + "/" + strconv.Itoa(seq)
}

// apply carries out the next change of a pass. p is a copy of its record.
func (s *Service) apply(ctx context.Context, c *collection, p pass) result {
	a := &attempt{Service: s, c: c, payer: s.cfg.Payers[c.Chain], p: p, ch: p.Changes[p.next()]}
	step := a.burnAndMint
	if a.ch.Kind == renewal {
		step = a.renew
	}
	err := step(ctx)
	if err != nil && ctx.Err() != nil {
		return blocked // it stays as it is
	}
	if a.ch.State, a.ch.Detail = after(outcome{}, err); !a.ch.State.open() {
		a.ch.FinishedAt = time.Now().UTC()
	}
	if !s.stored(c, a.store()) || a.ch.State.open() {
		return blocked
	}
	return advanced
}

// store commits the progress of the change.
func (a *attempt) store() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	next := *a.c.passes[a.p.Number]
	i := next.next()
	if next.State.open() || i < 0 || next.Changes[i].Seq != a.ch.Seq {
		return fault.New("origin/access/passes", fault.Unavailable, "a reorg undid an earlier transaction of the pass")
	}
	next.Changes = slices.Clone(next.Changes)
	next.Changes[i], next.Block = a.ch, a.p.Block
	if a.ch.Kind == takeBack {
		next.TakenBack = a.ch.State == Done
	}
	if a.ch.Kind == move && a.ch.State == Done {
		if !next.MovedTo.IsZero() {
			next.Former = append([]model.Wallet{next.MovedTo}, next.Former[:min(len(next.Former), maxChanges-1)]...)
		}
		next.MovedTo, next.Passkey = a.ch.To, a.ch.Passkey
	}
	return fault.As("origin/access/passes", fault.Unavailable, a.commit(a.c, &next))
}

// pay finishes the recorded transaction of a step, or calls send with the state of the pass.
func (a *attempt) pay(
	ctx context.Context, step string, send func(st model.PassState, now time.Time, p payment) (outcome, error),
) (outcome, error) {
	job := sponsor.Job{Key: changeKey(a.c.Contract, a.p.Number, a.ch.Seq) + step, Chain: a.c.Chain}
	if a.ch.Kind == move && step == "" { // the minting that completes it may use the team's share
		job.Claim = job.Key
	}
	out, err := a.cfg.Ledger.Pay(ctx, job, func(tx string) {
		a.ch.State, a.ch.Transaction, a.ch.Detail = Sent, tx, ""
		a.stored(a.c, a.store())
	}, func(p payment) (outcome, error) {
		st, now, err := a.read(ctx, a.c, a.p)
		if err != nil {
			return outcome{}, err
		}
		return send(st, now, p)
	})
	a.p.Block, a.ch.Transaction = max(a.p.Block, out.Block), cmp.Or(out.Transaction, a.ch.Transaction)
	return out, unlessSent(out, err)
}

// clockSlack is how far a renewal may fall short of its aim, because the chain's clock is not the origin's.
const clockSlack = time.Minute

func (a *attempt) renew(ctx context.Context) error {
	_, err := a.pay(ctx, "", func(st model.PassState, now time.Time, p payment) (outcome, error) {
		switch by := a.ch.Expires.Sub(later(now, st.Expires)); {
		case st.Expires.IsZero():
			gone := fault.New("origin/access/passes.renew", fault.Conflict, "the pass no longer exists")
			return outcome{}, cmp.Or(a.mintSettled(ctx), gone)
		case by <= 0 || by < clockSlack && a.ch.Transaction != "":
			return outcome{}, nil
		default:
			return a.payer.Renew(ctx, a.c.Contract, a.p.id(), by, p)
		}
	})
	return err
}

// burnAndMint burns the pass, and mints it again if somebody is to get it.
func (a *attempt) burnAndMint(ctx context.Context) error {
	const op = "origin/access/passes.burnAndMint"
	from := cmp.Or(a.ch.From, a.p.owner())
	if !a.ch.Burnt {
		if err := a.burn(ctx, from); err != nil {
			return err
		}
	}
	if a.ch.Burnt && !a.ch.To.IsZero() {
		if err := a.mintAgain(ctx); err != nil { // never final, or the pass would be lost
			return fault.As(op, fault.Unavailable, err)
		}
	}
	switch {
	case a.ch.Kind == move && (a.ch.Kept || !a.ch.Burnt):
		return fault.New(op, fault.Conflict, "the pass was not moved, because it is no longer in its wallet")
	case a.ch.Kind == move:
		return a.tell(ctx, model.PassMoved, a.c, a.p, a.ch.Seq, a.ch.To)
	case a.ch.Kept:
		kept := fault.New(op, fault.Conflict, "the pass has gone to another wallet, so it was not taken back")
		return cmp.Or(a.tell(ctx, model.PassKept, a.c, a.p, a.ch.Seq, from), kept)
	case a.ch.Burnt:
		return a.tell(ctx, model.PassTakenBack, a.c, a.p, a.ch.Seq, from)
	}
	return nil
}

// burn burns the pass if a wallet has it.
func (a *attempt) burn(ctx context.Context, from model.Wallet) error {
	if a.ch.Kept && a.ch.Kind == takeBack { // by an earlier attempt
		a.ch.Kept, a.ch.To = false, model.Wallet{}
	}
	out, err := a.pay(ctx, "", func(st model.PassState, _ time.Time, p payment) (outcome, error) {
		if st.Owner.IsZero() {
			return outcome{}, a.mintSettled(ctx)
		}
		if st.Owner != from {
			a.ch.Kept = a.ch.Kept || st.Owner != a.ch.To
			return outcome{}, nil
		}
		if a.ch.Kind == move {
			if a.p.leaving() {
				return outcome{}, fault.New("origin/access/passes.burn", fault.Conflict, "it was taken back before it moved")
			}
			p = withRoomToMint(p)
		}
		a.ch.Begun, a.ch.Expires = true, st.Expires
		if err := a.store(); err != nil {
			return outcome{}, err
		}
		return a.payer.Burn(ctx, a.c.Contract, a.p.id(), p)
	})
	if err != nil || a.ch.Kept || !a.ch.Begun {
		return err
	}
	if a.ch.Transaction != "" {
		// The contract burns a pass whoever has it. If a transfer overtook the burn, the new owner gets it back.
		lost, err := a.payer.BurntFrom(ctx, a.ch.Transaction)
		if err != nil && (out.Cost != nil || fault.KindOf(err) != fault.NotFound) {
			return err
		}
		if !lost.IsZero() && lost != from {
			a.ch.Kept, a.ch.To = true, lost
		}
	}
	a.ch.Burnt = true
	return nil
}

// withRoomToMint makes a burn wait until the day's budget also covers a minting, which takes up to three times its
// gas. Otherwise the viewer could be without a pass until tomorrow.
func withRoomToMint(p payment) payment {
	return payment{Sent: p.Sent, Record: func(signed []byte, maxCost *big.Int) error {
		return p.Record(signed, new(big.Int).Mul(maxCost, big.NewInt(4)))
	}}
}

// mintAgain restores a burnt pass with its id and expiry.
func (a *attempt) mintAgain(ctx context.Context) error {
	if err := a.store(); err != nil {
		return err
	}
	_, err := a.pay(ctx, "/mint", func(st model.PassState, _ time.Time, p payment) (outcome, error) {
		switch st.Owner {
		case model.Wallet{}:
			return a.payer.Mint(ctx, a.c.Contract, a.p.id(), model.PassState{Owner: a.ch.To, Expires: a.ch.Expires}, p)
		case cmp.Or(a.ch.From, a.p.owner()):
			a.ch.Burnt = false
			return outcome{}, fault.New("origin/access/passes.mintAgain", fault.Unavailable, "a reorg undid the burn")
		}
		return outcome{}, nil
	})
	return err
}

// mintSettled fails if the pass is only missing because a reorg removed its minting, which the Ledger sends again.
func (a *attempt) mintSettled(ctx context.Context) error {
	key, to := jobKey(a.c.Contract, a.p.Number), a.p.Wallet
	for _, ch := range a.p.Changes {
		if ch.Seq < a.ch.Seq && ch.Burnt && !ch.To.IsZero() {
			key, to = changeKey(a.c.Contract, a.p.Number, ch.Seq)+"/mint", ch.To
		}
	}
	if !a.cfg.Ledger.Watches(key) {
		return nil
	}
	recipient, err := a.payer.Recipient(ctx, a.c.Contract, a.p.id())
	if err == nil && recipient != to {
		return fault.New("origin/access/passes", fault.Unavailable, "the minting of the pass is not final yet")
	}
	return err
}
