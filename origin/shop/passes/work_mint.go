package passes

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

// errTakenBack ends the minting of a pass that nobody wants any more. It is no failure to report.
var errTakenBack = fault.New("origin/shop/passes.mint", fault.Conflict, "it was taken back before it was minted")

// firstMint is an attempt to mint a pass for the first time.
type firstMint struct {
	pass // a copy of its record
	// Once it is decided, the pass has been minted, or err says why not. Otherwise it goes back into its lane.
	decided bool
	out     model.Outcome
	err     error
	as      model.PassState // what this attempt has tried to mint
}

func (m *firstMint) decide(out model.Outcome, err error) {
	m.decided = true
	m.out, m.err = out, err
}

// isIn reports whether a transaction has minted the pass.
func (m *firstMint) isIn(out model.Outcome) bool {
	id := m.id()
	return slices.ContainsFunc(out.Transfers, func(t model.PassTransfer) bool { return t.ID == id && t.From.IsZero() })
}

// stateAfter returns what the pass is if it is minted after a block, and remembers that.
func (m *firstMint) stateAfter(block model.BlockRef) model.PassState {
	as := model.PassState{Owner: m.Wallet}
	if !m.Until.IsZero() {
		as.Expires = m.Until
	} else if m.Lasts > 0 {
		as.Expires = nextBlockTime(block).Add(time.Duration(m.Lasts) * time.Second)
	}
	m.as = as
	return as
}

func undecided(all []*firstMint) []*firstMint {
	return slices.DeleteFunc(slices.Clone(all), func(m *firstMint) bool { return m.decided })
}

// mint mints passes of one lane with at most one transaction, and returns a result for each. It takes copies of their
// records.
func (w work) mint(ctx context.Context, passes []pass) []due.Result {
	all := make([]*firstMint, len(passes))
	for i, p := range passes {
		all[i] = &firstMint{pass: p}
		w.awaitEarlier(ctx, all[i])
	}
	someAreMinted := slices.ContainsFunc(all, func(m *firstMint) bool { return m.decided && m.err == nil })
	if someAreMinted {
		return w.conclude(ctx, all) // their buyers must not wait for another block; the rest is scheduled again
	}
	switch open := undecided(all); {
	case len(open) == 1:
		w.mintAlone(ctx, open[0])
	case len(open) > 1:
		w.mintTogether(ctx, open)
	}
	return w.conclude(ctx, all)
}

// awaitEarlier waits for the transactions that earlier attempts have sent for a pass. Unless they had no effect on it,
// that decides it.
func (w work) awaitEarlier(ctx context.Context, m *firstMint) {
	key := jobKey(w.c.Contract, m.Number)
	batches, err := w.cfg.Ledger.AwaitBatches(ctx, key)
	if err != nil {
		m.decide(model.Outcome{State: model.PaymentPending}, err)
		return
	}
	if i := slices.IndexFunc(batches, m.isIn); i >= 0 {
		m.decide(batches[i], nil)
		return
	}
	if out, err := w.cfg.Ledger.Await(ctx, key, w.noteSent(m)); err != nil || out.State != model.PaymentVoid {
		m.decide(out, err)
	}
}

// noteSent returns the function that stores the hash of a transaction for some passes.
func (w work) noteSent(all ...*firstMint) func(transaction string) {
	return func(transaction string) {
		w.updateGifts(all, func(p *pass, _ *firstMint) { p.State, p.Transaction, p.Detail = Sent, transaction, "" })
	}
}

// mintAlone mints a pass with a transaction of its own. It deals with whatever is unusual about the pass.
func (w work) mintAlone(ctx context.Context, m *firstMint) {
	if m.free && !m.Counted && !m.leaving() {
		if err := w.countInSale(ctx, m); err != nil {
			m.decide(model.Outcome{}, err)
			return
		}
	}
	job := sponsor.Job{Key: jobKey(w.c.Contract, m.Number), Chain: w.c.Chain, Free: m.free}
	if m.order != nil {
		job.Claim = job.Key
	}
	var recipient model.Wallet // of an earlier minting
	m.decide(w.cfg.Ledger.Pay(ctx, job, w.noteSent(m), func(log model.PaymentLog) (err error) {
		recipient, err = w.mintOnce(ctx, m, log)
		return err
	}))
	switch {
	case recipient.IsZero():
	case recipient == m.Wallet || m.Number >= firstDerived: // only this origin mints these ids
		m.Wallet = recipient
	default:
		m.Replaced, m.err = w.giveAnother(m.Number)
		m.taken = m.err == nil
		if m.taken {
			m.err = fault.New("origin/shop/passes.mint", fault.Conflict, "pass %d was minted to another wallet", m.Number)
		}
	}
}

// mintOnce begins the payment of a minting. If the pass was minted before, it only returns to whom.
func (w work) mintOnce(ctx context.Context, m *firstMint, log model.PaymentLog) (model.Wallet, error) {
	block, past, err := w.readPast(ctx, m.Block)
	if err != nil {
		return model.Wallet{}, err
	}
	token := model.PassAt{Contract: w.c.Contract, ID: m.id(), Block: block}
	if past.Burnt[token.ID] || m.leaving() {
		if recipient, err := w.c.payer.Recipient(ctx, token, past.Since); err != nil || !recipient.IsZero() {
			return recipient, err
		}
	}
	if m.leaving() {
		return model.Wallet{}, errTakenBack
	}
	if past.Burnt[token.ID] && m.Number >= firstDerived { // the provider's logs do not reach back to its owner
		return m.Wallet, nil
	}

	refusal := w.c.payer.Mint(ctx, token, m.stateAfter(block), log)
	if !isFinal(refusal) {
		return model.Wallet{}, refusal
	}
	if recipient, err := w.c.payer.Recipient(ctx, token, past.Since); err != nil || !recipient.IsZero() {
		return recipient, err
	}
	return model.Wallet{}, refusal
}

