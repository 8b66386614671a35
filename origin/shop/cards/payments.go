package cards

import (
	"cmp"
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/money"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	// maxPayments limits the answer of Payments.
	maxPayments = 50
	// Stripe allows an account only so many reads in a month. So a request reads only the newest orders, and a wallet
	// only so many in a day. An order takes one call, and a membership up to three.
	ordersPerRequest, ordersPerDay = 10, 40
	// historyTTL is how long a history is shown again, unless its order changes.
	historyTTL = 10 * time.Minute
	// maxHistories limits those in memory.
	maxHistories = 1000
	// historyTimeout is how long a page waits for Stripe.
	historyTimeout = 5 * time.Second
)

// Payment is a charge for a pass, as its holder sees it.
type Payment struct {
	Pass       string    `json:"pass_name"`
	Amount     Money     `json:"amount"`
	Every      string    `json:"every,omitempty"`
	PaidAt     time.Time `json:"paid_at"`
	Refunded   Money     `json:"refunded,omitzero"`
	ReceiptURL string    `json:"receipt_url,omitempty"`
}

// history is what Stripe has said about the payments of an order.
type history struct {
	payer    string
	payments []Payment
	last     Payment // as the order had it then
	readAt   time.Time
}

// Payments lists what was paid for the passes of an email account, the newest first. The caller must have authenticated
// it. A receipt shows its payer, so only the payments with the account's address have one. If Stripe cannot be read,
// each order has only its last payment, without a receipt.
func (s *Service) Payments(ctx context.Context, w model.Wallet, email string) []Payment {
	ctx, cancel := context.WithTimeout(ctx, historyTimeout)
	defer cancel()

	var orders []order
	isWithheld := map[string]bool{}
	for _, pass := range s.cfg.Passes.Holders.SoldTo(w) {
		passOrder := s.passOrderOf(pass.Order)
		orders = append(orders, s.paidOrdersOf(passOrder)...)
		isWithheld[passOrder] = pass.Withheld
	}
	slices.SortFunc(orders, newestFirst)

	out := []Payment{}
	for i, o := range orders {
		h := s.historyOf(o)
		isStale := time.Since(h.readAt) > historyTTL
		if isStale && i < ordersPerRequest && ctx.Err() == nil && s.historyReads.Take(w.String(), ordersPerDay) {
			if err := s.readHistory(ctx, o); err != nil {
				s.cfg.Log.Debug("payments of an order not read", zap.String("order", o.ID), zap.Error(err))
				cancel() // the others would fail too
			}
			h = s.historyOf(o)
		}

		c, _ := s.cfg.Passes.Collections.Get(o.Contract) // it has the pass
		for _, p := range h.payments {
			p.Pass = c.Name
			if isWithheld[o.PassOrder] || !passes.IsSameBuyer(h.payer, email) {
				p.ReceiptURL = ""
			}
			out = append(out, p)
		}
	}

	out = slices.DeleteFunc(out, func(p Payment) bool { return p.Amount.Amount == 0 }) // a trial, or a full discount
	slices.SortStableFunc(out, func(a, b Payment) int { return b.PaidAt.Compare(a.PaidAt) })
	return out[:min(len(out), maxPayments)]
}

func (o order) lastPayment() Payment {
	return Payment{Amount: o.Amount, Every: o.Every, PaidAt: cmp.Or(o.Money.ChargedAt, o.PaidAt),
		Refunded: o.Amount.Part(o.Refunded)}
}

// historyOf returns what was last read, unless the order has changed since, and otherwise what the order says.
func (s *Service) historyOf(o order) history {
	s.mu.Lock()
	defer s.mu.Unlock()
	if h, found := s.histories[o.ID]; found && h.last == o.lastPayment() {
		return h
	}
	return history{payments: []Payment{o.lastPayment()}}
}

func (s *Service) readHistory(ctx context.Context, o order) error {
	api, err := s.stripe()
	if err != nil {
		return err
	}
	session, err := api.Session(ctx, o.Session)
	if err != nil {
		return err
	}

	h := history{payer: session.Payer(), last: o.lastPayment(), readAt: time.Now()}
	if o.Every == "" {
		only := h.last
		only.ReceiptURL = session.Payment.Value.Charge.Value.ReceiptURL
		if session.InvoiceID != "" { // its page has the receipt too
			invoice, err := api.Invoice(ctx, session.InvoiceID)
			if err != nil {
				return err
			}
			only.ReceiptURL = cmp.Or(invoice.URL, only.ReceiptURL)
		}
		h.payments = []Payment{only}
	} else if h.payments, err = readInvoices(ctx, api, o, session.CustomerID); err != nil {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.histories) >= maxHistories {
		clear(s.histories)
	}
	s.histories[o.ID] = h
	return nil
}

// readInvoices returns the payments of a membership.
func readInvoices(ctx context.Context, api *stripe.Client, o order, customer string) (out []Payment, _ error) {
	invoices, err := api.PaidInvoices(ctx, o.Subscription.ID)
	if err != nil {
		return nil, err
	}

	refunded := map[string]int64{o.Payment: o.Refunded}
	if len(invoices) > 1 { // an invoice does not say whether it was refunded
		charges, err := api.ChargesOf(ctx, customer)
		if err != nil {
			return nil, err
		}
		for _, charge := range charges {
			refunded[charge.Payment] = max(refunded[charge.Payment], refundsOf(charge).amount)
		}
	}

	for _, in := range invoices {
		amount := money.Of(in.Money(), in.Currency)
		out = append(out, Payment{Amount: amount, Every: o.Every, PaidAt: cmp.Or(in.Transitions.PaidAt, in.Created).UTC(),
			Refunded: amount.Part(refunded[in.Payment("paid")]), ReceiptURL: in.URL})
	}
	return out, nil
}
