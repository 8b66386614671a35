package fakestripe

import (
	"cmp"
	"errors"
	"maps"
	"path"
	"time"
)

type session struct {
	ID, Status, Product, Currency, Every string
	Reference, SuccessURL, CancelURL     string
	Amount, Total                        int64
	Created, ExpiresAt                   time.Time
	Metadata, Labels                     map[string]string
	FixedEmail                           string // the buyer cannot enter another
	Buyer                                Buyer
	Payment, Subscription                string
	Options
}

// customer returns the id of the customer that a subscription makes; empty for a single payment.
func (s *session) customer() string {
	if s.Subscription == "" {
		return ""
	}
	return "cus" + s.Subscription[3:]
}

// Payment is a charge that has succeeded.
type Payment struct {
	ID, Session, Invoice string
	Amount, Refunded     int64
	Created              time.Time
	Refunds              []Refund
	Dispute, Case        string // its status and case type; empty for none
	DisputedAt           time.Time
}

// Buyer is what somebody enters on the payment page.
type Buyer struct {
	Name, Email  string
	FullDiscount bool
	Declines     bool // the card passes Checkout's test, and fails at the end of a trial
	// CodeFor is the only product that the buyer's promotion code takes everything off; empty without such a code.
	CodeFor        string
	TaxID          string
	DoesNotConsent bool
}

var errNoSuch = errors.New("there is no such session, payment or subscription")

// sessionAt finds a session by its id, or by the URL of its page. Needs s.mu.
func (s *Server) sessionAt(ref string) *session {
	return find(s.Sessions, func(one *session) bool { return one.ID == path.Base(ref) })
}

func (s *Server) paymentWith(id string) *Payment {
	return find(s.Payments, func(p *Payment) bool { return p.ID == id })
}

// changeSession is change for the session with an id or a URL.
func (s *Server) changeSession(ref string, fn func(*session) error) error {
	return s.change(func() error {
		if one := s.sessionAt(ref); one != nil {
			return fn(one)
		}
		return errNoSuch
	})
}

// Pay completes the session with a URL.
func (s *Server) Pay(ref string, b Buyer) error {
	return s.changeSession(ref, func(one *session) error {
		if one.Status != "open" {
			return errors.New("this page has expired, or is paid already")
		}
		if err := one.check(b); err != nil {
			return err
		}

		b.Email = cmp.Or(one.FixedEmail, b.Email)
		b.FullDiscount = b.FullDiscount || b.CodeFor != ""
		one.Status, one.Buyer = "complete", b
		one.Total = one.withTax(one.Amount)
		if b.FullDiscount || one.TrialDays > 0 {
			one.Total = 0
		}

		if one.Every != "" {
			s.subscribe(one)
		} else if one.Total > 0 {
			one.Payment = newID("pi")
			s.Payments = append(s.Payments, &Payment{ID: one.Payment, Session: one.ID, Amount: one.Total, Created: s.now()})
		}
		s.emit("checkout.session.completed", s.sessionObject(one, nil))
		return nil
	})
}

// PaymentsOf returns the ids of a session's payments, the oldest first. A subscription has several.
func (s *Server) PaymentsOf(ref string) (ids []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range s.Payments {
		if p.Session == path.Base(ref) {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// Copy makes an open session with the metadata of another, as a different shop on the same account could. It returns its URL.
func (s *Server) Copy(ref string, edit func(metadata map[string]string)) (url string, err error) {
	err = s.changeSession(ref, func(one *session) error {
		other := *one
		other.ID, other.Status, other.Metadata = newID("cs_test"), "open", maps.Clone(one.Metadata)
		edit(other.Metadata)
		s.Sessions, url = append(s.Sessions, &other), s.pageOf(&other)
		return nil
	})
	return url, err
}

func (s *Server) pageOf(one *session) string { return s.cfg.URL + "/pay/" + one.ID }
