package walletlist

import (
	"fmt"

	"github.com/streamgate/streamgate/internal/walletlist/shop"
)

// maxPayments is how many rows of one order or buyer are searched for the one that a refund undoes.
const maxPayments = 100

// applyRefunds marks the payments that another row refunds in full. Each refund undoes one payment: of the same order,
// or else of the same buyer.
func applyRefunds(entries []entry) {
	keyOf := func(e entry) string {
		if e.number != "" {
			return "order " + e.number
		}
		return OrderKey(e.Email)
	}
	payments := map[string][]*entry{}
	for i, e := range entries {
		if key := keyOf(e); key != "" && !e.status.Reverses && len(payments[key]) < maxPayments {
			payments[key] = append(payments[key], &entries[i])
		}
	}
	undone := map[*entry]bool{}
	for _, refund := range entries {
		if !refund.status.Reverses {
			continue
		}
		var found *entry
		for _, p := range payments[keyOf(refund)] {
			isSameProduct := refund.product == p.product || refund.product == noProduct
			if undone[p] || !isSameProduct || refund.status.Amount < p.status.Amount {
				continue
			}
			// Some shops also mark the payment itself. The buyer's other payments then stand.
			if found == nil || p.status.Verdict == shop.Unpaid {
				found = p
			}
		}
		if found == nil {
			continue
		}
		undone[found] = true
		if found.status.Verdict != shop.Unpaid {
			quote := fmt.Sprintf("line %d refunds it: %s", refund.Line, refund.status.Quote)
			found.status = shop.Status{Label: refund.status.Label, Verdict: shop.Unpaid, Quote: quote}
			found.status.Refunded = refund.status.Amount > 0 // without amounts, it may be a partial refund
		}
	}
}
