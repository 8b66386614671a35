package shop_test

import (
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// This file has the model's email accounts, and the links that are bought by card.

// nobody stands for the holder of an unused link.
var nobody = model.Wallet{0xcc}

func (h *history) newWallet() model.Wallet { return model.Wallet{byte(10 + h.wallets.Add(1))} }

// someAddress returns what a buyer types at Stripe, which may be an account's address.
func (h *history) someAddress() string {
	return oneOf(h, h.accounts[0].Email, h.accounts[1].Email, fmt.Sprint(len(h.orders), "@yard.example"), "")
}

// tokenOf returns a pass as the chain has it, or as its unused link would give it now.
func (h *history) tokenOf(p *ledgerPass) model.PassState {
	if p.holder != nobody {
		return h.chain.token(p.token)
	}

	switch link, found := h.passes.Orders.With(course, p.orderID); {
	case !found || link.IsCancelled():
		return model.PassState{}
	case link.PaidUntil.IsZero():
		return model.PassState{Owner: nobody, Expires: h.stripe.Now().Add(time.Duration(link.Lasts) * time.Second)}
	default:
		return model.PassState{Owner: nobody, Expires: link.PaidUntil}
	}
}

func (h *history) buyLink() (string, error) {
	o := &ledgerOrder{email: h.someAddress()}
	plan := oneOf(h, h.plans...)
	if err := h.begin(o, plan, cards.NewCheckout{AsLink: true}); err != nil {
		if h.supply == 0 {
			h.fail(exactAccess, "a link cannot be bought: %v", err)
		}
		return "", err
	}

	o.wallet = nobody
	return plan.name + h.payAll(o), nil
}

func (h *history) claimBoughtLink() (string, error) {
	for _, p := range h.tokens {
		if p.holder != nobody || p.fate != fateHeld || !h.canWatch(p, h.stripe.Now()) {
			continue
		}

		link, _ := h.passes.Orders.With(course, p.orderID)
		p.link, p.holder = link.Secret, h.someWallet()
		p.orders[0].deliveredAt = h.stripe.Now()
		h.must(h.passes.Claims.Claim(p.link, passes.Recipient{Wallet: p.holder}))
		h.wait(3 * blockTime)

		// A backup with the unused link would hide the claim until the next renewal. An older one must not.
		if slices.Index(h.orders, p.orders[0]) < h.ordersInBackup {
			h.takeBackup()
		}
		return fmt.Sprint(h.nameOf(p), " for wallet ", p.holder[0]), nil
	}
	return "", errNotNow
}

// buyWithAccount sometimes starts on a second device as well, before or just after the payment.
func (h *history) buyWithAccount() (string, error) {
	her, plan := oneOf(h, h.accounts...), oneOf(h, h.plans...)
	proof, isClear := h.membershipOf(her)
	if !isClear || h.dependsOnLuck(her) {
		return "", errNotNow
	}

	o := &ledgerOrder{proof: proof, email: her.Email, isInAccount: true}
	n := cards.NewCheckout{To: her}
	err := h.begin(o, plan, n)
	h.checkAccountRefusal(her, plan, proof, err)
	if err != nil {
		return "", err
	}

	if h.random.IntN(3) == 0 {
		first := o.URL
		h.must(h.begin(o, plan, n))
		if h.stripe.Pay(first, fakestripe.Buyer{}) == nil {
			h.fail(onePurchase, "%s can pay on two devices", her.Email)
		}
		h.rules["checkout closed from another device"]++
	}

	about := fmt.Sprintf("%s for %s, who has %s", plan.name, her.Email, h.nameOf(proof)) + h.payAll(o)
	if h.random.IntN(3) == 0 {
		if h.begin(&ledgerOrder{}, plan, n) == nil {
			h.fail(onePurchase, "%s can pay again before the event of %s arrives", her.Email, o.name)
		}
		h.rules["payment found from another device"]++
	}
	return about, nil
}

// dependsOnLuck reports whether both answers to her checkout are right. After a restore, a pass has the address of
// whichever of its orders is read first.
func (h *history) dependsOnLuck(her passes.Recipient) bool {
	return h.rules["restore"] > 0 && slices.ContainsFunc(h.orders, func(o *ledgerOrder) bool {
		hasOther := slices.ContainsFunc(o.pass.orders, func(other *ledgerOrder) bool { return other.email != her.Email })
		return o.email == her.Email && hasOther && o.pass.holder != her.Wallet
	})
}

// membershipOf returns the account's own membership that covers it longest, or nil. It is unclear if two cover as long.
func (h *history) membershipOf(her passes.Recipient) (best *ledgerPass, isClear bool) {
	var longest time.Time
	isClear = true
	for _, o := range h.orders {
		if p := o.pass; o.lasts > 0 || !p.isInAccount || p.holder != her.Wallet || p.fate != fateHeld {
			continue
		}

		switch until, _ := o.cover(h.stripe.Now()); {
		case best == nil || until.After(longest):
			best, longest, isClear = o.pass, until, true
		case until.Equal(longest) && o.pass != best:
			isClear = false
		}
	}
	return best, isClear
}

// checkAccountRefusal is checkRefusal for somebody who has proved her address, so that its other passes count too.
func (h *history) checkAccountRefusal(her passes.Recipient, plan modelPlan, proof *ledgerPass, refusal error) {
	mayRefuse := h.supply > 0
	for _, p := range h.tokens {
		mayBeHers := slices.ContainsFunc(p.orders, func(o *ledgerOrder) bool { return o.email == her.Email })
		mayBeAnothers := slices.ContainsFunc(p.orders, func(o *ledgerOrder) bool { return o.email != her.Email })
		isElsewhere := p.holder != her.Wallet
		if p.fate != fateHeld || (isElsewhere && !mayBeHers) {
			continue
		}

		isOtherMembership := p != proof && slices.ContainsFunc(p.orders, (*ledgerOrder).isRunning)
		mayRefuse = mayRefuse || isOtherMembership || h.canWatch(p, h.stripe.Now())
		paysAlready := slices.ContainsFunc(p.orders, func(o *ledgerOrder) bool {
			isSamePlan := plan.name == o.stripe.Every+"ly"
			return o.stripe.Status == "active" && o.renews() && (p != proof || isSamePlan)
		})
		isKnown := !isElsewhere || (!p.isErased && !mayBeAnothers)
		if paysAlready && isKnown {
			h.rules["second purchase stopped"]++
			if refusal == nil {
				h.fail(onePurchase, "%s can pay for %s and for %s", her.Email, plan.name, h.nameOf(p))
			}
		}
	}

	if refusal != nil && !mayRefuse {
		h.fail(exactAccess, "%s can neither watch nor buy: %v", her.Email, refusal)
	}
}

func (h *history) moveOut(p *ledgerPass) error {
	if !p.isInAccount {
		return errNotNow
	}

	from, ref := p.holder, passes.OrderRef{Contract: course, Number: h.numberOf(p)}
	p.holder, p.isInAccount = h.newWallet(), false
	return h.keepDecision(h.passes.Accounts.MoveOut(from, ref, passes.Recipient{Wallet: p.holder}, func(passes.Purchase) error { return nil }))
}

func (h *history) erase() (string, error) {
	her := oneOf(h, h.accounts...)
	h.must(h.passes.Buyers.EraseWallet(her.Wallet))
	for _, pass := range h.passes.Accounts.In(her.Wallet) {
		if pass.Email != "" {
			h.fail(privateAddress, "token %s still has the address %s", pass.Token, pass.Email)
		}
	}

	for _, p := range h.tokens { // the ledger does not follow which others were once in her wallet
		p.isErased = true
	}
	return her.Email, h.keepDecision(nil)
}

// checkAccount holds after every restore too, although only Stripe may have known of the purchase.
func (h *history) checkAccount(p *ledgerPass) {
	if !p.isInAccount || p.fate != fateHeld {
		return
	}

	isListed := slices.ContainsFunc(h.passes.Accounts.In(p.holder), func(pass passes.AccountPass) bool {
		return pass.Token == p.token && pass.InAccount
	})
	if !isListed {
		h.fail(exactAccess, "her account does not list %s", h.nameOf(p))
	}
}
