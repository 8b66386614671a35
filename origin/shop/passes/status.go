package passes

import (
	"cmp"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Phase is how far an order and its pass are. A gift begins with PhaseMinting.
type Phase int

// The phases. Those from PhaseBurning on follow a cancellation or a taking back.
const (
	PhaseUnclaimed Phase = iota
	PhaseLinkEnded       // its link was revoked or has lapsed, unused
	PhaseMinting
	PhaseNotMinted // the contract has refused
	PhaseHeld
	PhaseReplacing // it is parked or on its way there, and an unused link will move it
	PhaseMoving
	PhaseBurning
	PhaseNotBurnt  // the order is cancelled, but the contract has refused the burn
	PhaseKept      // the order is cancelled, but somebody else has the pass; cancelling it again burns that
	PhaseCancelled // the order is cancelled, and there is no pass
	PhaseTakenBack // the pass is burnt, although no order was cancelled
)

// Source is how somebody came by a pass. It is empty if the origin does not know who minted it.
type Source string

// The sources of passes.
const (
	FromGift Source = "gift"
	FromLink Source = "link"
	FromCard Source = "card"
	FromSale Source = "sale" // on the chain; only a free one has orders
)

// Status is what the origin's records say about an order and its pass. Only the chain knows whether the holder has
// transferred the pass since.
type Status struct {
	Phase  Phase
	Source Source
	Detail string // why its last transaction waits or has failed

	Holder   model.Wallet // to which the origin last minted it, or is minting it; zero until it is claimed
	MovingTo model.Wallet // zero unless a move is under way

	Expires   time.Time // as its last transaction left it; zero if the origin does not remember
	Permanent bool      // the origin minted it without an expiry

	// A renewal can be under way, and the last change can have failed, in several phases.
	Renewing, NotRenewed, NotMoved bool
}

// IsCancelled reports whether the order is cancelled, or its pass is taken back or about to be.
func (s Status) IsCancelled() bool { return s.Phase >= PhaseBurning }

// IsArriving reports whether the pass is on its way into a wallet.
func (s Status) IsArriving() bool { return s.Phase == PhaseMinting || s.Phase == PhaseMoving }

// statusOf is the only place that derives a status from the stored flags, and is pure. o is nil for a pass that nobody
// has ordered, and p for an order that nobody has claimed.
func statusOf(o *order, p *pass, now time.Time) Status {
	s := Status{Phase: phaseOf(o, p, now), Source: sourceOf(o, p)}
	if p == nil {
		if s.Phase == PhaseLinkEnded && !o.Ended {
			s.Detail = "the time that was paid for ended before the link was used"
		}
		return s
	}

	s.Holder = p.owner()
	s.MovingTo = p.moving()

	last := p.last()
	s.NotMoved = last.Kind == move && last.State == Failed
	s.NotRenewed = last.Kind == renewal && last.State == Failed
	if i := p.next(); i >= 0 { // it waits behind that one
		last.Detail = cmp.Or(last.Detail, p.Changes[i].Detail)
	}
	if p.taken { // the failed minting was another wallet's
		s.Detail = last.Detail
	} else if s.Phase < PhaseCancelled {
		s.Detail = cmp.Or(last.Detail, p.Detail)
	}

	if p.seen.block == p.Block {
		s.Expires = p.seen.Expires
	}
	for _, ch := range p.Changes {
		if ch.State == Done {
			s.Expires = later(s.Expires, ch.Expires)
		}
		s.Renewing = s.Renewing || (ch.Kind == renewal && ch.State.open())
	}
	s.Permanent = p.Lasts == 0 && p.given() && s.Expires.IsZero() && (o == nil || o.Lasts == 0)
	return s
}

func phaseOf(o *order, p *pass, now time.Time) Phase {
	isCancelled := o != nil && o.Cancelled
	switch {
	case p == nil && (o.Ended || o.isOverAt(now)):
		return PhaseLinkEnded
	case p == nil:
		return PhaseUnclaimed

	case p.Wallet.IsZero(), p.TakenBack && isCancelled: // cancelling an unclaimed order stores a pass without a wallet
		return PhaseCancelled
	case p.TakenBack:
		return PhaseTakenBack
	case p.leaving():
		return PhaseBurning
	case isCancelled && (p.last().Kept || p.last().Kind != takeBack): // the pass of its new holder may have been renewed
		return PhaseKept
	case isCancelled:
		return PhaseNotBurnt

	case p.State.open():
		return PhaseMinting
	case p.State == Failed && !p.taken:
		return PhaseNotMinted
	case o != nil && o.Replacing:
		return PhaseReplacing
	case !p.moving().IsZero():
		return PhaseMoving
	}
	return PhaseHeld
}

func sourceOf(o *order, p *pass) Source {
	switch {
	case o == nil && p.given():
		return FromGift
	case o == nil:
		return SourceOfToken(p.id())
	case !o.Sale.IsZero():
		return FromSale
	case o.byCard:
		return FromCard
	}
	return FromLink
}

// SourceOfToken returns FromSale for the ids that sales made here mint, and otherwise nothing.
func SourceOfToken(id string) Source {
	if n, err := strconv.Atoi(id); err == nil && n > saleRange && (n-1)/saleRange <= maxSales {
		return FromSale
	}
	return ""
}

// OrderState is how far an order is.
type OrderState string

// The states of an order.
const (
	OrderOpen       OrderState = "open"
	OrderEnded      OrderState = "ended" // its link was revoked or has lapsed; asking again gives a working one
	OrderClaiming   OrderState = "claiming"
	OrderClaimed    OrderState = "claimed"
	OrderFailed     OrderState = "failed" // the contract refused to mint or to burn
	OrderCancelling OrderState = "cancelling"
	OrderCancelled  OrderState = "cancelled"
	OrderKept       OrderState = "kept" // cancelled, but somebody else has the pass
)

// The states of a Holder and of a Promise. No Holder is Unclaimed or Ended.
const (
	Unclaimed  = "unclaimed"
	Arriving   = "arriving"
	NotArrived = "failed"
	Held       = "held"
	TakingBack = "taking_back"
	Ended      = "ended"
)

// phaseNames has what the API's three lists call each phase. Holders leaves out the passes that have no name there.
var phaseNames = [...]struct {
	order                   OrderState
	holder, promise, reason string
}{
	PhaseUnclaimed: {OrderOpen, "", Unclaimed, ""},
	PhaseLinkEnded: {OrderEnded, "", Ended, "link_ended"},
	PhaseMinting:   {OrderClaiming, Arriving, Arriving, ""},
	PhaseNotMinted: {OrderFailed, NotArrived, NotArrived, ""},
	PhaseHeld:      {OrderClaimed, Held, Held, ""},
	PhaseReplacing: {OrderOpen, Held, Unclaimed, ""},
	PhaseMoving:    {OrderClaiming, Arriving, Arriving, ""},
	PhaseBurning:   {OrderCancelling, TakingBack, TakingBack, ""},
	PhaseNotBurnt:  {OrderFailed, Held, Held, ""},
	PhaseKept:      {OrderKept, Held, Ended, "cancelled"},
	PhaseCancelled: {OrderCancelled, "", Ended, "cancelled"},
	PhaseTakenBack: {OrderCancelled, "", Ended, "taken_back"},
}
