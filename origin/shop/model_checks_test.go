package shop_test

import (
	"maps"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

// The invariants.
const (
	exactAccess      = "invariant 1 (she can watch exactly when an order covers her)"
	repeatable       = "invariant 2 (the order of events changes nothing, nor does a second run)"
	separateOrders   = "invariant 3 (reversing one order never removes another's time)"
	ownBilling       = "invariant 4 (billing changes when it should, and never for a stranger)"
	oneToken         = "invariant 5 (no order has two tokens, and the supply holds)"
	chargesAccounted = "invariant 6 (every charge yields access or attention)"
	lostStaysLost    = "invariant 7 (transferred tokens are left alone, and revoked ones never return)"
	onePurchase      = "invariant 8 (an account does not pay for what it or its address has)"
	privateAddress   = "invariant 9 (no buyer learns who else has used an address, and erasure removes it)"
	oneTrial         = "invariant 10 (each account gets one trial, and nobody else gets any)"
	oneNotice        = "invariant 11 (a member gets one notice a year)"
	noticedEnd       = "invariant 12 (a cancellation from the form is told to the member, who can undo it)"
	exactEarnings    = "invariant 13 (each month's earnings equal Stripe's ledger, to the cent)"
	fairCharges      = "invariant 14 (every kept charge has bought time with something to watch, and no time is paid twice)"
	fairRefunds      = "invariant 15 (the shop refunds only what bought nothing, and only once)"
)

const (
	// deliverySlack allows for the time between a minting and the check that first sees it.
	deliverySlack = 3 * time.Minute
	// excessLeft is the time on the chain that is not worth a burn.
	excessLeft = time.Hour
)

// check compares the settled shop with the ledger.
func (h *history) check() {
	now := h.stripe.Now()
	listed := map[string]cards.Order{}
	for _, o := range h.cards.Orders(cards.Filter{}) {
		listed[o.ID] = o
	}

	for _, o := range h.orders {
		if o.pass == nil {
			h.checkDelivery(o, listed)
		}
		if o.pass.holder == nobody { // the time of a single payment begins with the claim
			o.deliveredAt = now
		}
		h.rules[o.book(now)]++
	}
	for _, p := range h.tokens {
		h.checkDispute(p, now)
		h.checkPass(p, now)
		h.checkAccount(p)
	}
	for _, o := range h.orders {
		h.checkRefunds(o, now)
		h.checkCharges(o, listed, now)
		h.checkOrder(o, listed[o.id], now)
		h.checkNotices(o, now)
		h.noteTrial(o)
	}

	for _, o := range h.takeStopped() {
		if !o.mayStop && h.coverOf(o, now) == nil {
			h.fail(ownBilling, "the shop has stopped %s", o.name)
		}
	}
	h.checkSupply()
	if got, unread := h.months(); !maps.Equal(got, h.stripe.Ledger()) || unread > 0 {
		h.fail(exactEarnings, "the shop has, with %d orders unread,\n%v\nand Stripe has\n%v", unread, got, h.stripe.Ledger())
	}
}

// checkDelivery learns the token of a new order, which is the one thing that the ledger takes from the shop.
func (h *history) checkDelivery(o *ledgerOrder, listed map[string]cards.Order) {
	got, found := listed[o.id]
	if !found {
		h.fail(chargesAccounted, "%s is not listed", o.name)
	}
	receipt, err := h.cards.Receipt(h.t.Context(), o.Secret)
	h.must(err)

	o.deliveredAt = h.stripe.Now()
	o.pass = h.passFor(o, got.Token, receipt.Link)
	if o.proof != nil {
		until, _ := o.cover(o.deliveredAt)
		takesOver := until.Sub(o.deliveredAt) > ledgerGrace // after an outage, it may be over already
		for _, old := range o.proof.orders {
			old.mayStop = true
			old.mustStop = old != o.twin && takesOver
		}
	}
	o.pass.orders = append(o.pass.orders, o)

	if o.sharesOnlyAddress && receipt.Duplicate {
		h.fail(privateAddress, "the buyer of %s is told of a duplicate", o.name)
	}
	isNoticed := func(o *ledgerOrder) bool { return listed[o.id].DuplicateOf != "" || o.isPaidBack() }
	if o.twin != nil && o.twin.hasTimeLeft(o.deliveredAt) && !isNoticed(o) && !isNoticed(o.twin) && o.hasTimeLeft(o.deliveredAt) {
		h.fail(fairCharges, "%s duplicates %s", o.name, o.twin.name)
	}
}

func (h *history) passFor(o *ledgerOrder, token, link string) *ledgerPass {
	for _, p := range h.tokens {
		hasToken, hasLink := token != "" && p.token == token, link != "" && p.link == link
		switch {
		case hasToken && p == o.proof && o.mayReuse:
			h.rules["token reused"]++
			return p
		case hasToken || hasLink:
			h.fail(ownBilling, "%s got the token or the link of %s", o.name, h.nameOf(p))
		}
	}

	if o.mustReuse {
		h.fail(oneToken, "%s did not reuse %s", o.name, h.nameOf(o.proof))
	}
	return h.addPass(ledgerPass{token: token, link: link, orderID: o.id, holder: o.wallet, isInAccount: o.isInAccount})
}

func (h *history) canWatch(p *ledgerPass, now time.Time) bool {
	token := h.tokenOf(p)
	return token.Owner == p.holder && token.Expires.After(now)
}

func (h *history) checkPass(p *ledgerPass, now time.Time) {
	token := h.tokenOf(p)
	h.access = append(h.access, h.canWatch(p, now))
	if p.fate == fateTransferred {
		h.checkTransferred(p, token, now)
		return
	}
	if p.fate != fateHeld {
		if token != p.sold && p.fate != fateNewLink {
			h.fail(lostStaysLost, "%s was %s, and is now %v", h.nameOf(p), p.fate, token)
		}
		return
	}

	must, may := p.owed(now)
	isShort := must.After(now) && must.Sub(token.Expires) > deliverySlack
	switch {
	case isShort && p.hasReversal():
		h.fail(separateOrders, "%s ends at %v, and is owed until %v", h.nameOf(p), token.Expires, must)
	case isShort:
		h.fail(exactAccess, "%s ends at %v, and is owed until %v", h.nameOf(p), token.Expires, must)
	case token.Owner.IsZero() && p.hasReversal():
		p.fate, p.lostAt = fateBurnt, now
		for _, o := range p.orders {
			o.book(now)
		}
	case token.Owner != p.holder:
		h.fail(exactAccess, "%s is not in its holder's wallet", h.nameOf(p))
	case token.Expires.Sub(may) <= excessLeft || !token.Expires.After(now):
	case now.After(may) || !p.hasReversal(): // after a reversal, the burn waits for the end of the other orders
		h.fail(exactAccess, "%s works until %v, and is covered until %v", h.nameOf(p), token.Expires, may)
	}
}

// checkTransferred expects a pass to stay as it was sold on, until money for it goes back.
func (h *history) checkTransferred(p *ledgerPass, token model.PassState, now time.Time) {
	must, may := p.owed(now)
	switch {
	case token == p.sold && p.hasReversal() && now.After(may) && token.Expires.Sub(now) > excessLeft:
		h.fail(exactAccess, "%s was transferred, and outlasts its money", h.nameOf(p))
	case token == p.sold:
	case token.Owner.IsZero() && p.hasReversal() && (!must.After(now) || !p.sold.Expires.After(now)):
		p.sold = token
		h.rules["transferred pass burnt"]++
	case p.sold.Owner.IsZero() && token.Owner == model.Wallet{0xbb} && p.wasDisputed:
		p.sold, p.returnedUntil = token, token.Expires
	default:
		h.fail(lostStaysLost, "%s was transferred as %v, and is now %v", h.nameOf(p), p.sold, token)
	}
}

func (h *history) checkOrder(o *ledgerOrder, got cards.Order, now time.Time) {
	if got.ID == "" {
		h.fail(chargesAccounted, "%s is no longer listed", o.name)
	}
	if got.Token != o.pass.token && o.pass.fate == fateHeld {
		h.fail(oneToken, "%s had token %s, and now has %q", o.name, o.pass.token, got.Token)
	}

	stillCharges := o.renews() || o.isOverdue()
	if o.mustStop && stillCharges {
		h.fail(ownBilling, "%s is still charged", o.name)
	}
	o.mustStop = false // she may choose to continue it

	if concern := o.concern(now, h.canWatch(o.pass, now)); concern != "" && concern != o.dismissed {
		h.rules[concern]++
		if (concern == chargedForLostPass || concern == chargedTooLate) && o.canBeRefunded() && h.rules["restore"] == 0 {
			h.fail(fairCharges, "%s is not refunded, though %s", o.name, concern)
		}
		if len(got.Attention) == 0 && got.State != cards.Unfulfilled {
			h.fail(chargesAccounted, "%s asks for no attention, though %s", o.name, concern)
		}
	}
}

// takeStopped returns the orders whose subscriptions the shop has asked to change since the last call.
func (h *history) takeStopped() (stopped []*ledgerOrder) {
	h.mu.Lock()
	defer h.mu.Unlock()

	for _, o := range h.orders {
		if slices.Contains(h.calls, "/v1/subscriptions/"+o.stripe.ID) {
			stopped = append(stopped, o)
		}
	}
	h.calls = nil
	return stopped
}

func (h *history) checkSupply() {
	var tokens map[string]model.PassState
	h.chain.set(func() { tokens = maps.Clone(h.chain.tokens) })

	var exist uint64
	for id, token := range tokens {
		if !h.knows(id) {
			h.fail(oneToken, "token %s belongs to no order", id)
		}
		if !token.Owner.IsZero() {
			exist++
		}
	}
	if h.supply > 0 && exist > h.supply {
		h.fail(oneToken, "%d tokens exist, of a supply of %d", exist, h.supply)
	}
}

func (h *history) knows(token string) bool {
	return slices.ContainsFunc(h.tokens, func(p *ledgerPass) bool { return p.token == token })
}
