package stripe

import (
	"bytes"
	"encoding/json"
	"slices"
	"time"
)

// Object has what all of Stripe's objects have.
type Object struct {
	ID      string `json:"id"`
	Created Time   `json:"created"`
}

func (o Object) id() string { return o.ID }

// Time is in seconds since 1970; 0 for none.
type Time int64

// UTC returns the zero time for 0.
func (t Time) UTC() time.Time {
	if t == 0 {
		return time.Time{}
	}
	return time.Unix(int64(t), 0).UTC()
}

// Ref is a field that has an id, or the whole object if the request expands it.
type Ref[T any] struct {
	ID    string
	Value T
}

// UnmarshalJSON reads null, an id or an object.
func (r *Ref[T]) UnmarshalJSON(raw []byte) error {
	if !bytes.HasPrefix(raw, []byte("{")) {
		return json.Unmarshal(raw, &r.ID)
	}
	var o Object
	if err := json.Unmarshal(raw, &o); err != nil {
		return err
	}
	r.ID = o.ID
	return json.Unmarshal(raw, &r.Value)
}

// Session is a Checkout Session.
type Session struct {
	Object
	URL           string            `json:"url"`
	Status        string            `json:"status"`
	PaymentStatus string            `json:"payment_status"`
	Live          bool              `json:"livemode"`
	Total         int64             `json:"amount_total"`
	Currency      string            `json:"currency"`
	Metadata      map[string]string `json:"metadata"`
	Customer      struct {
		Name  string `json:"name"`
		Email string `json:"email"`
	} `json:"customer_details"`
	Payment      Ref[Payment]      `json:"payment_intent"` // none for a subscription, or with a full discount
	Subscription Ref[Subscription] `json:"subscription"`
}

// IsPaid is also true with a full discount.
func (s Session) IsPaid() bool {
	return s.Status == "complete" && (s.PaymentStatus == "paid" || s.PaymentStatus == "no_payment_required")
}

// IsExpired reports whether nobody has paid, and nobody can.
func (s Session) IsExpired() bool { return s.Status == "expired" }

// Payment is a PaymentIntent.
type Payment struct {
	Object
	Charge Ref[Charge] `json:"latest_charge"`
}

// Charge is what became of a payment.
type Charge struct {
	AmountRefunded int64 `json:"amount_refunded"`
	Refunded       bool  `json:"refunded"` // in full
	Disputed       bool  `json:"disputed"` // it stays set after an inquiry, or a dispute that was won
}

// Dispute is a chargeback, or an inquiry that may lead to one.
type Dispute struct {
	Object
	Status  string       `json:"status"`
	Payment Ref[Payment] `json:"payment_intent"`
}

// TakesMoney reports whether the bank has withdrawn the money: the dispute is open, or lost.
func (d Dispute) TakesMoney() bool {
	return slices.Contains([]string{"needs_response", "under_review", "lost"}, d.Status)
}

// Subscription is a recurring payment.
type Subscription struct {
	Object
	Status string `json:"status"`
	// Depending on its billing mode, a cancellation in the portal sets one or the other.
	CancelAt          Time `json:"cancel_at"`
	CancelAtPeriodEnd bool `json:"cancel_at_period_end"`
	CanceledAt        Time `json:"canceled_at"` // when the cancellation was asked for
}

// IsOver reports whether it will never charge again.
func (s Subscription) IsOver() bool {
	return s.Status == "canceled" || s.Status == "incomplete_expired"
}

// Invoice is the bill for one period of a subscription.
type Invoice struct {
	Object
	AmountPaid int64                `json:"amount_paid"`
	Currency   string               `json:"currency"`
	Lines      List[InvoiceLine]    `json:"lines"`
	Payments   List[InvoicePayment] `json:"payments"`
	Parent     invoiceParent        `json:"parent"`
}

type invoiceParent struct {
	Details subscriptionDetails `json:"subscription_details"`
}

type subscriptionDetails struct {
	Subscription string            `json:"subscription"`
	Metadata     map[string]string `json:"metadata"`
}

// InvoiceLine is an item of an invoice.
type InvoiceLine struct {
	Period struct {
		End Time `json:"end"`
	} `json:"period"`
	Parent struct {
		Type string `json:"type"`
	} `json:"parent"`
}

// InvoicePayment links an invoice and a payment.
type InvoicePayment struct {
	Status  string       `json:"status"`
	Invoice Ref[Invoice] `json:"invoice"`
	Payment struct {
		Intent string `json:"payment_intent"`
	} `json:"payment"`
}

// PeriodEnd returns the end of the time that the invoice is for. The invoice's own period_end is that of the period
// before.
func (i Invoice) PeriodEnd() time.Time {
	var end Time
	for _, line := range i.Lines.Data {
		if line.Parent.Type == "subscription_item_details" { // the creator may add other items
			end = max(end, line.Period.End)
		}
	}
	return end.UTC()
}

// Payment returns the id of the payment that settled it; empty if no card was charged.
func (i Invoice) Payment() string {
	for _, p := range i.Payments.Data {
		if p.Status == "paid" {
			return p.Payment.Intent
		}
	}
	return ""
}
