package fakestripe

import (
	"slices"
	"time"
)

// Statement is a copy of what became of a session, the oldest first. Subscription is zero for a single payment.
type Statement struct {
	Subscription
	Invoices []Invoice
	Payments []Payment
}

// Statement lets a test check the money without the API. The session must exist.
func (s *Server) Statement(ref string) (out Statement) {
	s.mu.Lock()
	defer s.mu.Unlock()

	one := s.sessionAt(ref)
	for _, p := range s.Payments {
		if p.Session == one.ID {
			copied := *p
			copied.Refunds = slices.Clone(p.Refunds)
			out.Payments = append(out.Payments, copied)
		}
	}

	if sub := s.subscriptionWith(one.Subscription); sub != nil {
		out.Subscription = *sub
		for _, in := range sub.invoices {
			out.Invoices = append(out.Invoices, *in)
		}
	}
	return out
}

// Billed returns the status of a session's subscription, and the end of the last period that is paid.
func (s *Server) Billed(ref string) (status string, paidUntil time.Time) {
	all := s.Statement(ref)
	for _, in := range all.Invoices {
		if in.Status == "paid" {
			paidUntil = in.End
		}
	}
	return all.Status, paidUntil
}
