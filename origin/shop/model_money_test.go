package shop_test

import (
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/mail"
)

// This file has the model's videos, and checks which charges the shop keeps and which it refunds.

const (
	// overlapSlack is the time that may be paid twice, or not at all.
	overlapSlack = day + time.Hour
	// ledgerLastWeek is the overlap that is not worth a question, if it is unclear whether one person has both orders.
	ledgerLastWeek = 7 * day
	// gapSlack is how long a gap lasts before the shop must have refunded a charge in it, and told the members.
	gapSlack = 2 * time.Hour
	// presaleWait is how long one lasts before it refunds all charges since the last published video.
	presaleWait = 7 * day
)

type interval struct{ from, until time.Time }

// modelVideo is a paid video of the course, or one that is on its way.
type modelVideo struct{ isPublished bool }

func (h *history) videoActions() []modelAction {
	remove := func(isPublished bool) func() (string, error) {
		return h.changeVideos(func() bool {
			i := slices.Index(h.videos, modelVideo{isPublished})
			if i >= 0 {
				h.videos = slices.Delete(h.videos, i, i+1)
			}
			return i >= 0
		})
	}
	add := func(isPublished bool) func() (string, error) {
		return h.changeVideos(func() bool {
			isWanted := len(h.videos) == 0 || h.random.IntN(4) == 0 // so that there are gaps
			if isWanted {
				h.videos = append(h.videos, modelVideo{isPublished})
			}
			return isWanted
		})
	}

	return []modelAction{
		{"delete a video", 1, remove(true)},
		{"move a video to another course", 1, remove(true)},
		{"a scheduled video fails", 3, remove(false)},
		{"schedule a video", 4, add(false)},
		{"publish a video", 8, add(true)},
	}
}

func (h *history) changeVideos(change func() bool) func() (string, error) {
	return h.whileUp(func() (string, error) {
		if !change() {
			return "", errNotNow
		}

		switch isPresale := !slices.Contains(h.videos, modelVideo{true}); {
		case isPresale && !h.isPresale.Swap(true):
			h.playedAt, h.mayRefundFrom = h.stripe.Now(), h.stripe.Now()
		case !isPresale && h.isPresale.Swap(false):
			h.playedAt, h.mayRefundFrom = time.Time{}, time.Time{}
		}

		switch isEmpty := len(h.videos) == 0; {
		case isEmpty && !h.hasNoVideos.Swap(true):
			h.gaps = append(h.gaps, interval{from: h.stripe.Now()})
			h.rules["gap"]++
		case !isEmpty && h.hasNoVideos.Swap(false):
			h.gaps[len(h.gaps)-1].until = h.stripe.Now()
		}
		return fmt.Sprint(len(h.videos), " are left"), nil
	})
}

func (h *history) whileOnSale(do func() (string, error)) func() (string, error) {
	return h.whileUp(func() (string, error) {
		if h.hasNoVideos.Load() {
			return "", errNotNow
		}
		return do()
	})
}

// isInOpenGap reports whether the pass has opened nothing since a time.
func (h *history) isInOpenGap(since time.Time) bool {
	return h.hasNoVideos.Load() && h.gaps[len(h.gaps)-1].from.Before(since)
}

func (h *history) wasAsked(o *ledgerOrder) bool {
	return len(h.outbox.newsOf(o.purchase, mail.WasItAGift)) > 0
}

func (h *history) disown(o *ledgerOrder) error {
	if err := h.cards.Disown(h.t.Context(), h.cards.Token(o.id)); err != nil {
		return errNotNow // it is too late, or the other order has ended
	}
	o.isDisowned, o.mayStop = true, true
	return h.keepDecision(nil)
}

// periodOf returns the time that a payment is for.
func (o *ledgerOrder) periodOf(p fakestripe.Payment) interval {
	for _, in := range o.stripe.Invoices {
		if in.ID == p.Invoice {
			return interval{in.Start, in.End}
		}
	}
	return interval{o.paidAt, o.paidAt.Add(o.lasts)}
}

