package passes

import (
	"cmp"
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

// due reports whether there is something to do for a sale.
func (s *sale) due() bool {
	return !s.Closed && (s.State.open() || s.Ending || !s.Ends.IsZero() && time.Now().After(s.Ends))
}

// advanceSale takes the next step of a sale.
func (s worker) advanceSale(ctx context.Context, c *collection, one *sale) due.Result {
	s.mu.Lock()
	w, was := s.newWork(c), *one
	s.mu.Unlock()
	step := s.closeSale
	if was.State.open() {
		step = s.openSale
	}
	next := was
	err := step(ctx, c, &next)
	if isFinal(err) && was.State.open() {
		e := failure(saleKey(c, &was), "sell", err)
		e.data.Sale = was.Contract
		err = cmp.Or(w.tell(ctx, e), err)
	}
	if ctx.Err() != nil {
		return due.Blocked
	}
	state, detail := w.after("sell", was.Detail, model.Outcome{}, err)
	next.Detail = detail
	if state == Failed && was.State.open() {
		next.State, next.Closed = Failed, true
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if *one != was || w.outdated() {
		return due.Advanced // it was ended or reopened meanwhile
	}
	if next != was && !s.stored(c, s.commit(c, &next)) {
		return due.Idle
	}
	if next.State == was.State && !next.Closed {
		return due.Idle
	}
	return due.Advanced
}

func saleKey(c *collection, one *sale) string {
	return "sale/" + c.Contract.String() + "/" + one.Contract.String()
}

// payForSale sends one of a sale's transactions, at most once.
func (s worker) payForSale(ctx context.Context, c *collection, one *sale, step string, send func(model.PaymentLog) error) error {
	job := sponsor.Job{Key: saleKey(c, one) + "/" + step, Chain: c.Chain}
	out, err := s.cfg.Ledger.Pay(ctx, job, func(string) {}, send)
	one.Block = max(one.Block, out.Block)
	return err
}

// openSale deploys a sale and lets it mint. For one that is ending, it only finishes what was sent.
func (s worker) openSale(ctx context.Context, c *collection, one *sale) error {
	err := s.payForSale(ctx, c, one, "deploy", func(log model.PaymentLog) error {
		if one.Ending || one.ByCreator {
			return nil
		}
		code, err := c.payer.SaleCode(c.Contract, one.Terms, one.CreatedAt)
		if err = cmp.Or(err, c.mayGrant(ctx)); err != nil {
			return err
		}
		return c.payer.Deploy(ctx, one.Salt, code, log)
	})
	if err != nil {
		return err
	}
	err = s.payForSale(ctx, c, one, "grant", func(log model.PaymentLog) error {
		if one.Ending {
			return nil
		}
		// The address follows from the code and the terms, so whatever is there is this sale.
		if _, err := c.payer.Sale(ctx, one.Contract, model.Wallet{}); err != nil {
			return err
		}
		return c.payer.SetMinter(ctx, c.Contract, one.Contract, true, log)
	})
	switch {
	case err == nil:
		one.State = Done
	case fault.KindOf(err) == fault.NotFound && one.ByCreator:
		one.Ending = time.Since(one.CreatedAt) > awaitCreator
		return nil
	}
	return err
}

// closeSale notes how many passes a sale has sold, once it can sell no more.
func (s worker) closeSale(ctx context.Context, c *collection, one *sale) error {
	if one.Ending {
		err := s.payForSale(ctx, c, one, "end", func(log model.PaymentLog) error {
			if _, _, err := c.readFrom(ctx, one.Block); err != nil {
				return err
			}
			return c.payer.SetMinter(ctx, c.Contract, one.Contract, false, log)
		})
		if err != nil {
			return err
		}
	}
	if _, at, err := c.readFrom(ctx, one.Block); err != nil || !one.Ending && at.Time.Before(one.Ends) {
		return err
	}
	seen, err := c.payer.Sale(ctx, one.Contract, model.Wallet{})
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return err
	}
	one.Closed, one.Sold = true, seen.Sold
	return nil
}
