package shop_test

import (
	"math"
	"slices"
	"time"

	"github.com/streamgate/streamgate/node/demo/fakestripe"
)

// This file has what goes wrong around the model's shop: events, crashes, outages and restores.

func (h *history) isDown() bool { return !h.downUntil.IsZero() }

// settle gives the shop a poll. If something has happened, it may crash at one of its next writes, and gets more time.
func (h *history) settle() {
	hasNews := len(h.stripe.Queued()) > 0
	if hasNews && h.luck.IntN(12) == 0 {
		h.writesLeft.Store(h.luck.Int64N(12))
	}
	h.deliverEvents()
	h.wait(modelPoll + blockTime)

	if h.writesLeft.Swap(math.MaxInt64) < 0 {
		h.note("the origin crashes")
		h.rules["crash"]++
		h.restart()
	}

	if hasNews || len(h.stripe.Queued()) > 0 {
		h.wait(modelPoll)
		h.deliverEvents()
		for _, o := range h.orders {
			o.stripe = h.stripe.Statement(o.URL)
		}
	}
}

// deliverEvents shuffles the events, loses some, and keeps some to deliver them late, or again.
func (h *history) deliverEvents() {
	var events []fakestripe.Event
	for len(h.stripe.Queued()) > 0 {
		events = append(events, <-h.stripe.Queued())
	}
	if len(events) == 0 || h.isDown() {
		return
	}

	events, h.delayed = append(events, h.delayed...), nil
	for _, i := range h.luck.Perm(len(events)) {
		if h.luck.IntN(2) == 0 {
			_ = h.stripe.Deliver(h.t.Context(), events[i]) // it is lost if the origin has crashed
			h.wait(0)
		}
		if h.luck.IntN(5) == 0 {
			h.delayed = append(h.delayed, events[i])
		}
	}
}

// crashesNow counts a write. After a crash, the shop reaches neither its disk nor Stripe, and so it signs no transaction.
func (h *history) crashesNow() bool {
	hasCrashed := h.writesLeft.Add(-1) < 0
	if hasCrashed {
		h.stripeIsDown.Store(true)
	}
	return hasCrashed
}

func (h *history) disk() [4]*rows {
	return [4]*rows{h.passRows.clone(), h.recordRows.clone(), h.cardRows.clone(), h.ledgerRows.clone()}
}

func (h *history) takeBackup() {
	h.backup, h.ordersInBackup = h.disk(), len(h.orders)
	h.playedAtBackup = h.mayRefundFrom
}

func (h *history) restart() { h.startFrom(h.disk()) }

func (h *history) startFrom(disk [4]*rows) {
	h.stop()
	h.wait(blockTime)
	h.wait(h.stripe.ResetClock()) // the origin's clock catches up, which is quick only while none of its timers runs

	h.downUntil = time.Time{}
	h.writesLeft.Store(math.MaxInt64)
	h.stripeIsDown.Store(false)

	for i, stored := range disk {
		disk[i] = stored.clone()
		disk[i].fails = h.crashesNow
	}
	h.passRows, h.recordRows = disk[0], disk[1]
	h.cardRows = disk[2]
	h.openLedger(disk[3])
	h.start()
	h.wait(modelPoll)
	h.startedAt = h.stripe.Now()
}

// goDown may outlast the 30 days for which Stripe lists events.
func (h *history) goDown() {
	h.stop()
	h.downUntil = h.stripe.Now().Add(oneOf(h, time.Hour, 3*day, 10*day, 40*day))
}

// restore follows the runbook: the owner repeats the cancellations since the backup.
func (h *history) restore() {
	h.startFrom(h.backup)
	h.restoredAt = h.startedAt
	if !h.playedAt.IsZero() && !h.playedAtBackup.IsZero() { // a real restore also takes away the videos since the backup
		h.mayRefundFrom = h.playedAtBackup
	}
	h.settle()
	for _, p := range h.tokens {
		if p.fate == fateBurnt && p.holder == nobody && h.supply > 0 { // the place of that link may have been sold again
			h.must(h.passes.Orders.StartCancel(course, p.orderID))
		}
		h.allowFirstMinting(p)
		if p.fate != fateHeld {
			h.checkPass(p, h.stripe.Now())
		}
		if p.fate == fateTakenBack && p.orderID != "" {
			h.must(h.passes.Orders.StartCancel(course, p.orderID))
		}
	}

	if h.supply > 0 {
		h.makeRoom()
	}
}

// allowFirstMinting is for an order that was reversed before its pass was minted, and is paid again. Neither the chain nor a
// restored database knows of its cancellation, and its buyer gets what she has paid for.
func (h *history) allowFirstMinting(p *ledgerPass) {
	isNew := h.tokenOf(p).Owner == p.holder
	h.chain.set(func() { isNew = isNew && !slices.Contains(h.chain.burnt, p.token) })

	if p.fate == fateBurnt && isNew && !p.orders[0].isReversed() {
		p.fate = fateHeld
		p.orders[0].deliveredAt = h.stripe.Now()
	}
}

// makeRoom deals with a restored database that counts burnt passes against the supply, and so lists later orders as unfulfilled.
func (h *history) makeRoom() {
	for _, p := range h.tokens {
		switch isBurnt := p.fate == fateBurnt || p.fate == fateTakenBack; {
		case isBurnt && p.orderID == "":
			h.must(h.passes.Holders.TakeBack(h.t.Context(), course, h.numberOf(p), p.holder))
		case isBurnt:
			h.must(h.passes.Orders.StartCancel(course, p.orderID))
		}
	}

	h.wait(modelPoll)
	h.readAllOrders()
}

func (h *history) readAllOrders() {
	for _, o := range h.orders {
		_, err := h.cards.Settle(h.t.Context(), o.id)
		h.must(err)
	}
}

// runAgain has the shop start again and read every order, which must change nothing.
func (h *history) runAgain() {
	var before, after uint64
	h.chain.set(func() { before = h.chain.block })

	h.restart()
	h.readAllOrders()
	h.settle()

	h.chain.set(func() { after = h.chain.block })
	if stopped := len(h.takeStopped()); after != before || stopped > 0 {
		h.fail(repeatable, "a second run sent %d transactions, and changed %d subscriptions", after-before, stopped)
	}
}
