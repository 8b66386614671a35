package shop_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const giftTime = 40 * day

// shopActions returns the actions at the origin and on the chain, purchases first.
func (h *history) shopActions() []modelAction {
	always := func(do func()) func() (string, error) {
		return h.whileUp(func() (string, error) {
			do()
			return "the origin", nil
		})
	}
	isRefundable := func(o *ledgerOrder) bool { return !o.isReversed() && o.lastPayment().Amount > 0 }
	needsAttention := func(o *ledgerOrder) bool { return h.concernOf(o) != "" }

	return []modelAction{
		{"buy without proof", 3, h.whileOnSale(func() (string, error) { return h.buy(h.someWallet(), nil) })},
		{"buy with proof", 6, h.whileOnSale(h.buyWithProof)},
		{"buy with an account", 5, h.whileOnSale(h.buyWithAccount)},
		{"buy a link", 2, h.whileOnSale(h.buyLink)},
		{"claim a bought link", 3, h.whileUp(h.claimBoughtLink)},
		{"refund in the shop", 2, h.whileUp(h.onOrder(isRefundable, h.refund))},
		{"stop renewing", 2, h.whileUp(h.onOrder((*ledgerOrder).renews, h.stopRenewing))},
		{"cancel from the form", 3, h.whileUp(h.onOrder((*ledgerOrder).renews, h.cancelFromForm))},
		{"undo from the email", 6, h.whileUp(h.onOrder(func(o *ledgerOrder) bool { return o.isCancelledByForm }, h.undoFromEmail))},
		{"say that it was no gift", 4, h.whileUp(h.onOrder(h.wasAsked, h.disown))},
		{"dismiss", 1, h.whileUp(h.onOrder(needsAttention, h.dismiss))},

		{"give", 1, h.whileUp(h.give)},
		{"claim a link", 1, h.whileUp(h.claimLink)},
		{"renew by hand", 2, h.whileUp(h.onPass(h.renewByHand))},
		{"move", 1, h.whileUp(h.onPass(h.move))},
		{"move out of an account", 2, h.whileUp(h.onPass(h.moveOut))},
		{"erase an account", 1, h.whileUp(h.erase)},
		{"take back", 1, h.whileUp(h.onPass(h.takeBack))},
		{"transfer", 1, h.onPass(h.transfer)},

		{"outage", 1, always(h.goDown)},
		{"back up", 1, always(h.takeBackup)},
		{"restore", 1, always(h.restore)},
		{"run again", 1, always(h.runAgain)},
	}
}

func (h *history) whileUp(do func() (string, error)) func() (string, error) {
	return func() (string, error) {
		if h.isDown() {
			return "", errNotNow
		}
		return do()
	}
}

// somePass returns nil or a pass that is claimed and not lost, and prefers new ones.
func (h *history) somePass() *ledgerPass {
	for _, p := range slices.Backward(h.tokens) {
		if p.fate == fateHeld && p.holder != nobody && h.random.IntN(2) == 0 {
			return p
		}
	}
	return nil
}

func (h *history) onPass(do func(*ledgerPass) error) func() (string, error) {
	return func() (string, error) {
		if p := h.somePass(); p != nil {
			return h.nameOf(p), do(p)
		}
		return "", errNotNow
	}
}

func (h *history) someWallet() model.Wallet {
	if p := h.somePass(); p != nil && h.random.IntN(2) == 0 {
		return p.holder
	}
	return model.Wallet{oneOf[byte](h, 1, 2)}
}

func (h *history) buyWithProof() (string, error) {
	if p := h.somePass(); p != nil && p.link != "" {
		return h.buy(p.holder, p)
	}
	return "", errNotNow
}

