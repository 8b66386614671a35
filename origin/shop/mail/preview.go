package mail

import (
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Preview is an email as a customer would get it.
type Preview struct {
	Language locale.Language `json:"language"`
	Subject  string          `json:"subject"`
	Text     string          `json:"text"`
}

// Preview writes an email that takes the creator's paragraph, for a sample order: "purchase", "membership" or "link". An
// empty language is the site's. It needs no server, and sends nothing.
func (o *Outbox) Preview(sample string, language locale.Language) (Preview, error) {
	order := passes.Purchase{PassName: "Sample Course", Addressee: "Alex"}
	order.Secret = "sample"
	order.State = passes.OrderClaimed
	order.Source = passes.FromCard
	paid := Payment{At: o.now(), Amount: "49 EUR", Order: "sample"}

	switch sample {
	case "purchase":
	case "membership":
		paid.Amount, paid.Price = "9.50 EUR", "9.50 EUR"
		paid.Every, paid.NextAt = "month", paid.At.AddDate(0, 1, 0)
	case "link":
		order.State = passes.OrderOpen
		order.Source = passes.FromLink
		paid = Payment{}
	default:
		return Preview{}, fault.New("origin/shop/mail.Preview", fault.NotFound,
			"no email %.20q: want purchase, membership or link", sample)
	}

	l := o.newLetter(language)
	l.greet(order.Addressee)
	o.writeLinkEmail(l, order, paid)
	return Preview{Language: l.language, Subject: l.subject, Text: l.text()}, nil
}
