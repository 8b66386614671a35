package earnings

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/money"
)

// Month has the sums of one month in one currency. docs/earnings.md defines each.
type Month struct {
	Month    string      `json:"month"`
	Currency string      `json:"currency"`
	Payments int         `json:"payments"`
	Paid     money.Value `json:"paid"`
	Refunds  int         `json:"refunds"`
	Refunded money.Value `json:"refunded"`
	Disputes int         `json:"disputes"`
	Disputed money.Value `json:"disputed"`
	Earned   money.Value `json:"earned"`

	Purchases       int         `json:"purchases"` // those of Payments that are no member's
	FromPurchases   money.Value `json:"from_purchases"`
	FromMemberships money.Value `json:"from_memberships"`
}

func newMonth(month time.Time, currency string) *Month {
	none := money.Of(0, currency)
	return &Month{Month: month.Format(monthLayout), Currency: currency, Paid: none, Refunded: none, Disputed: none, Earned: none,
		FromPurchases: none, FromMemberships: none}
}

func (m *Month) add(e Entry, isMembership bool) {
	amount := e.Amount.Amount
	switch e.Kind {
	case Refund:
		m.Refunds++
		m.Refunded.Amount -= amount
	case Dispute:
		m.Disputes++
		m.Disputed.Amount -= amount
	case Purchase:
		m.Purchases++
		fallthrough
	case Membership:
		m.Payments++
		m.Paid.Amount += amount
	}

	m.Earned.Amount += amount
	if isMembership {
		m.FromMemberships.Amount += amount
	} else {
		m.FromPurchases.Amount += amount
	}
}

// ByMonth has a row for each month and currency in which money has moved, the oldest first.
func ByMonth(orders []Order, p Period) []Month {
	type key struct {
		month    int64
		currency string
	}
	sums := map[key]*Month{}
	for _, o := range orders {
		for _, e := range o.Entries {
			month := monthOf(e.Time)
			if !p.has(month) {
				continue
			}

			k := key{month.Unix(), e.Amount.Currency}
			if sums[k] == nil {
				sums[k] = newMonth(month, k.currency)
			}
			sums[k].add(e, o.Every != "")
		}
	}

	out := make([]Month, 0, len(sums))
	for _, m := range sums {
		out = append(out, *m)
	}
	slices.SortFunc(out, func(a, b Month) int {
		return cmp.Or(cmp.Compare(a.Month, b.Month), cmp.Compare(a.Currency, b.Currency))
	})
	return out
}

// Plan has the payments for a pass, of one interval and in one currency.
type Plan struct {
	Pass     model.Address `json:"pass"`
	Every    string        `json:"every,omitempty"`
	Payments int           `json:"payments"`
	Paid     money.Value   `json:"paid"`
}

// ByPlan divides the payments of a period's last month. The largest of each currency is first.
func ByPlan(orders []Order, p Period) []Plan {
	p.first = p.last
	sums := map[Plan]Plan{} // by the same, without its figures
	for _, o := range orders {
		for _, e := range o.Entries {
			if e.Amount.Amount <= 0 || !p.has(monthOf(e.Time)) {
				continue
			}

			key := Plan{Pass: o.Pass, Every: o.Every, Paid: money.Value{Currency: e.Amount.Currency}}
			sum := cmp.Or(sums[key], key)
			sum.Payments++
			sum.Paid.Amount += e.Amount.Amount
			sums[key] = sum
		}
	}

	return slices.SortedFunc(maps.Values(sums), func(a, b Plan) int {
		return cmp.Or(cmp.Compare(a.Paid.Currency, b.Paid.Currency), cmp.Compare(b.Paid.Amount, a.Paid.Amount),
			slices.Compare(a.Pass[:], b.Pass[:]), cmp.Compare(a.Every, b.Every))
	})
}

// newestFirst puts a refund before its payment, even within a second.
func newestFirst(a, b Item) int {
	if byTime := b.Time.Compare(a.Time); byTime != 0 {
		return byTime
	}
	return cmp.Or(cmp.Compare(a.Order, b.Order), cmp.Compare(a.Amount.Amount, b.Amount.Amount))
}

// Latest returns the last n entries of a period, the newest first.
func Latest(orders []Order, p Period, n int) (out []Item) {
	for _, o := range orders {
		for i, e := range slices.Backward(o.Entries) {
			if len(out) == n && e.Time.Before(out[n-1].Time) {
				break
			}
			if !p.has(monthOf(e.Time)) {
				continue
			}

			at, _ := slices.BinarySearchFunc(out, o.item(i), newestFirst)
			out = slices.Insert(out, at, o.item(i))
			out = out[:min(len(out), n)]
		}
	}
	return out
}

// All returns the entries of a period, the oldest first.
func All(orders []Order, p Period) (out []Item) {
	for _, o := range orders {
		for i, e := range o.Entries {
			if p.has(monthOf(e.Time)) {
				out = append(out, o.item(i))
			}
		}
	}

	slices.SortFunc(out, func(a, b Item) int { return newestFirst(b, a) })
	return out
}
