package stripe

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// NewSession asks for a page on which somebody pays for one item.
type NewSession struct {
	Reference      string // our id of the order
	Email          string // which the buyer then cannot change; may be empty
	Product        string // its name
	ProductID      string // of an existing one; if empty, the session makes its own
	Amount         int64  // in the currency's smallest unit
	Currency       string
	Every          string // month or year; empty for a single payment
	TrialDays      int
	Tax            bool
	TaxOnTop       bool // instead of included in Amount
	PromotionCodes bool
	Invoices       bool              // with the buyer's address and tax id, also for a single payment
	Consent        bool              // the buyer must tick a box
	ConsentText    string            // beside that box, in Markdown; empty for Stripe's own sentence
	Notice         string            // above the button that pays
	Metadata       map[string]string // of the session
	Labels         map[string]string // the metadata of its payment or subscription
	SuccessURL     string
	CancelURL      string
	OpenFor        time.Duration
}

// price begins the fields of a session's only item.
const price = "line_items[0][price_data]"

func (n NewSession) form(now time.Time) url.Values {
	form := url.Values{
		"mode":                    {"payment"},
		"payment_method_types[0]": {"card"}, // bank debits would settle days later
		"client_reference_id":     {n.Reference},
		"success_url":             {n.SuccessURL},
		"cancel_url":              {n.CancelURL},
		"expires_at":              {unix(now.Add(n.OpenFor))},
		"line_items[0][quantity]": {"1"},
		price + "[currency]":      {strings.ToLower(n.Currency)},
		price + "[unit_amount]":   {strconv.FormatInt(n.Amount, 10)},

		// An account can have either on by default. With Managed Payments, Stripe is the seller, and refuses this form.
		"managed_payments[enabled]": {"false"},
		"automatic_tax[enabled]":    {strconv.FormatBool(n.Tax)},
	}

	labelled := "payment_intent_data"
	if n.Every != "" {
		labelled = "subscription_data"
		form.Set("mode", "subscription")
		form.Set(price+"[recurring][interval]", n.Every)
	}
	if n.Email != "" {
		form.Set("customer_email", n.Email)
	}
	if n.ProductID != "" {
		form.Set(price+"[product]", n.ProductID)
	} else {
		form.Set(price+"[product_data][name]", n.Product)
	}

	n.addOptions(form)
	for key, value := range n.Labels {
		form.Set(labelled+"[metadata]["+key+"]", value)
	}
	return withLabels(form, n.Metadata)
}

// addOptions adds nothing for what is off, because each option asks more of the account.
func (n NewSession) addOptions(form url.Values) {
	// Without a behavior, the account's default would decide whether buyers pay what our pages say.
	if n.TaxOnTop {
		form.Set(price+"[tax_behavior]", "exclusive")
	} else if n.Tax {
		form.Set(price+"[tax_behavior]", "inclusive")
	}
	if n.PromotionCodes {
		form.Set("allow_promotion_codes", "true")
	}
	if n.TrialDays > 0 {
		form.Set("subscription_data[trial_period_days]", strconv.Itoa(n.TrialDays))
	}

	if n.Consent {
		form.Set("consent_collection[terms_of_service]", "required")
	}
	if n.Notice != "" {
		form.Set("custom_text[submit][message]", n.Notice)
	}
	if n.ConsentText != "" {
		form.Set("custom_text[terms_of_service_acceptance][message]", n.ConsentText)
	}

	if n.Invoices {
		form.Set("billing_address_collection", "required")
		form.Set("tax_id_collection[enabled]", "true")
	}
	if n.Invoices && n.Every == "" { // a subscription always has both, and Stripe refuses the fields there
		form.Set("invoice_creation[enabled]", "true")
		form.Set("customer_creation", "always")
	}
}

// AddProduct makes a product with an id of our choice. It changes nothing if that exists.
func (c *Client) AddProduct(ctx context.Context, id, name string) error {
	err := c.call(ctx, http.MethodPost, "/v1/products", url.Values{"id": {id}, "name": {name}}, nil)
	r, refused := errors.AsType[*refusal](err)
	switch {
	case refused && r.Code == "resource_already_exists":
		return nil
	case refused && r.status == http.StatusForbidden:
		return fault.At(op, fault.Conflict, "/pass_codes",
			"the key lacks a permission: in Stripe's dashboard, allow it to write Products")
	}
	return err
}

func unix(t time.Time) string { return strconv.FormatInt(max(t.Unix(), 0), 10) }

const sessions = "/v1/checkout/sessions"

// CreateSession makes a payment page.
func (c *Client) CreateSession(ctx context.Context, n NewSession) (out Session, err error) {
	assumed := c.Now()
	err = c.call(ctx, http.MethodPost, sessions, n.form(assumed), &out)
	// If a clock has been set since Stripe's last answer, it refuses the expiry. That refusal tells its time.
	if fault.KindOf(err) == fault.Invalid && c.Now().Sub(assumed).Abs() > time.Minute/2 {
		err = c.call(ctx, http.MethodPost, sessions, n.form(c.Now()), &out)
	}
	return out, err
}

