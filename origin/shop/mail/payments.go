package mail

import (
	"time"

	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Payment is what a checkout has charged. Amounts are as in the API, such as 9.50 EUR.
type Payment struct {
	At     time.Time `json:"at"` // tells the payments for one pass apart
	Amount string    `json:"amount"`
	// The rest is empty unless it begins a membership.
	Every     string `json:"every,omitempty"` // month or year
	Price     string `json:"price,omitempty"`
	PortalURL string `json:"portal_url,omitempty"`
}

// ConfirmPayment is SendLinks for an order that was just paid by card. It sends one email for each payment, also if a
// former member has had the link before. Later emails with the link do not mention the payment.
func (o *Outbox) ConfirmPayment(order passes.Order, paid Payment) error {
	o.mu.Lock()
	defer o.mu.Unlock()

	e := newEntry(linkKind, refOf(order), o.now())
	e.Edition = editionOf(order)
	e.ForBuyer = true
	e.Payment = paid

	was := o.entries[e.key()]
	isRepeated := was.Edition == e.Edition && was.Payment.At.Equal(paid.At)
	if isRepeated && was.IsUnderWayOrSent() {
		return nil
	}
	return o.store(e)
}

func (l *letter) writePayment(pass string, paid Payment) {
	l.add("Thank you for your purchase.")

	amount := l.language.Amount(paid.Amount)
	if paid.Every == "" {
		l.add("You paid {amount} for “{pass}”. This is a single payment.", "{amount}", amount, "{pass}", pass)
		return
	}
	l.add("You paid {amount} for “{pass}”.", "{amount}", amount, "{pass}", pass)

	price := l.language.Amount(paid.Price)
	if paid.Every == "year" {
		l.add("Your membership renews every year until you cancel. Its regular price is {price} a year.",
			"{price}", price)
	} else {
		l.add("Your membership renews every month until you cancel. Its regular price is {price} a month.",
			"{price}", price)
	}
	if paid.PortalURL != "" {
		l.addLink(paid.PortalURL, "You can cancel it here:")
	}
}