// buy sometimes pays twice, and sometimes while the origin is down. Without proof, the buyer may be anybody.
func (h *history) buy(wallet model.Wallet, proof *ledgerPass) (string, error) {
	plan := oneOf(h, h.plans...)
	first, err := h.openCheckout(plan, wallet, proof)
	if err != nil {
		return "", err
	}

	first.email = h.someAddress()
	all := []*ledgerOrder{first}
	about := fmt.Sprintf("%s for wallet %d, showing %s", plan.name, wallet[0], h.nameOf(proof))
	switch h.random.IntN(12) {
	case 0, 1:
		if second, err := h.openCheckout(plan, wallet, proof); err == nil {
			first.twin, second.twin = second, first
			all = append(all, second)
			h.rules["duplicate"]++
		}
	case 2:
		h.goDown()
		about += ", as an outage begins"
	case 3:
		if first.email == "" || proof != nil { // a pass that is reused keeps its address
			break
		}
		if second, err := h.openCheckout(plan, h.newWallet(), nil); err == nil {
			first.twin, second.twin = second, first
			second.email, second.sharesOnlyAddress = first.email, true
			all = append(all, second)
			h.rules["duplicate by address"]++
		}
	}
	return about + h.payAll(all...), nil
}

// payAll returns the names that the orders get.
func (h *history) payAll(all ...*ledgerOrder) (about string) {
	for _, o := range all {
		h.must(h.stripe.Pay(o.URL, h.buyerOf(o)))
		o.paidAt = h.stripe.Now()
		h.orders = append(h.orders, o)
		o.name = fmt.Sprint("order ", len(h.orders))
		about += fmt.Sprintf(", %s by %q", o.name, o.email)
	}
	return about
}

func (h *history) openCheckout(plan modelPlan, wallet model.Wallet, proof *ledgerPass) (o *ledgerOrder, err error) {
	o = &ledgerOrder{proof: proof}
	n := cards.NewCheckout{To: passes.Recipient{Wallet: wallet}}
	if proof != nil {
		n.Replaces = proof.link
		o.isInAccount = proof.isInAccount
	}

	err = h.begin(o, plan, n)
	h.checkRefusal(wallet, proof, err)
	return o, err
}

// begin starts the checkout of an order, and returns its refusal.
func (h *history) begin(o *ledgerOrder, plan modelPlan, n cards.NewCheckout) (err error) {
	o.lasts = plan.lasts
	n.Sale, n.Client = plan.sale, fmt.Sprint(h.random.Int())
	if now, proof := h.stripe.Now(), o.proof; proof != nil {
		hasTime := slices.ContainsFunc(proof.orders, func(old *ledgerOrder) bool { return !old.wasReversed && old.paidUntil().After(now) })
		wasMember := len(proof.orders) > 0 && proof.orders[0].lasts == 0
		o.mayReuse = plan.lasts == 0 && !hasTime
		o.mustReuse = o.mayReuse && wasMember && !h.canWatch(proof, now) && !proof.hasReversal()
	}

	h.wait(time.Second) // so that no two checkouts begin at once
	o.purchase, err = h.try(n)
	if err != nil && fault.KindOf(err) != fault.Conflict {
		h.must(err)
	}
	if err == nil {
		h.checkTrial(o, n)
	}
	return err
}

// checkRefusal knows the two clear cases: whoever has nothing can buy, and nobody can buy for a paying member without her proof.
func (h *history) checkRefusal(wallet model.Wallet, proof *ledgerPass, refusal error) {
	mayRefuse := h.supply > 0
	for _, p := range h.tokens {
		if p.holder != wallet || p.fate != fateHeld {
			continue
		}

		isOtherMembership := p != proof && slices.ContainsFunc(p.orders, (*ledgerOrder).isRunning)
		mayRefuse = mayRefuse || isOtherMembership || h.canWatch(p, h.stripe.Now())
		pays := slices.ContainsFunc(p.orders, func(o *ledgerOrder) bool { return o.stripe.Status == "active" && o.renews() })
		if pays && proof == nil && refusal == nil {
			h.fail(chargesAccounted, "the member with %s can pay twice", h.nameOf(p))
		}
	}

	if refusal != nil && !mayRefuse {
		h.fail(exactAccess, "wallet %d, showing %s, can neither watch nor buy: %v", wallet[0], h.nameOf(proof), refusal)
	}
}

func (h *history) refund(o *ledgerOrder) error {
	_, err := h.cards.Refund(h.t.Context(), o.id)
	if strings.Contains(fmt.Sprint(err), "first mark the order as done") { // a smaller refund has failed, and the owner insists
		_, err = h.cards.Dismiss(h.t.Context(), o.id)
		h.must(err)
		_, err = h.cards.Refund(h.t.Context(), o.id)
	}

	o.stripe = h.stripe.Statement(o.URL)
	if err != nil || !o.isMoneyBack() {
		h.fail(chargesAccounted, "the last payment of %s was not refunded: %v", o.name, err)
	}
	return nil
}

