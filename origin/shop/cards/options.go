package cards

import (
	"context"
	"strings"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/shop/cards/consent"
	"github.com/streamgate/streamgate/origin/shop/cards/money"
)

// maxConsentText leaves room for the link to the terms within Stripe's 1,200 characters.
const maxConsentText = 600

// Options hold for all sales. An account that release 0.5 has connected has none.
type Options struct {
	// The first three work only while the site sends email.
	CancelPage     bool `json:"cancel_page"`
	WithdrawalPage bool `json:"withdrawal_page"`
	YearlyNotice   bool `json:"yearly_notice"`

	Consent     bool   `json:"consent"`
	ConsentText string `json:"consent_text,omitempty"` // empty for ours, in the buyer's language
	Invoices    bool   `json:"invoices"`
}

// firstOptions are those of a site's first account. They ask nothing more of it.
func firstOptions() Options { return Options{CancelPage: true, YearlyNotice: true} }

func (s *Service) currentOptions() Options {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.options == nil {
		return Options{}
	}
	return *s.options
}

// storeOptions needs s.mu.
func (s *Service) storeOptions(o Options) error {
	if err := s.put(optionsRow, o); err != nil {
		return err
	}
	s.options = &o
	return nil
}

// SetOptions tests those that are turned on against the account. If one fails, none changes. Turning one off needs no
// call to Stripe.
func (s *Service) SetOptions(ctx context.Context, edit func(*Options)) error {
	const op = "origin/shop/cards.SetOptions"
	s.changing.Lock()
	defer s.changing.Unlock()

	a, err := s.connected()
	if err != nil {
		return err
	}
	was := s.currentOptions()
	next := was
	edit(&next)
	next.ConsentText = strings.Join(strings.Fields(next.ConsentText), " ")

	added := next.without(was)
	if err := s.checkOptions(added); err != nil {
		return err
	}
	if err := s.tryOptions(ctx, a, added); err != nil {
		return fault.Wrap(op, err)
	}

	s.pollNow.Wake() // an option that is off now may be why checkouts fail
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.storeOptions(next)
}

// without returns what o has, and other has not.
func (o Options) without(other Options) Options {
	hasNewText := o.ConsentText != other.ConsentText
	return Options{
		CancelPage:     o.CancelPage && !other.CancelPage,
		WithdrawalPage: o.WithdrawalPage && !other.WithdrawalPage,
		YearlyNotice:   o.YearlyNotice && !other.YearlyNotice,
		Consent:        o.Consent && (!other.Consent || hasNewText),
		ConsentText:    o.ConsentText,
		Invoices:       o.Invoices && !other.Invoices,
	}
}

// checkOptions fails unless the site has what some options need.
func (s *Service) checkOptions(added Options) error {
	const op = "origin/shop/cards"
	const needsMail = "this needs email: set up a mail server first"
	switch {
	case utf8.RuneCountInString(added.ConsentText) > maxConsentText || !title.Printable(added.ConsentText):
		return fault.At(op, fault.Invalid, "/consent_text", "want up to %d visible characters", maxConsentText)
	case added.Consent && s.termsURL() == "":
		return fault.At(op, fault.Conflict, "/consent",
			"buyers cannot accept terms that the site lacks: add them under Site in the studio, or with 'streamgate site set'")
	case s.sendsMail():
	case added.CancelPage:
		return fault.At(op, fault.Conflict, "/cancel_page", needsMail)
	case added.WithdrawalPage:
		return fault.At(op, fault.Conflict, "/withdrawal_page", needsMail)
	case added.YearlyNotice:
		return fault.At(op, fault.Conflict, "/yearly_notice", needsMail)
	}
	return nil
}

// tryOptions fails unless Stripe allows some options.
func (s *Service) tryOptions(ctx context.Context, a account, added Options) error {
	if added.CancelPage || added.WithdrawalPage {
		if err := a.api.CheckPermissions(ctx); err != nil {
			return err
		}
	}

	// Every account can charge in dollars, and the amount is above the minimum of any.
	sample := Sale{Terms: Terms{Price: money.Of(1000, "USD")}}
	if added.Consent {
		err := s.rehearseWith(ctx, a, sample, "Test", Options{Consent: true, ConsentText: added.ConsentText})
		if fault.KindOf(err) == fault.Invalid {
			return fault.At("origin/shop/cards", fault.Conflict, "/consent",
				"Stripe needs the URL of your terms under Settings, Public details in its dashboard: enter %s there. %s",
				s.termsURL(), fault.Public(err))
		}
		if err != nil {
			return err
		}
	}

	if !added.Invoices {
		return nil
	}
	if err := s.rehearseWith(ctx, a, sample, "Test", Options{Invoices: true}); err != nil || a.PortalURL == "" {
		return err
	}
	return s.addPortal(ctx, a, true) // the links to the old one keep working
}

// rehearseAll has a new key's account tested against the open sales, because it may lack what their options need.
func (s *Service) rehearseAll(ctx context.Context, a account) {
	o := s.currentOptions()
	for _, sale := range s.openSales() {
		if o.Consent || o.Invoices || sale.hasNewTerms() {
			c, _ := s.cfg.Passes.Collections.Get(sale.Contract) // it has a sale, so it exists
			s.noteResult(ctx, checkoutWork+sale.ID, s.rehearse(ctx, a, sale, c.Name))
		}
	}
}

func (s *Service) termsURL() string {
	if s.cfg.TermsURL == nil {
		return ""
	}
	return s.cfg.TermsURL()
}

// consentText is empty if the site has lost its terms. Stripe's own sentence then links those in its dashboard.
func (s *Service) consentText(o Options, language locale.Language) string {
	terms := s.termsURL()
	if !o.Consent || terms == "" {
		return ""
	}
	return consent.Text(o.ConsentText, terms, language)
}

// Forms says which of the two public forms work now.
type Forms struct{ Cancel, Withdraw bool }

// Forms asks neither Stripe nor a provider. A form is off until there is something to end with it. It is zero for nil.
func (s *Service) Forms() (out Forms) {
	if s == nil || !s.sendsMail() {
		return Forms{}
	}

	o := s.currentOptions()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.account == nil {
		return Forms{}
	}
	return Forms{Cancel: o.CancelPage && s.hasMemberships, Withdraw: o.WithdrawalPage && s.hasSold()}
}

// hasSold needs s.mu. A restored database may lack the sales of its orders.
func (s *Service) hasSold() bool { return len(s.sales) > 0 || len(s.orders) > 0 }
