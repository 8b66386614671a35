package fakestripe

import (
	"errors"
	"slices"
)

// button is an action on the dashboard. press is called without Server.mu.
type button struct {
	Name, Label string
	applies     bool
	press       func() error
}

func applicable(all []button) []button {
	return slices.DeleteFunc(all, func(b button) bool { return !b.applies })
}

func (s *Server) pressOnDashboard(ref, name string) error {
	all := s.switches()
	s.mu.Lock()
	if one := s.sessionAt(ref); one != nil {
		all = s.buttonsOf(one)
	}
	s.mu.Unlock()

	for _, b := range all {
		if b.Name == name {
			return b.press()
		}
	}
	return errors.New("this is no longer possible: go back, and reload the page")
}

// switches returns the buttons for the account's settings.
func (s *Server) switches() []button {
	s.mu.Lock()
	defer s.mu.Unlock()

	a := s.Settings
	set := func(edit func()) func() error {
		return func() error {
			edit()
			return s.Configure(a)
		}
	}
	return applicable([]button{
		{"expire-key", "Expire the key", !a.KeyExpired, set(func() { a.KeyExpired = true })},
		{"accept-key", "Accept the key again", a.KeyExpired, set(func() { a.KeyExpired = false })},
		{"refuse", "Refuse new checkouts", !a.RefusesSessions, set(func() { a.RefusesSessions = true })},
		{"accept", "Accept checkouts again", a.RefusesSessions, set(func() { a.RefusesSessions = false })},
		{"remove-terms", "Remove the URL of the terms", !a.NoTermsURL, set(func() { a.NoTermsURL = true })},
		{"add-terms", "Add the URL of the terms", a.NoTermsURL, set(func() { a.NoTermsURL = false })},
		{"keep-unpaid", "Keep unpaid memberships", a.AfterRetries == "", set(func() { a.AfterRetries = "unpaid" })},
		{"end-unpaid", "End unpaid memberships", a.AfterRetries != "", set(func() { a.AfterRetries = "" })},
	})
}

// lastPayment returns nil if no card was charged. Needs s.mu.
func (s *Server) lastPayment(one *session) *Payment {
	for _, p := range slices.Backward(s.Payments) {
		if p.Session == one.ID {
			return p
		}
	}
	return nil
}

// buttonsOf needs s.mu.
func (s *Server) buttonsOf(one *session) (all []button) {
	if p := s.lastPayment(one); p != nil {
		isKept := p.Refunded < p.Amount && !p.IsChargedBack()
		all = []button{
			{"refund", "Refund", isKept, func() error { return s.Refund(p.ID, 0) }},
			{"fail-refund", "Let the refund fail", p.Refunded > 0, func() error { return s.FailRefund(p.ID) }},
			{"dispute", "Dispute", isKept && p.Dispute == "", func() error { return s.Dispute(p.ID, "needs_response") }},
			{"win", "Win the dispute", p.Dispute == "needs_response", func() error { return s.Dispute(p.ID, "won") }},
		}
	}

	if sub := s.subscriptionWith(one.Subscription); sub != nil && sub.Status != "canceled" {
		all = append(all, s.membershipButtons(*sub)...)
	}
	return applicable(all)
}

func (s *Server) membershipButtons(sub Subscription) []button {
	const monthsPaidAYear = 10
	ref, latest := sub.Session, sub.latest()
	return []button{
		{"decline", "Let the card fail", !sub.Declines, func() error { return s.SetDeclines(ref, true) }},
		{"confirm", "Require 3-D Secure", !sub.NeedsConfirmation, func() error { return s.SetNeedsConfirmation(ref, true) }},
		{"void", "Void the invoice", latest.Status == "open", func() error { return s.CloseInvoice(ref, "void") }},
		{"mark-paid", "Mark the invoice as paid", latest.Status == "open", func() error { return s.CloseInvoice(ref, "paid") }},

		{"pause", "Pause payments", sub.Pause == "", func() error { return s.PauseCollection(ref, "void") }},
		{"resume", "Resume payments", sub.Pause != "", func() error { return s.PauseCollection(ref, "") }},
		{"trial", "Add a free month", true, func() error { return s.GiveTrial(ref, monthsLater(sub.PeriodEnd, 1)) }},
		{"yearly", "Change to yearly", sub.Every == "month", func() error { return s.ChangePrice(ref, sub.Amount*monthsPaidAYear, "year") }},
		{"monthly", "Change to monthly", sub.Every == "year", func() error { return s.ChangePrice(ref, sub.Amount/monthsPaidAYear, "month") }},

		{"end", "Cancel now", true, func() error { return s.CancelNow(ref, NoRefund) }},
		{"end-prorated", "Cancel and refund unused time", latest.Payment != "", func() error { return s.CancelNow(ref, ProratedRefund) }},
	}
}
