package earnings

import (
	"slices"

	"github.com/streamgate/streamgate/origin/shop/cards/money"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
)

// OfCharge returns the entries of a charge that has succeeded, and those of its refunds.
func OfCharge(kind Kind, c stripe.Charge) []Entry {
	out := []Entry{{Time: c.Created.UTC(), Kind: kind, Amount: money.Of(c.Amount, c.Currency)}}
	unlisted, oldest := c.AmountRefunded, c.Created
	for _, r := range c.Refunds.Data { // the newest first
		oldest = r.Created
		if r.IsSent() {
			unlisted -= r.Amount
			out = append(out, Entry{Time: r.Created.UTC(), Kind: Refund, Amount: money.Of(-r.Amount, c.Currency)})
		}
	}

	// A charge lists only its last ten refunds.
	if isCut := c.Refunds.HasMore || len(c.Refunds.Data) == 0; isCut && unlisted > 0 {
		out = append(out, Entry{Time: oldest.UTC(), Kind: Refund, Amount: money.Of(-unlisted, c.Currency)})
	}
	slices.Reverse(out[1:])
	return out
}

// OfDisputes returns the entries of those that have taken money.
func OfDisputes(disputes []stripe.Dispute) (out []Entry) {
	for _, d := range disputes {
		if takes, _ := d.TakesMoney(); takes {
			out = append(out, Entry{Time: d.Created.UTC(), Kind: Dispute, Amount: money.Of(-d.Amount, d.Currency)})
		}
	}
	return out
}