// ExpireSession closes a payment page. It fails with Invalid if that is not open.
func (c *Client) ExpireSession(ctx context.Context, id string) error {
	return c.call(ctx, http.MethodPost, sessions+"/"+url.PathEscape(id)+"/expire", nil, nil)
}

// Session reads a session with its charge or its subscription.
func (c *Client) Session(ctx context.Context, id string) (out Session, err error) {
	query := url.Values{"expand[]": {"payment_intent.latest_charge.refunds", "subscription"}}
	err = c.call(ctx, http.MethodGet, sessions+"/"+url.PathEscape(id), query, &out)
	return out, err
}

// EachCompleteSession lists the sessions that were created since a time and completed, with their charges and refunds.
func (c *Client) EachCompleteSession(ctx context.Context, since time.Time, fn func(Session)) error {
	query := url.Values{"status": {"complete"}, "created[gte]": {unix(since)}, "expand[]": {"data.payment_intent.latest_charge.refunds"}}
	return each(ctx, c, sessions, query, fn)
}

// SessionOfSubscription returns the id of the session that began a subscription; empty if none did.
func (c *Client) SessionOfSubscription(ctx context.Context, id string) (string, error) {
	return c.findSession(ctx, url.Values{"subscription": {id}})
}

// SessionOfPayment returns the id of the session that a payment belongs to, even through a subscription; empty if there
// is none.
func (c *Client) SessionOfPayment(ctx context.Context, id string) (string, error) {
	if found, err := c.findSession(ctx, url.Values{"payment_intent": {id}}); err != nil || found != "" {
		return found, err
	}
	query := url.Values{"payment[type]": {"payment_intent"}, "payment[payment_intent]": {id}, "expand[]": {"data.invoice"}}
	paid, err := firstPage[InvoicePayment](ctx, c, "/v1/invoice_payments", query)
	if err != nil || len(paid) == 0 {
		return "", err
	}
	subscription := paid[0].Invoice.Value.Parent.Details.Subscription
	if subscription == "" {
		return "", nil
	}
	return c.SessionOfSubscription(ctx, subscription)
}

func (c *Client) findSession(ctx context.Context, query url.Values) (string, error) {
	found, err := firstPage[Session](ctx, c, sessions, query)
	if err != nil || len(found) == 0 {
		return "", err
	}
	return found[0].ID, nil
}

// Payment reads a payment with its charge and its refunds.
func (c *Client) Payment(ctx context.Context, id string) (out Payment, err error) {
	err = c.call(ctx, http.MethodGet, "/v1/payment_intents/"+url.PathEscape(id), url.Values{"expand[]": {"latest_charge.refunds"}}, &out)
	return out, err
}

// ChargesOf lists the charges of a customer that have succeeded, with their refunds, the newest first.
func (c *Client) ChargesOf(ctx context.Context, customer string) (out []Charge, err error) {
	if customer == "" { // Stripe would list everybody's
		return nil, nil
	}

	query := url.Values{"customer": {customer}, "expand[]": {"data.refunds"}}
	err = each(ctx, c, "/v1/charges", query, func(one Charge) {
		if one.Status == "succeeded" {
			out = append(out, one)
		}
	})
	return out, err
}

// DisputesOf lists the disputes of a payment.
func (c *Client) DisputesOf(ctx context.Context, payment string) ([]Dispute, error) {
	return firstPage[Dispute](ctx, c, "/v1/disputes", url.Values{"payment_intent": {payment}})
}

// EachDispute lists the account's disputes since a time.
func (c *Client) EachDispute(ctx context.Context, since time.Time, fn func(Dispute)) error {
	return each(ctx, c, "/v1/disputes", url.Values{"created[gte]": {unix(since)}}, fn)
}

// Refund gives back what is left of a payment. Repeating it changes nothing. labels may be nil.
func (c *Client) Refund(ctx context.Context, payment string, labels map[string]string) error {
	err := c.call(ctx, http.MethodPost, "/v1/refunds", withLabels(url.Values{"payment_intent": {payment}}, labels), nil)
	if r, refused := errors.AsType[*refusal](err); refused && r.Code == "charge_already_refunded" {
		return nil
	}
	return err
}

// RefundPart gives back an amount of a charge that has just been read. Stripe would carry out a second request too. So
// it makes only one, with an idempotency key that stays the same until the charge has another refund.
func (c *Client) RefundPart(ctx context.Context, of Charge, amount int64, labels map[string]string) error {
	form := url.Values{"payment_intent": {of.Payment}, "amount": {strconv.FormatInt(amount, 10)}}
	key := fmt.Sprint("streamgate-refund-", of.Payment, "-", len(of.Refunds.Data))
	return c.attempt(ctx, http.MethodPost, "/v1/refunds", withLabels(form, labels), key, nil)
}

// withLabels adds metadata to a form. An empty value removes its key.
func withLabels(form url.Values, labels map[string]string) url.Values {
	for key, value := range labels {
		form.Set("metadata["+key+"]", value)
	}
	return form
}
