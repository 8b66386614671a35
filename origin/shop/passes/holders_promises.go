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
	// Stays are the wallets in which the origin has put the pass, oldest first. The last one is Wallet, if that is set.
	Stays     []Stay
	Passkey   bool
	InAccount bool // Wallet is an email account, and so also that of a passkey
	Source    Source
	State     string
	Reason    string // why it has Ended: cancelled, link_ended or taken_back
	Detail    string // why its last transaction waits or failed
	Since     time.Time

	// These are set if it has an order, unless they were erased.
	Ordered            bool
	Order, Name, Email string
	PaidUntil          time.Time // until it is claimed

	Replacing               bool      // its link is unused, and will move the pass
	RelinkedAt, RecoveredAt time.Time // of its last new link and its last recovery, if known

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

	for i := range all {
		all[i].InAccount = c.accounts[all[i].Wallet]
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
		if !p.Wallet.IsZero() {
			r.Stays = staysOf(o, p)
		}
	}

	if o != nil {
		r.Ordered = true
		r.Since = o.CreatedAt
		r.Name, r.Email = o.Name, o.email()
		r.Replacing = o.Replacing
		if status.Phase == PhaseReplacing {
			r.Wallet = model.Wallet{} // it is parked
		}
		r.RelinkedAt, r.RecoveredAt = o.RelinkedAt, o.RecoveredAt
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

// Arrival is how the origin put a pass into a wallet.
type Arrival int

// The arrivals.
const (
	ByMinting  Arrival = iota // the wallet claimed the order's link, or was given the pass
	ByNewLink                 // it claimed a link that replaced an earlier one
	ByRecovery                // somebody asked for it from the buyer's mailbox
	BySigning                 // the previous holder signed the move
	ByUnknown                 // one of the last three; the records do not tell which
)

// Stay is a period in which a wallet had a pass from the origin.
type Stay struct {
	Wallet  model.Wallet
	Arrival Arrival
	Since   time.Time // zero if the records do not tell

	// Relinked and Recovered are set unless the wallet is known to have got the pass after the order's last new link, and
	// its last recovery. Either may have undone a theft.
	Relinked, Recovered bool
	// AddressChangedAt is set if the order got another email address after the wallet had its pass.
	AddressChangedAt time.Time
	// Displaced is set if such a step has taken the pass from the wallet, or was meant to.
	Displaced bool
}

// IsDisputed reports whether the wallet may have had the pass without its buyer's consent.
func (s Stay) IsDisputed() bool { return s.Relinked || s.Recovered || s.Arrival == ByRecovery }

// staysOf lists where the origin has put a pass, oldest first, as far as it remembers. o is nil for a gift.
func staysOf(o *order, p *pass) []Stay {
	stays := []Stay{{Wallet: p.Wallet, Since: p.AskedAt}}
	if o == nil {
		return stays
	}

	for _, w := range slices.Backward(p.Former) {
		stays = append(stays, Stay{Wallet: w, Arrival: ByUnknown})
	}
	if !p.MovedTo.IsZero() {
		stays = append(stays, Stay{Wallet: p.MovedTo, Arrival: ByUnknown})
	}

	explainMoves(stays, o, p)
	markDisputes(stays, o, p)
	return slices.DeleteFunc(stays, func(s Stay) bool { return s.Wallet == p.parking() })
}

// explainMoves fills in how and when the pass came to each wallet after the first. Only recent changes are stored.
func explainMoves(stays []Stay, o *order, p *pass) {
	couldOnlySign := o.Generation <= 1 && o.RecoveredAt.IsZero()
	moves := slices.DeleteFunc(slices.Clone(p.Changes), func(ch change) bool { return ch.Kind != move || ch.State != Done })

	for i := len(stays) - 1; i > 0; i-- {
		stay := &stays[i]
		if couldOnlySign {
			stay.Arrival = BySigning
		}
		if newest := len(moves) - 1; newest >= 0 && moves[newest].To == stay.Wallet {
			stay.Arrival = arrivalOf(o, moves[newest])
			stay.Since = moves[newest].AskedAt
			moves = moves[:newest]
		}
	}

	if !p.ReclaimedAt.IsZero() {
		last := &stays[len(stays)-1]
		last.Arrival = ByNewLink
		last.Since = p.ReclaimedAt
	}
}

// recoveryLag is the most time between an order's RecoveredAt and the AskedAt of that move, which are set in one step.
const recoveryLag = time.Second

func arrivalOf(o *order, ch change) Arrival {
	switch {
	case ch.ByTeam:
		return ByNewLink
	case ch.AskedAt.IsZero() && o.Generation > 1: // release 0.4 did not store ByTeam
		return ByUnknown
	case o.RecoveredAt.IsZero(), ch.Passkey.Account() != ch.To: // a recovery always leads to a passkey
		return BySigning
	case ch.AskedAt.Before(o.RecoveredAt): // it may have been an earlier recovery
		return ByUnknown
	case ch.AskedAt.Sub(o.RecoveredAt) <= recoveryLag:
		return ByRecovery
	}
	return BySigning
}

// markDisputes sets the flags of each stay. A time that is not known counts as the earliest possible one.
func markDisputes(stays []Stay, o *order, p *pass) {
	var since time.Time
	for i := range stays {
		stay := &stays[i]
		since = later(since, stay.Since)
		isLast := i == len(stays)-1
		isLeaving := !isLast || o.Replacing || !p.moving().IsZero()

		switch {
		case o.Generation <= 1:
		case o.Replacing:
			stay.Relinked = true
		case !o.RelinkedAt.IsZero():
			stay.Relinked = o.RelinkedAt.After(since)
		default: // release 0.5 did not store the time, so only the last link's own claim is certain
			stay.Relinked = stay.Arrival != ByNewLink || isLeaving || p.last().State == Failed
		}

		if o.AddressChangedAt.After(since) {
			stay.AddressChangedAt = o.AddressChangedAt
		}
		stay.Recovered = o.RecoveredAt.After(since)
		wasMeant := stay.Relinked && !o.RelinkedAt.IsZero()
		stay.Displaced = wasMeant || (isLeaving && stay.IsDisputed())
	}
}