// keptOf returns the part of that for which the shop has left the money with the seller.
func (o *ledgerOrder) keptOf(p fakestripe.Payment) interval {
	period, left := o.periodOf(p), p.Amount-p.Refunded
	var byShop int64
	for _, r := range refundsByShop(p) {
		if r.Status == "succeeded" {
			byShop += r.Amount
		}
	}
	if left == 0 || p.IsChargedBack() {
		return interval{period.from, period.from}
	}

	if o.lasts == 0 && period.until.After(o.paidUntil()) { // the seller has changed the plan at Stripe
		period.until = latestOf(period.from, o.paidUntil())
	}

	share := float64(left) / float64(left+byShop)
	return interval{period.from, period.from.Add(time.Duration(share * float64(period.until.Sub(period.from))))}
}

func (o *ledgerOrder) hasTimeLeft(now time.Time) bool {
	o.deliveredAt = latestOf(o.deliveredAt, o.paidAt)
	until, _ := o.cover(now)
	if o.lasts > 0 {
		return !o.isReversed() && o.paidAt.Add(o.lasts).After(now)
	}
	return !o.isReversed() && until.Add(-ledgerGrace).After(now)
}

// canBeRefunded is false if the last payment was made outside Stripe, or a refund has come back.
func (o *ledgerOrder) canBeRefunded() bool {
	hasFailed := func(p fakestripe.Payment) bool {
		return slices.ContainsFunc(p.Refunds, func(r fakestripe.Refund) bool { return r.Status == "failed" })
	}
	return o.lastPayment().ID != "" && !slices.ContainsFunc(o.stripe.Payments, hasFailed)
}

// coverOf returns an order that lets the same person watch, and so may end this one; nil if there is none.
func (h *history) coverOf(o *ledgerOrder, now time.Time) *ledgerOrder {
	for _, other := range slices.Backward(h.orders) {
		isSameWallet := other.pass.holder == o.pass.holder && o.pass.holder != nobody
		// A later order may be a stranger's. After a restore, a pass has the address of any of its orders.
		isSameAddress := slices.ContainsFunc(other.pass.orders, func(a *ledgerOrder) bool {
			return slices.ContainsFunc(o.pass.orders, func(b *ledgerOrder) bool { return a.email != "" && a.email == b.email })
		})
		isHers := other.proof == o.pass || o.isDisowned || (isSameWallet && (isSameAddress || !other.paidAt.After(o.paidAt)))
		if other != o && isHers && other.pass.fate == fateHeld && other.hasTimeLeft(now) {
			return other
		}
	}
	return nil
}

// checkRefunds looks for the reason of each refund that the shop has made since the last check.
func (h *history) checkRefunds(o *ledgerOrder, now time.Time) {
	var count int
	for _, p := range o.stripe.Payments {
		count += len(refundsByShop(p))
		if len(refundsByShop(p)) > 1 {
			h.fail(fairRefunds, "a payment of %s was refunded twice", o.name)
		}
	}
	if count == o.ownRefunds {
		return
	}
	o.ownRefunds, o.mayStop = count, true

	last := o.lastPayment()
	if !o.isPaidBack() {
		h.fail(fairRefunds, "only an earlier payment of %s was refunded", o.name)
	}
	reason := refundsByShop(last)[0].Metadata["streamgate_reason"]
	h.rules["refunded: "+reason]++

	isFair := false
	switch period := o.periodOf(last); reason {
	case "duplicate", "replaced":
		isFair = h.coverOf(o, now) != nil
	case "paid_without_videos":
		hasSeenNothing := h.isInOpenGap(now.Add(time.Minute-presaleWait)) && h.mayRefundFrom.Before(last.Created.Add(time.Minute))
		isFair = hasSeenNothing || h.isInOpenGap(last.Created.Add(time.Minute))
	case "charged_after_cancelling":
		isFair = o.isCancelledByForm
	case "paid_without_pass":
		isLost := o.pass.fate != fateHeld && o.pass.lostAt.Before(now)
		isFair = isLost || period.until.Before(now) || (o.lasts == 0 && o.paidUntil().Before(now)) || h.supply > 0
	}
	if !isFair {
		h.fail(fairRefunds, "%s was refunded as %s", o.name, reason)
	}
	if len(h.outbox.newsOf(o.purchase, mail.PaidBack)) == 0 && o.isAddressKnown() {
		h.fail(fairRefunds, "the buyer of %s is not told", o.name)
	}
}