// readPast returns the newest block, which is at least the given one, and the passes that were burnt before this
// process first minted any. The contract would mint those again, and a restored database may have forgotten them.
func (w work) readPast(ctx context.Context, block uint64) (model.BlockRef, model.PassHistory, error) {
	_, at, err := w.c.readFrom(ctx, block)
	if err != nil {
		return at, model.PassHistory{}, err
	}
	if err := w.c.pastTurn.Acquire(ctx, 1); err != nil {
		return at, model.PassHistory{}, err
	}
	defer w.c.pastTurn.Release(1)
	if w.c.past.Burnt == nil {
		w.mu.Lock()
		deployment := w.c.Transaction
		w.mu.Unlock()
		w.c.past, err = w.c.payer.History(ctx, w.c.Contract, deployment, at)
	}
	return at, w.c.past, err
}

// conclude reports and stores what was decided.
func (w work) conclude(ctx context.Context, all []*firstMint) []due.Result {
	// While the origin stops, an error says nothing about a pass.
	decided := slices.DeleteFunc(slices.Clone(all), func(m *firstMint) bool { return !m.decided || (m.err != nil && ctx.Err() != nil) })
	var events []passEvent
	for _, m := range decided {
		if e, isDue := w.eventOf(m); isDue {
			events = append(events, w.about(m.pass, e))
		}
	}
	untold := w.tell(ctx, events...)
	lastDetail := "" // so that a batch logs its error once
	for _, m := range decided {
		m.State, m.Detail = w.after("mint", cmp.Or(lastDetail, m.Detail), m.out, cmp.Or(untold, m.err))
		lastDetail = m.Detail
	}
	stored := w.updateGifts(decided, func(p *pass, m *firstMint) {
		p.State, p.Detail, p.Transaction = m.State, m.Detail, cmp.Or(m.out.Transaction, p.Transaction)
		p.Wallet, p.Block, p.taken = m.Wallet, max(p.Block, m.out.Block), m.taken
		if m.isIn(m.out) && m.as.Owner == m.Wallet { // so that a crowd of buyers causes no reads
			p.seen = sighting{m.as, p.Block, time.Now()}
		}
	})
	results := make([]due.Result, len(all))
	for i, m := range all {
		if !stored || (m.decided && m.State.open()) {
			results[i] = due.Blocked
		}
	}
	return results
}

// eventOf returns the event for a decided pass, if it has one.
func (w work) eventOf(m *firstMint) (e passEvent, isDue bool) {
	key := jobKey(w.c.Contract, m.Number)
	if m.err == nil {
		return passEvent{what: model.PassClaimed, key: key + "/0", wallet: m.Wallet}, m.order != nil
	}
	e = failure(key, "mint", m.err)
	e.wallet = m.Wallet
	return e, isFinal(m.err) && !m.Replaced && !errors.Is(m.err, errTakenBack) && !errors.Is(m.err, errSaleOver)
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
	w.c.retally(number, func() { was.taken = true })
	if was.Replaced || was.leaving() || w.c.room("", 1) != nil {
		return was.Replaced, nil
	}
	old, number := *was, w.c.deriveNumber(was.Wallet, map[int64]bool{})
	old.Replaced = true
	err := w.commit(w.c, &old, &pass{Gift: Gift{Wallet: was.Wallet, Number: number, State: Waiting}, AskedAt: was.AskedAt})
	return err == nil, fault.As("origin/shop/passes.giveAnother", fault.Unavailable, err)
}

// updateGifts commits a change to the mintings of some passes, and reports whether that worked.
func (w work) updateGifts(all []*firstMint, do func(*pass, *firstMint)) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.outdated() {
		return false
	}
	var changed []*pass
	for _, m := range all {
		was := w.c.passes[m.Number]
		next := *was
		do(&next, m)
		if next.Gift != was.Gift || next.Block != was.Block || next.taken != was.taken || next.Counted != was.Counted {
			changed = append(changed, &next)
		}
	}
	return w.stored(w.c, w.addGifts(w.c, changed))
}

// countInSale uses up one of the sale's passes for a free order. The order's key is the salt, so that happens once.
func (w work) countInSale(ctx context.Context, m *firstMint) error {
	w.mu.Lock()
	salt, code := m.order.Key, w.c.payer.TicketCode(m.order.Sale, w.c.Contract)
	w.mu.Unlock()
	key := "ticket/" + w.c.Contract.String() + "/" + m.id()
	out, err := w.cfg.Ledger.Pay(ctx, sponsor.Job{Key: key, Chain: w.c.Chain, Claim: key, Free: true}, func(string) {},
		func(log model.PaymentLog) error { return w.c.payer.Deploy(ctx, salt, code, log) })
	switch {
	case isFinal(err): // the CREATE2 deployer passes no reason on
		return errSaleOver
	case err != nil:
		return err
	}
	m.Block = max(m.Block, out.Block)
	if !w.updateGifts([]*firstMint{m}, func(p *pass, _ *firstMint) { p.Counted = true }) {
		return errOutdated
	}
	return nil
}
