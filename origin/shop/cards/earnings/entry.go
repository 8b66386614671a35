// Package earnings sums up what was paid by card, and what went back. It never adds up two currencies.
package earnings

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/money"
)

// Kind says why money has moved.
type Kind string

// The kinds of entries.
const (
	Purchase   Kind = "purchase"
	Membership Kind = "membership" // the first payment, or a renewal
	Refund     Kind = "refund"
	Dispute    Kind = "dispute"
)

// Entry is one movement of money. A refund that fails and a dispute that is won have none.
type Entry struct {
	Time   time.Time   `json:"time"`
	Kind   Kind        `json:"kind"`
	Amount money.Value `json:"amount"` // negative for a refund or a dispute
}

// ByTime orders entries, the oldest first.
func ByTime(a, b Entry) int { return a.Time.Compare(b.Time) }

// Order is what earnings need of an order by card.
type Order struct {
	ID      string
	Pass    model.Address
	Every   string  // month or year; empty for a purchase
	Entries []Entry // the oldest first
}

// Item is an entry with its order.
type Item struct {
	Entry
	Order string        `json:"order"`
	Pass  model.Address `json:"pass"`
	Every string        `json:"every,omitempty"`
	// IsFirst marks the first payment of a membership.
	IsFirst bool `json:"first,omitempty"`
}

func (o Order) item(i int) Item {
	e := o.Entries[i]
	return Item{Entry: e, Order: o.ID, Pass: o.Pass, Every: o.Every, IsFirst: i == 0 && e.Kind == Membership}
}