// checkCharges looks at what the seller keeps of an order's last payment.
func (h *history) checkCharges(o *ledgerOrder, listed map[string]cards.Order, now time.Time) {
	last := o.lastPayment()
	kept := o.keptOf(last)
	isKept := last.ID != "" && kept.until.After(kept.from) && !o.isCut()
	isWithOwner := listed[o.id].Attention != "" || o.dismissed != "" || !o.canBeRefunded()

	isCollected := o.renews() && o.stripe.Pause == "" && o.stripe.Status != "unpaid" && o.stripe.Status != "paused"
	switch {
	case h.hasNoVideos.Load() && isCollected:
		h.fail(fairCharges, "%s is charged for no video", o.name)
	case !h.hasNoVideos.Load() && o.isSuspended():
		h.fail(exactAccess, "%s is still suspended", o.name)
	case !isKept || isWithOwner || o.isMoneyBack():
		return
	case o.isPaidBack() && kept.until.Sub(now) > overlapSlack:
		h.fail(fairCharges, "%s has ended, and is paid until %v", o.name, kept.until)
	case h.isRefundOverdue(o, now) && o.pass.fate == fateHeld && !o.isPaidBack():
		h.fail(fairCharges, "%s was charged for no video", o.name)
	}

	for _, other := range h.orders {
		areHeld := o.pass.fate == fateHeld && other.pass.fate == fateHeld && o.hasTimeLeft(now) && other.hasTimeLeft(now)
		if other == o || !areHeld || o.pass.holder != other.pass.holder || o.pass.holder == nobody || other.lastPayment().ID == "" {
			continue
		}

		both := slices.MinFunc([]time.Time{kept.until, other.keptOf(other.lastPayment()).until}, time.Time.Compare)
		isInDoubt := h.coverOf(o, now) == nil || h.coverOf(other, now) == nil
		isQuestioned := h.wasAsked(o) || h.wasAsked(other) || listed[other.id].Attention != "" || other.dismissed != ""
		isExcused := isInDoubt && both.Sub(now) <= ledgerLastWeek
		if both.Sub(now) > overlapSlack && !isQuestioned && !isExcused && other.canBeRefunded() {
			h.fail(fairCharges, "%s and %s are both paid until %v", o.name, other.name, both)
		}
	}
}

// isRefundOverdue reports whether the shop has had time to see that no video has played since an order's last payment.
// An origin that starts knows the beginning of a gap only from the subscriptions that it has suspended.
func (h *history) isRefundOverdue(o *ledgerOrder, now time.Time) bool {
	paidAt, weekAgo := o.lastPayment().Created, now.Add(-presaleWait-gapSlack)
	if h.isInOpenGap(paidAt) && (o.isRunning() || h.startedAt.Before(paidAt)) {
		return h.isInOpenGap(now.Add(-gapSlack))
	}
	return h.isInOpenGap(weekAgo) && h.startedAt.Before(weekAgo) && latestOf(h.playedAt, h.restoredAt).Before(paidAt)
}

// checkDispute expects a pass back once the seller has won the dispute that took it.
func (h *history) checkDispute(p *ledgerPass, now time.Time) {
	for _, o := range p.orders {
		isDisputed := slices.ContainsFunc(o.stripe.Payments, func(p fakestripe.Payment) bool { return p.IsChargedBack() })
		p.wasDisputed = p.wasDisputed || isDisputed
		switch {
		case isDisputed && o.disputedAt.IsZero() && p.fate == fateHeld:
			o.disputedAt = now
		case !isDisputed && !o.disputedAt.IsZero():
			h.checkReturn(o, now)
			o.disputedAt = time.Time{}
		}
	}
}

func (h *history) checkReturn(o *ledgerOrder, now time.Time) {
	p := o.pass
	until, _ := o.cover(now)
	if p.fate != fateBurnt || !until.After(o.disputedAt) {
		return
	}

	link, _ := h.passes.Orders.With(course, p.orderID)
	switch {
	case !link.IsCancelled() && link.Token != p.token:
		p.fate = fateNewLink
	case h.canWatch(p, now):
		p.fate = fateHeld
		p.returnedUntil = now.Add(latestOf(until, p.givenUntil).Sub(o.disputedAt))
		h.rules["pass back after a dispute"]++
	case h.supply == 0 && h.rules["restore"] == 0 && p.token != "" && p.holder != nobody && slices.Contains(h.chain.burnt, p.token):
		h.fail(fairCharges, "the dispute of %s is won, and its pass is not back", o.name)
	}
	h.takeBackup() // an older one would bring the pass back again
}
