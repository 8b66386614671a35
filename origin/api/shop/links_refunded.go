package shop

import (
	"fmt"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// findRefunded returns the ids of the orders that a list shows as refunded, and notes each order whose row does not
// count any more. Paid are the matches of the rows that do.
func (s *Handlers) findRefunded(contract model.Address, out *importAnswer, paid []passes.Match, everyItem bool) (ids []string, _ error) {
	unpaid, err := s.Passes.Orders.Match(contract, out.Unpaid)
	if err != nil {
		return nil, err
	}

	isSettled := map[string]bool{} // by token
	for _, m := range paid {
		if m.Order != nil {
			isSettled[m.Order.Token] = true
		}
	}

	for i, row := range out.Unpaid {
		for _, m := range s.withItems(contract, unpaid[i], everyItem) {
			switch {
			case m.Order == nil || m.Order.IsCancelled() || isSettled[m.Order.Token]:
			case isRefundOf(row, *m.Order):
				isSettled[m.Order.Token] = true
				ids = append(ids, m.ID)
				out.notice(row, "refunded, so the import cancels its order and takes its pass back")
			default:
				out.notice(row, "it has a link from before, which this row does not end: cancel the order to take its pass back")
			}
		}
	}

	out.Cancelled = len(ids)
	return ids, nil
}

// withItems returns an order, and with everyItem also the orders of its further items.
func (s *Handlers) withItems(contract model.Address, first passes.Match, everyItem bool) []passes.Match {
	all := []passes.Match{first}
	for everyItem {
		id := fmt.Sprintf("%s/%d", walletlist.OrderKey(first.ID), len(all)+1)
		o, found := s.Passes.Orders.With(contract, id)
		if !found {
			break
		}
		all = append(all, passes.Match{ID: id, Order: &o})
	}
	return all
}

// isRefundOf reports whether a row certainly ends an order, because that cannot be undone. Another shop may use the same
// id, an order with a new link may have been paid again, and Stripe reports the refunds of cards itself.
func isRefundOf(row walletlist.Order, o passes.Order) bool {
	isSameBuyer := row.Email == "" || o.Email == "" || strings.EqualFold(row.Email, o.Email)
	return row.Refunded && isSameBuyer && !o.Replaced && o.Source != passes.FromCard
}
