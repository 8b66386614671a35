package customers

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// refusalMatters is for how long a refusal is taken for the reason why a customer writes.
const refusalMatters = 7 * 24 * time.Hour

// Cause is why a customer cannot watch. docs/customers.md explains each.
type Cause string

// The causes. Those from PassIsExpired on are also the reasons of refusals and cut-offs.
const (
	NoCause        Cause = "none"
	CardFailed     Cause = "payment_failed"
	PassUnclaimed  Cause = "unclaimed"
	PassArriving   Cause = "arriving"
	PassNotArrived Cause = "not_arrived"
	PassRefunded   Cause = "refunded"
	PassDisputed   Cause = "disputed"
	Stranded       Cause = "stranded"

	PassIsExpired  Cause = "expired"
	PassEnded      Cause = "ended"
	PassElsewhere  Cause = "pass_elsewhere"
	SeatsTaken     Cause = "seats_taken"
	SiteNotAllowed Cause = "site_not_allowed"
	RuleChanged    Cause = "rule_changed"
	NoPass         Cause = "no_pass"
)

// Diagnosis is the likeliest answer to "I cannot watch".
type Diagnosis struct {
	Cause Cause `json:"cause"`
	// Time is when the payment was due, the pass expired or the customer was kept out.
	Time     time.Time `json:"time,omitzero"`
	PassName string    `json:"pass_name,omitempty"`
	// ValidUntil is set if a pass still works although its payment has failed.
	ValidUntil time.Time     `json:"valid_until,omitzero"`
	Video      model.VideoID `json:"video,omitempty"`
	Title      string        `json:"title,omitempty"`
}

// diagnose takes the history with the newest entry first.
func (d *Directory) diagnose(c *Customer, orders map[*Holding][]cards.Timeline, history []Entry) Diagnosis {
	for _, h := range c.Passes {
		if found, hasFailed := failedPayment(h, orders[h]); hasFailed {
			return found
		}
	}
	if c.State != passes.Held {
		return whyNotValid(c.Passes[0], orders[c.Passes[0]])
	}

	for _, h := range c.Passes {
		isOnOwnPasskey := h.State == passes.Held && h.Passkey && !h.InAccount
		if isOnOwnPasskey && d.cfg.StrandedAt != nil && d.cfg.StrandedAt(h.Wallet) != "" {
			return Diagnosis{Cause: Stranded, PassName: h.Name}
		}
	}

	refusal := openRefusal(history, d.cfg.Now())
	isAboutAnEnd := refusal.Cause == PassIsExpired || refusal.Cause == PassEnded
	if isAboutAnEnd && !slices.ContainsFunc(c.current(model.Address{}), (*Holding).isOver) { // renewed by hand since
		refusal = Diagnosis{Cause: NoCause}
	}

	// A pass that is still owed explains a refusal better than the lack of one does.
	owed := slices.IndexFunc(c.Passes, (*Holding).isOwed)
	if owed >= 0 && (refusal.Cause == NoCause || refusal.Cause == NoPass) {
		return whyNotValid(c.Passes[owed], nil)
	}
	return refusal
}

func (h *Holding) isOwed() bool {
	return h.State == passes.Unclaimed || h.State == passes.Arriving || h.State == passes.NotArrived
}

func failedPayment(h *Holding, orders []cards.Timeline) (_ Diagnosis, hasFailed bool) {
	i := slices.IndexFunc(orders, func(o cards.Timeline) bool { return !o.FailedAt.IsZero() })
	if i < 0 {
		return Diagnosis{}, false
	}

	out := Diagnosis{Cause: CardFailed, Time: orders[i].FailedAt, PassName: h.Name}
	if h.State == passes.Held {
		out.ValidUntil = h.EndsAt
	}
	return out, true
}

// whyNotValid takes the orders of the pass with the newest first.
func whyNotValid(h *Holding, orders []cards.Timeline) Diagnosis {
	out := Diagnosis{Cause: PassEnded, PassName: h.Name}
	switch {
	case h.State == passes.Unclaimed:
		out.Cause = PassUnclaimed
	case h.State == passes.Arriving:
		out.Cause = PassArriving
	case h.State == passes.NotArrived:
		out.Cause = PassNotArrived
	case len(orders) > 0 && orders[0].State == cards.Refunded:
		out.Cause = PassRefunded
	case len(orders) > 0 && orders[0].State == cards.Disputed:
		out.Cause = PassDisputed
	case h.State == Expired:
		out.Cause, out.Time = PassIsExpired, h.EndsAt
	}
	return out
}

// openRefusal returns the last refusal or cut-off, unless something has happened since that may have solved it.
func openRefusal(history []Entry, now time.Time) Diagnosis {
	for _, e := range history {
		isRemedy := slices.Contains([]EntryKind{Paid, Received, PassRecovered, Moved}, e.Kind)
		if isRemedy || now.Sub(e.Time) > refusalMatters {
			break
		}
		if e.Reason != "" && !e.isOvertaken {
			return Diagnosis{Cause: e.Reason, Time: e.Time, Video: e.Video, Title: e.Title}
		}
	}
	return Diagnosis{Cause: NoCause}
}
