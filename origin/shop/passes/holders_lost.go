package passes

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Lost returns those of some order ids whose passes were taken back, or which their holders have transferred, burnt or ended.
// After an error, it still has the former.
func (s Holders) Lost(ctx context.Context, contract model.Address, ids ...string) (lost []string, err error) {
	c, lost, inWallets := s.sortOut(contract, ids)
	for some := range slices.Chunk(inWallets, renewalsPerRead) {
		gone, err := s.readGone(ctx, c, some)
		if err != nil {
			return lost, fault.Wrap("origin/shop/passes.Lost", err)
		}
		lost = append(lost, gone...)
	}
	return lost, nil
}

// heldPass is a copy of the pass of an order.
type heldPass struct {
	pass
	orderID string
}

// sortOut finds the cancelled orders, and the passes that their holders can transfer.
func (s Holders) sortOut(contract model.Address, ids []string) (c *collection, cancelled []string, inWallets []heldPass) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c = s.collections[contract]
	if c == nil {
		return nil, nil, nil
	}
	for _, id := range ids {
		o := c.orderWith(id)
		if o == nil {
			continue
		}
		switch p := c.passes[o.Number]; {
		case c.isCancelled(o):
			cancelled = append(cancelled, id)
		case p != nil && p.State == Done && p.next() < 0 && !p.onPasskey() && c.payer != nil:
			inWallets = append(inWallets, heldPass{*p, id})
		}
	}
	return c, cancelled, inWallets
}

// readGone returns the orders whose passes are not where the origin last minted them, or end too early.
func (s Holders) readGone(ctx context.Context, c *collection, all []heldPass) (gone []string, err error) {
	s.mu.Lock()
	w := s.newWork(c)
	s.mu.Unlock()
	copies := make([]pass, len(all))
	for i, p := range all {
		copies[i] = p.pass
	}
	states, at, err := c.readCopies(ctx, copies)
	if err != nil {
		return nil, err
	}
	for i, p := range all {
		if s.hasChanged(c, p.pass) {
			continue
		}
		if states[i].Owner == p.owner() {
			if p.lastExpirySet().Sub(states[i].Expires) > time.Hour { // by cancelSubscription of ERC-5643
				gone = append(gone, p.orderID)
			}
			continue
		}
		// A restored database has forgotten the moves since its backup. Those are mintings, and a sale is none.
		_, past, err := w.readPast(ctx, at.Number)
		if err != nil {
			return nil, err
		}
		mintedTo, err := w.payer.Recipient(ctx, model.PassAt{Contract: c.Contract, ID: p.id(), Block: at}, past.Since)
		if err != nil {
			return nil, err
		}
		if !mintedTo.IsZero() && mintedTo != states[i].Owner {
			gone = append(gone, p.orderID)
		}
	}
	return gone, w.checkCurrent()
}

// hasChanged reports whether a change of a pass has begun since it was copied.
func (s Holders) hasChanged(c *collection, was pass) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return c.passes[was.Number].last().Seq != was.last().Seq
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
