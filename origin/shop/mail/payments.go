package mail

import (
	"cmp"
	"regexp"
	"time"

	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Payment is what a checkout has charged. Amounts are as in the API, such as 9.50 EUR.
type Payment struct {
	At     time.Time `json:"at"` // tells the payments for one pass apart
	Amount string    `json:"amount"`
	Order  string    `json:"order,omitempty"`
	// Consent is the sentence that the buyer has accepted, in Markdown.
	Consent string `json:"consent,omitempty"`
	// The rest is empty unless it begins a membership.
	Every     string    `json:"every,omitempty"` // month or year
	Price     string    `json:"price,omitempty"`
	PortalURL string    `json:"portal_url,omitempty"`
	TaxOnTop  bool      `json:"tax_on_top,omitempty"`
	IsTrial   bool      `json:"is_trial,omitempty"`
	NextAt    time.Time `json:"next_at,omitzero"` // of the next payment
}

// maxTermsBytes limits the terms that a confirmation has in full. Gmail clips a message at about 100 KB.
const maxTermsBytes = 20 << 10

var markdownLink = regexp.MustCompile(`\[([^\]]*)\]\(([^)]*)\)`)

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
	amount := l.language.Amount(paid.Amount)
	switch {
	case paid.IsTrial:
		l.add("Your free trial of “{pass}” has begun. Nothing was charged.", "{pass}", pass)
	case paid.Every == "":
		l.add("Thank you for your purchase.")
		l.add("You paid {amount} for “{pass}”. This is a single payment.", "{amount}", amount, "{pass}", pass)
		return
	default:
		l.add("Thank you for your purchase.")
		l.add("You paid {amount} for “{pass}”.", "{amount}", amount, "{pass}", pass)
	}

	l.writeRenewal(paid.Price, paid.Every, paid.TaxOnTop, paid.NextAt)
	if link := cmp.Or(l.brand.Footer.Cancel, paid.PortalURL); link != "" {
		l.addLink(link, "You can cancel it here:")
	}
}

// writeRenewal says what a membership costs, and when. next may be zero.
func (l *letter) writeRenewal(price, every string, taxOnTop bool, next time.Time) {
	price = l.language.Amount(price)
	if every == "year" {
		l.add("Your membership renews every year until you cancel. Its regular price is {price} a year.",
			"{price}", price)
	} else {
		l.add("Your membership renews every month until you cancel. Its regular price is {price} a month.",
			"{price}", price)
	}

	if taxOnTop {
		l.add("Tax is added where it applies.")
	}
	if !next.IsZero() {
		l.add("Unless you cancel before {time}, your card is charged then.", "{time}", l.language.Time(next))
	}
}

func (o *Outbox) termsText() string {
	if o.cfg.TermsText == nil {
		return ""
	}
	return o.cfg.TermsText()
}

// writeSmallPrint ends a confirmation with what its buyer may need later, in a form that the seller cannot change.
func (l *letter) writeSmallPrint(paid Payment, terms string) {
	if paid.Order != "" {
		l.add("Order number: {order}", "{order}", paid.Order)
	}
	if paid.Consent != "" {
		l.add("At the checkout, you agreed: “{text}”", "{text}", markdownLink.ReplaceAllString(paid.Consent, "$1 <$2>"))
	}
	if link := l.brand.Footer.Withdraw; link != "" {
		l.addLink(link, "If you have a right to withdraw from this purchase, you can use it here:")
	}

	if link := l.brand.Terms(); link != "" {
		l.addLink(link, "Our terms:")
	}
	if terms != "" && len(terms) <= maxTermsBytes {
		l.addText(terms)
	}
}
