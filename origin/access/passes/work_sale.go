package passes

import (
	"cmp"
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/sponsor"
)

// due reports whether there is something to do for a sale.
func (s *sale) due() bool {
	return !s.Closed && (s.State.open() || s.Ending || !s.Ends.IsZero() && time.Now().After(s.Ends))
}

// advanceSale takes the next step of a sale.
func (s *Service) advanceSale(ctx context.Context, c *collection, one *sale) result {
	s.mu.Lock()
	was := *one
	s.mu.Unlock()
	step := s.closeSale
	if was.State.open() {
		step = s.openSale
	}
	next := was
	err := step(ctx, c, &next)
	if ctx.Err() != nil {
		return blocked
	}
	state, detail := after(outcome{}, err)
	if next.Detail = detail; state == Failed && was.State.open() {
		next.State, next.Closed = Failed, true
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if *one != was {
		return advanced // it was ended or reopened meanwhile
	}
	if next != was && !s.stored(c, s.commit(c, &next)) || next.State == was.State && !next.Closed {
		return idle
	}
	return advanced
}

// payForSale sends one of a sale's transactions, at most once.
func (s *Service) payForSale(
	ctx context.Context, c *collection, one *sale, step string, send func(payment) (outcome, error),
) error {
	job := sponsor.Job{Key: "sale/" + c.Contract.String() + "/" + one.Contract.String() + "/" + step, Chain: c.Chain}
	out, err := s.cfg.Ledger.Pay(ctx, job, func(string) {}, send)
	one.Block = max(one.Block, out.Block)
	return unlessSent(out, err)
}

// openSale deploys a sale and lets it mint. For one that is ending, it only finishes what was sent.
func (s *Service) openSale(ctx context.Context, c *collection, one *sale) error {
	payer := s.cfg.Payers[c.Chain]
	err := s.payForSale(ctx, c, one, "deploy", func(p payment) (outcome, error) {
		if one.Ending || one.ByCreator {
			return outcome{}, nil
		}
		code, err := payer.SaleCode(c.Contract, one.Terms, one.CreatedAt)
		if err = cmp.Or(err, s.mayGrant(ctx, c)); err != nil {
			return outcome{}, err
		}
		return payer.Deploy(ctx, one.Salt, code, p)
	})
	if err != nil {
		return err
	}
	err = s.payForSale(ctx, c, one, "grant", func(p payment) (outcome, error) {
		if one.Ending {
			return outcome{}, nil
		}
		// The address follows from the code and the terms, so whatever is there is this sale.
		if _, err := payer.Sale(ctx, one.Contract, model.Wallet{}); err != nil {
			return outcome{}, err
		}
		return payer.SetMinter(ctx, c.Contract, one.Contract, true, p)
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
func (s *Service) closeSale(ctx context.Context, c *collection, one *sale) error {
	payer := s.cfg.Payers[c.Chain]
	if one.Ending {
		err := s.payForSale(ctx, c, one, "end", func(p payment) (outcome, error) {
			if _, _, err := s.readFrom(ctx, c, one.Block); err != nil {
				return outcome{}, err
			}
			return payer.SetMinter(ctx, c.Contract, one.Contract, false, p)
		})
		if err != nil {
			return err
		}
	}
	if _, at, err := s.readFrom(ctx, c, one.Block); err != nil || !one.Ending && at.Time.Before(one.Ends) {
		return err
	}
	seen, err := payer.Sale(ctx, one.Contract, model.Wallet{})
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return err
	}
	one.Closed, one.Sold = true, seen.Sold
	return nil
}