func (h *history) stopRenewing(o *ledgerOrder) error {
	o.mayStop, o.mustStop = true, true
	_, err := h.cards.StopRenewing(h.t.Context(), o.id)
	h.must(err)
	return nil
}

func (h *history) concernOf(o *ledgerOrder) string {
	now := h.stripe.Now()
	return o.concern(now, h.canWatch(o.pass, now))
}

func (h *history) dismiss(o *ledgerOrder) error {
	o.dismissed = h.concernOf(o)
	_, err := h.cards.Dismiss(h.t.Context(), o.id)
	h.must(err)
	return nil
}

// keepDecision takes a backup after a decision that Stripe knows nothing of, because a restore would undo it.
func (h *history) keepDecision(err error) error {
	h.must(err)
	h.wait(3 * blockTime)
	h.takeBackup()
	return nil
}

func (h *history) give() (string, error) {
	p := ledgerPass{holder: h.someWallet(), givenUntil: h.stripe.Now().Add(giftTime)}
	if n, _ := h.passes.Holders.Give(course, []model.Wallet{p.holder}, int64(giftTime.Seconds())); n == 0 {
		return "", errNotNow // she has had a gift, or none is left
	}

	_, gifts, err := h.passes.Holders.Gifts(course)
	for _, g := range gifts {
		if token := fmt.Sprint(g.Number); !h.knows(token) {
			p.token = token
		}
	}
	return fmt.Sprint(h.nameOf(h.addPass(p)), " for wallet ", p.holder[0]), h.keepDecision(err)
}

func (h *history) claimLink() (string, error) {
	id := fmt.Sprint("link-", len(h.tokens))
	links, err := h.passes.Orders.Links(course, account.Maker{}, passes.NewOrder{ID: id, Lasts: int64(giftTime.Seconds())})
	if err != nil {
		return "", err // none is left
	}

	p := h.addPass(ledgerPass{token: links[0].Token, link: links[0].Secret, orderID: id, holder: h.someWallet(), givenUntil: h.stripe.Now().Add(giftTime)})
	return fmt.Sprint(h.nameOf(p), " for wallet ", p.holder[0]), h.claim(p)
}

func (h *history) claim(p *ledgerPass) error {
	return h.keepDecision(h.passes.Claims.Claim(p.link, passes.Recipient{Wallet: p.holder}))
}

func (h *history) move(p *ledgerPass) error {
	if p.orderID == "" {
		return errNotNow
	}
	replaced, err := h.passes.Orders.Replace(course, account.Maker{}, p.orderID)
	h.must(err)

	p.link, p.holder = replaced.Secret, h.newWallet()
	p.isInAccount = false
	return h.claim(p)
}

func (h *history) numberOf(p *ledgerPass) int64 {
	number, err := strconv.ParseInt(p.token, 10, 64)
	h.must(err)
	return number
}

func (h *history) renewByHand(p *ledgerPass) error {
	p.givenUntil = latestOf(h.stripe.Now(), h.chain.token(p.token).Expires).Add(giftTime)
	_, err := h.passes.Holders.Renew(h.t.Context(), course, h.numberOf(p), int64(giftTime.Seconds()))
	return h.keepDecision(err)
}

func (h *history) takeBack(p *ledgerPass) error {
	p.fate, p.lostAt = fateTakenBack, h.stripe.Now()
	h.must(h.passes.Holders.TakeBack(h.t.Context(), course, h.numberOf(p), p.holder))
	return nil
}

func (h *history) transfer(p *ledgerPass) error {
	if p.isInAccount { // it cannot
		return errNotNow
	}

	p.fate, p.lostAt = fateTransferred, h.stripe.Now()
	p.sold = model.PassState{Owner: model.Wallet{0xbb}, Expires: h.chain.token(p.token).Expires}
	h.chain.set(func() { h.chain.tokens[p.token] = p.sold })
	return nil
}
