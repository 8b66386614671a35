package passes

import (
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Promise is a pass that the origin has given or owes to somebody, as its records have it. The holder may have passed it
// on since, and it may have expired.
type Promise struct {
	Token  string
	Wallet model.Wallet // zero until a link is claimed
	// Former are the wallets from which the origin has moved the pass.
	Former  []model.Wallet
	Passkey bool
	Source  Source
	State   string
	Reason  string // why it has Ended: cancelled, link_ended or taken_back
	Detail  string // why its last transaction waits or failed
	Since   time.Time

	// These are set if it has an order, unless they were erased.
	Ordered            bool
	Order, Name, Email string
	PaidUntil          time.Time // until it is claimed

	Permanent bool      // the origin has minted it, or will mint it, without an expiry
	Expires   time.Time // as its last transaction left it; zero if the origin does not remember
	Block     uint64    // of its last transaction, if known
}

// Promises lists the orders and gifts of a collection, and the sold passes that the origin has changed, in no order.
func (s Holders) Promises(contract model.Address) []Promise {
	s.mu.Lock()
	defer s.mu.Unlock()

	c := s.orEmpty(contract)
	all := make([]Promise, 0, max(len(c.orders), len(c.passes)))
	for o := range inTurns(s.registry, c.orders) {
		all = append(all, promiseOf(o, c.passes[o.Number], time.Now()))
	}
	for p := range inTurns(s.registry, c.passes) {
		if p.order == nil && !p.Wallet.IsZero() && p.isListed() {
			all = append(all, promiseOf(nil, p, time.Now()))
		}
	}
	return all
}

// promiseOf takes the arguments of statusOf.
func promiseOf(o *order, p *pass, now time.Time) Promise {
	status := statusOf(o, p, now)
	names := phaseNames[status.Phase]
	r := Promise{State: names.promise, Reason: names.reason, Source: status.Source, Wallet: status.Holder,
		Expires: status.Expires, Permanent: status.Permanent}
	if r.State != Ended { // then Reason says why
		r.Detail = status.Detail
	}

	if p == nil {
		r.Token = strconv.FormatInt(o.Number, 10)
		r.PaidUntil = o.PaidUntil
		r.Permanent = o.Lasts == 0 && o.PaidUntil.IsZero()
	} else {
		r.Token = p.id()
		r.Passkey = p.onPasskey()
		r.Since = p.AskedAt
		r.Block = p.Block
		if !p.MovedTo.IsZero() {
			r.Former = append([]model.Wallet{p.Wallet}, p.Former...)
		}
	}

	if o != nil {
		r.Ordered = true
		r.Since = o.CreatedAt
		r.Name, r.Email = o.Name, o.email()
		if r.Source != FromSale { // the origin made that id up
			r.Order = o.ID
		}
	}
	return r
}

// Read reads passes from the chain, at a block that is not older than the given one.
func (s Holders) Read(ctx context.Context, contract model.Address, block uint64, ids []string) ([]model.PassState, error) {
	const op = "origin/shop/passes.Read"
	c, err := s.deployed(contract)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	var all []model.PassState
	for some := range slices.Chunk(ids, renewalsPerRead) {
		states, _, err := c.readFrom(ctx, block, some...)
		if err != nil {
			return all, fault.Wrap(op, err)
		}
		all = append(all, states...)
	}
	return all, nil
}
