package fakestripe

import (
	"errors"
	"slices"
)

var errNoInvoice = errors.New("this membership has no open invoice")

// changeSubscription is change for the running subscription of a session.
func (s *Server) changeSubscription(ref string, fn func(*Subscription) error) error {
	return s.changeSession(ref, func(one *session) error {
		sub := s.subscriptionWith(one.Subscription)
		if sub == nil || sub.Status == "canceled" {
			return errors.New("this membership has ended")
		}
		return fn(sub)
	})
}

// changeOpenInvoice is change for the newest open invoice of a session's subscription, even if that has ended.
func (s *Server) changeOpenInvoice(ref string, fn func(*Invoice)) error {
	return s.changeSession(ref, func(one *session) error {
		for _, in := range slices.Backward(s.Invoices) {
			if in.Subscription == one.Subscription && in.Status == "open" {
				fn(in)
				return nil
			}
		}
		return errNoInvoice
	})
}

// SetEnding cancels the subscription of a session for the end of its period, or undoes that, as a member does in the portal.
func (s *Server) SetEnding(ref string, ending bool) error {
	return s.update(ref, func(sub *Subscription) { s.setEnding(sub, ending) })
}

// SetDeclines makes a member's card fail or work. A new card pays what is overdue.
func (s *Server) SetDeclines(ref string, declines bool) error {
	return s.changeSubscription(ref, func(sub *Subscription) error {
		sub.Declines = declines
		if !declines && sub.Status == "past_due" && sub.latest().Status == "open" {
			s.payInvoice(sub.latest())
		}
		return nil
	})
}

// SetNeedsConfirmation makes a member's bank ask for 3-D Secure at each renewal. PayInvoice confirms one.
func (s *Server) SetNeedsConfirmation(ref string, needs bool) error {
	return s.changeSubscription(ref, func(sub *Subscription) error {
		sub.NeedsConfirmation = needs
		return nil
	})
}

// PayInvoice pays or confirms the newest open invoice, as a member does on its page.
func (s *Server) PayInvoice(ref string) error { return s.changeOpenInvoice(ref, s.payInvoice) }

func (s *Server) payInvoiceWith(id string) error {
	return s.change(func() error {
		in := s.invoiceWith(id)
		if in == nil || !in.isPayable() {
			return errNoInvoice
		}
		s.payInvoice(in)
		return nil
	})
}
