package passes

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Lost returns those of some order ids whose passes were taken back, or which their holders have transferred, burnt or ended.
// After an error, it still has the former.
func (s Holders) Lost(ctx context.Context, contract model.Address, ids ...string) (lost []string, err error) {
	var inWallets []pass // copies of those that their holders can transfer
	idOf := map[int64]string{}

	s.mu.Lock()
	w := s.newWork(s.orEmpty(contract))
	for _, id := range ids {
		o := w.c.firstOrder(w.c.orderWith(id))
		if o == nil {
			continue
		}
		if p := w.c.passes[o.Number]; w.c.isCancelled(o) {
			lost = append(lost, id)
		} else if p != nil && p.isAtRest() && !p.onPasskey() && w.c.payer != nil {
			inWallets = append(inWallets, *p)
			idOf[p.Number] = id
		}
	}
	s.mu.Unlock()

	err = w.c.readEach(ctx, inWallets, func(p *pass, st model.PassState, at model.BlockRef) error {
		isLost, err := w.isLost(ctx, p, st, at)
		if isLost {
			lost = append(lost, idOf[p.Number])
		}
		return err
	})
	return lost, fault.Wrap("origin/shop/passes.Lost", err)
}

// isLost is isGone for the copy of a pass that the origin may have moved while it was read.
func (w work) isLost(ctx context.Context, p *pass, st model.PassState, at model.BlockRef) (bool, error) {
	isGone, err := w.isGone(ctx, p, st, at)
	if err != nil || !isGone {
		return false, err
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	if w.outdated() {
		return false, errOutdated
	}
	return w.c.passes[p.Number].last().Seq == p.last().Seq, nil
}

// isAtRest reports whether the pass is minted, and has nothing under way.
func (p *pass) isAtRest() bool { return p.State == Done && p.next() < 0 && !p.TakenBack }

// isGone reports whether a pass is not where the origin last minted it, or ends too early.
func (w work) isGone(ctx context.Context, p *pass, st model.PassState, at model.BlockRef) (bool, error) {
	if st.Owner == p.owner() {
		return p.lastExpirySet().Sub(st.Expires) > time.Hour, nil // by cancelSubscription of ERC-5643
	}

	// A restored database has forgotten the moves since its backup. Those are mintings, and a sale is none.
	_, past, err := w.readPast(ctx, at.Number)
	if err != nil {
		return false, err
	}
	mintedTo, err := w.c.payer.Recipient(ctx, model.PassAt{Contract: w.c.Contract, ID: p.id(), Block: at}, past.Since)
	return !mintedTo.IsZero() && mintedTo != st.Owner, err
}

// lastExpirySet returns the latest expiry that the origin knows it has put on the chain; zero if it knows of none.
func (p *pass) lastExpirySet() (at time.Time) {
	if p.Transaction != "" { // a restored database has only found the pass
		at = p.Until
	}
	for _, ch := range p.Changes {
		if ch.Kind == renewal && ch.State == Done {
			at = later(at, ch.Expires)
		}
	}
	return at
}
