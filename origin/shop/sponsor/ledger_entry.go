package sponsor

import (
	"cmp"
	"context"
	"fmt"
	"math/big"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// entry is the model.PaymentLog of one payment. It writes the job's record, and lets others wait for the outcome.
type entry struct {
	ledger *Ledger
	job    Job

	// Ledger.mu guards the rest.
	outcome model.Outcome
	sent    string        // hash of the last transaction that a node accepted
	changed chan struct{} // closed and replaced when either changes
	since   time.Time     // when the outcome got its state
}

func (l *Ledger) newEntry(job Job) *entry {
	return &entry{ledger: l, job: job, changed: make(chan struct{})}
}

// filler returns the log of a transaction that belongs to no job.
func (l *Ledger) filler(chain model.ChainID) model.PaymentLog {
	return l.newEntry(Job{Key: fmt.Sprintf("filler/%d/%s", chain, newID()), Chain: chain})
}

// Signed implements model.PaymentLog. The error is TooMany if the budget does not allow the transaction.
func (e *entry) Signed(tx model.SignedTransaction) error {
	was, err := e.ledger.load(e.job.Key)
	if err != nil {
		return err
	}
	next := record{Chain: e.job.Chain, Claim: e.job.Claim, Pass: e.job.Pass, Free: e.job.Free, Unlimited: e.job.Unlimited, Parts: e.job.Parts,
		SignedAt: time.Now().UTC(), Booked: new(big.Int)}
	if was != nil {
		next = *was
	}
	next.Signed = append(slices.Clone(next.Signed), tx.Raw)

	cost, rule := tx.MaxCost, mayOverdraw
	switch {
	case e.job.Unlimited || tx.Purpose == model.NonceFiller:
		rule = unchecked
	case tx.Purpose == model.FirstOffer:
		rule = mustFit
	}
	if cost.Cmp(next.Booked) > 0 {
		next.Day, next.Booked = today(), cost // also if the first offer was made on an earlier day
	} else {
		rule = unchecked
	}
	err = e.ledger.book(e.job.Key, was, &next, rule)
	if fault.KindOf(err) != fault.TooMany { // a write that failed may still have been committed
		e.ledger.noteBatch(e.job)
	}
	if err != nil {
		return err
	}
	e.publish(model.Outcome{State: model.PaymentPending})
	return nil
}

// Sent implements model.PaymentLog.
func (e *entry) Sent(transaction string) {
	e.ledger.mu.Lock()
	defer e.ledger.mu.Unlock()
	e.sent = transaction
	e.notify()
}

// Changed implements model.PaymentLog.
func (e *entry) Changed(out model.Outcome) error {
	was, err := e.ledger.load(e.job.Key)
	if err == nil && was != nil { // it is nil after keepRows, or if a write that failed was committed
		err = e.store(was, out)
	}
	if err != nil {
		return err
	}
	e.publish(out)
	return nil
}

// store brings the record and the budget in line with an outcome.
func (e *entry) store(was *record, out model.Outcome) error {
	wasMined := !was.MinedAt.IsZero()
	stillMined := wasMined && was.isAt(out)
	if wasMined && !stillMined {
		// In this order: the reopened job must not find the old outcome, and after a crash only the old record shows
		// that the job has to be reopened.
		e.publish(model.Outcome{State: model.PaymentPending})
		if err := e.ledger.reopen(e.job); err != nil {
			return err
		}
	}
	if out.Block > 0 && len(was.Signed) > 0 {
		e.ledger.mined(e.job.Chain, was.Signed[0], out.Block)
	}

	next := *was
	next.Booked = cmp.Or(out.Cost, new(big.Int))
	switch {
	case out.State == model.PaymentVoid, out.State == model.PaymentFinal:
		next.Signed = nil
	case out.State == model.PaymentMined && !stillMined:
		next.MinedAt, next.Transaction, next.Block, next.BlockHash = time.Now().UTC(), out.Transaction, out.Block, out.BlockHash
	case out.State == model.PaymentPending && wasMined:
		next.MinedAt, next.Transaction, next.Block, next.BlockHash = time.Time{}, "", 0, model.Hash{}
	default:
		return nil // the record says so already
	}
	return e.ledger.book(e.job.Key, was, &next, unchecked)
}

// publish sets the outcome that others see. The Ledger knows the entry for as long as that may change.
func (e *entry) publish(out model.Outcome) {
	e.ledger.mu.Lock()
	defer e.ledger.mu.Unlock()
	if out.State != e.outcome.State {
		e.since = time.Now()
	}
	e.outcome = out

	if out.State == model.PaymentPending || out.State == model.PaymentMined {
		e.ledger.open[e.job.Key] = e
	} else {
		delete(e.ledger.open, e.job.Key)
		delete(e.ledger.batches, e.job.Key)
	}
	e.notify()
}

// notify needs Ledger.mu.
func (e *entry) notify() {
	close(e.changed)
	e.changed = make(chan struct{})
}

// await waits while the payment is pending.
func (e *entry) await(ctx context.Context, sent func(transaction string)) (model.Outcome, error) {
	for told := ""; ; {
		e.ledger.mu.Lock()
		out, transaction, changed := e.outcome, e.sent, e.changed
		e.ledger.mu.Unlock()
		if transaction != told {
			told = transaction
			sent(transaction)
		}
		if out.State != model.PaymentPending {
			return out, nil
		}
		if out.Problem != nil {
			return out, out.Problem
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return out, fault.New("origin/shop/sponsor.Await", fault.Unavailable,
				"the transaction is not mined yet; it still may be: %w", context.Cause(ctx))
		}
	}
}
