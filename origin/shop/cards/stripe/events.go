package stripe

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// EventsKept is how long Stripe lists an event.
	EventsKept = 30 * 24 * time.Hour
	// signatureTime is how old or new a signature may be.
	signatureTime = 5 * time.Minute
	// maxIDBytes is the most that Stripe promises for an id. The ids of events are kept in memory.
	maxIDBytes = 255
)

// eventTypes lists the events after which a pass may have to change. A poll can name 20.
func eventTypes() []string {
	return []string{"checkout.session.completed", "charge.refunded", "refund.failed", "refund.updated",
		"charge.dispute.created", "charge.dispute.updated", "charge.dispute.closed",
		"invoice.finalized", "invoice.paid", "invoice.payment_failed", "invoice.payment_action_required",
		"invoice.voided", "invoice.marked_uncollectible",
		"customer.subscription.updated", "customer.subscription.deleted", "customer.subscription.paused", "customer.subscription.resumed"}
}

// Event says that something has changed. What it says about the change may be out of date.
type Event struct {
	Object
	Data struct {
		Object json.RawMessage `json:"object"`
	} `json:"data"`
}

// Subject is what an event is about. At most one id is set.
type Subject struct {
	Session, Subscription, Payment string
	Metadata                       map[string]string // of the session or the subscription
}

// Subject is zero for an event about anything else.
func (e Event) Subject() Subject {
	var o struct {
		Kind     string            `json:"object"`
		ID       string            `json:"id"`
		Metadata map[string]string `json:"metadata"`
		Payment  Ref[Payment]      `json:"payment_intent"`
		Parent   invoiceParent     `json:"parent"`
		// Listed events have the account's default version. In older ones, an invoice has these instead of a parent.
		Subscription Ref[Subscription]   `json:"subscription"`
		Details      subscriptionDetails `json:"subscription_details"`
	}
	_ = json.Unmarshal(e.Data.Object, &o) // other objects have other types under the same names
	switch o.Kind {
	case "checkout.session":
		return Subject{Session: o.ID, Metadata: o.Metadata}
	case "subscription":
		return Subject{Subscription: o.ID, Metadata: o.Metadata}
	case "charge", "dispute", "refund":
		return Subject{Payment: o.Payment.ID}
	case "invoice":
		details := o.Parent.Details
		if details.Subscription == "" {
			details = o.Details
		}
		return Subject{Subscription: cmp.Or(details.Subscription, o.Subscription.ID), Metadata: details.Metadata}
	}
	return Subject{}
}

// EachEvent lists the events that matter since a time.
func (c *Client) EachEvent(ctx context.Context, since time.Time, fn func(Event)) error {
	return each(ctx, c, "/v1/events", url.Values{"types[]": eventTypes(), "created[gte]": {unix(since)}}, fn)
}

// ReadWebhook checks the header Stripe-Signature of a body, and returns its event.
func ReadWebhook(secret, header string, body []byte, now time.Time) (e Event, err error) {
	var timestamp string
	var signatures []string // there are two while a secret is being rolled
	for part := range strings.SplitSeq(header, ",") {
		switch name, value, _ := strings.Cut(strings.TrimSpace(part), "="); name {
		case "t":
			timestamp = value
		case "v1":
			signatures = append(signatures, value)
		}
	}
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(timestamp + "."))
	mac.Write(body)
	want, isSigned := hex.EncodeToString(mac.Sum(nil)), false
	for _, signature := range signatures {
		isSigned = isSigned || hmac.Equal([]byte(signature), []byte(want))
	}
	seconds, _ := strconv.ParseInt(timestamp, 10, 64) // 0 is too old
	switch {
	case secret == "" || !isSigned:
		return e, fault.New(op, fault.Forbidden, "the signature is not that of the connected Stripe account")
	case now.Sub(time.Unix(seconds, 0)).Abs() > signatureTime:
		return e, fault.New(op, fault.Forbidden, "the signature is older than %.0f minutes, or the origin's clock is wrong", signatureTime.Minutes())
	}
	if err := json.Unmarshal(body, &e); err != nil {
		return e, fault.As(op, fault.Invalid, err)
	}
	if about := e.Subject(); max(len(e.ID), len(about.Session), len(about.Subscription), len(about.Payment)) > maxIDBytes {
		return Event{}, fault.New(op, fault.Invalid, "an id is longer than %d bytes", maxIDBytes)
	}
	return e, nil
}
