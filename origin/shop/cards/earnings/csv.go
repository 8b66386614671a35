package earnings

import (
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
)

// byteOrderMark makes Excel read UTF-8.
const byteOrderMark = "\ufeff"

// MonthsCSV has a line for each month and currency (RFC 4180). Its columns are named like the fields in JSON.
func MonthsCSV(months []Month) []byte {
	out := []byte(byteOrderMark +
		"month,currency,payments,paid,refunds,refunded,disputes,disputed,earned,purchases,from_purchases,from_memberships\r\n")
	for _, m := range months {
		out = fmt.Appendf(out, "%s,%s,%d,%s,%d,%s,%d,%s,%s,%d,%s,%s\r\n", m.Month, m.Currency, m.Payments, m.Paid.Decimal(),
			m.Refunds, m.Refunded.Decimal(), m.Disputes, m.Disputed.Decimal(), m.Earned.Decimal(),
			m.Purchases, m.FromPurchases.Decimal(), m.FromMemberships.Decimal())
	}
	return out
}

// ItemsCSV has a line for each payment, refund and dispute. It names no buyer.
func ItemsCSV(items []Item, names map[model.Address]string) []byte {
	cells := map[model.Address]string{}
	for pass, name := range names {
		cells[pass] = textfile.LaterCell(name)
	}

	out := []byte(byteOrderMark + "time_utc,kind,amount,currency,pass,every,order_id,contract\r\n")
	for _, i := range items {
		out = fmt.Appendf(out, "%s,%s,%s,%s,%s,%s,%s,%s\r\n", i.Time.Format(time.DateTime), i.Kind, i.Amount.Decimal(), i.Amount.Currency,
			cells[i.Pass], i.Every, i.Order, i.Pass)
	}
	return out
}
