package cards

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/shop/cards/consent"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	buyPage = "/buy?sale="
	// A collection has so many sales in all, and so many that are open. A buyer chooses among those.
	maxSales, maxOpenSales = 100, 4
	// maxLasts is a century in seconds, the longest that a pass can last.
	maxLasts = 100 * 365 * 24 * 60 * 60
)

// Terms are what a sale offers.
type Terms struct {
	Price          Money  `json:"price"`
	Every          string `json:"every,omitempty"`         // month or year for a membership
	Lasts          int64  `json:"lasts_seconds,omitempty"` // of a pass that is paid once; 0 for ever
	Tax            bool   `json:"tax,omitempty"`           // Stripe works out the tax that the price includes
	NoResale       bool   `json:"no_resale,omitempty"`     // the pass stays on passkeys
	PromotionCodes bool   `json:"promotion_codes,omitempty"`

	TaxOnTop  bool `json:"tax_on_top,omitempty"` // with Tax: it is added to the price instead
	TrialDays int  `json:"trial_days,omitempty"` // of a membership
	// PassCodes, with PromotionCodes, sells the pass as one product at Stripe, to which a coupon can be limited.
	PassCodes bool `json:"pass_codes,omitempty"`
}

// hasNewTerms reports whether the sale is stored under newSaleRows.
func (t Terms) hasNewTerms() bool { return t.TaxOnTop || t.TrialDays > 0 || t.PassCodes }

// Sale is a price of a pass. It sells until it is ended, as long as the collection has passes left.
type Sale struct {
	ID       string        `json:"id"`
	Contract model.Address `json:"contract"`
	Terms
	CreatedAt time.Time `json:"created_at"`
	EndedAt   time.Time `json:"ended_at,omitzero"`
}

// IsOpen reports whether the creator has not ended it.
func (s Sale) IsOpen() bool { return s.EndedAt.IsZero() }

// product returns the id of its pass's product at Stripe; empty if each checkout makes its own. It follows from the pass,
// so a restored database finds the same.
func (s Sale) product() string {
	if !s.PassCodes {
		return ""
	}
	return keyPrefix + s.Contract.String()
}

// URL returns the page on which it is bought.
func (s *Service) URL(sale Sale) string {
	return s.cfg.PublicURL + buyPage + sale.ID
}

// check fails unless a collection can be sold on these terms.
func (t Terms) check(c passes.Collection) error {
	const op = "origin/shop/cards"
	switch {
	case t.Lasts < 0 || t.Lasts > maxLasts:
		return fault.At(op, fault.Invalid, "/lasts_seconds", "%d seconds: want a validity of up to 100 years", t.Lasts)
	case t.TrialDays < 0 || t.TrialDays > maxTrialDays:
		return fault.At(op, fault.Invalid, "/trial_days", "%d days: want up to %d", t.TrialDays, maxTrialDays)
	case t.TrialDays > 0 && t.Every == "":
		return fault.At(op, fault.Invalid, "/trial_days", "only a membership can begin with a trial")
	case t.TrialDays > 0 && !c.EmailLogin:
		return fault.At(op, fault.Conflict, "/trial_days",
			"each customer gets one trial, and is known by their email account: turn email sign-in on for this pass")
	case t.Every == "":
	case t.Every != "month" && t.Every != "year":
		return fault.At(op, fault.Invalid, "/every", "%.20q: want month or year", t.Every)
	case t.Lasts != 0:
		return fault.At(op, fault.Invalid, "/lasts_seconds", "a member's pass lasts as long as they pay")
	case c.Lasts == 0:
		return fault.At(op, fault.Conflict, "/every", "these passes do not expire, so members could stop paying: create a pass that expires")
	}
	return nil
}

// Sell starts a sale. If the collection has an open one with the same terms, it returns that. A single
// payment without a validity gets the collection's.
func (s *Service) Sell(ctx context.Context, contract model.Address, t Terms) (Sale, error) {
	return s.sell(ctx, contract, t, s.storeSale)
}

// Try fails if Sell would, but starts no sale.
func (s *Service) Try(ctx context.Context, contract model.Address, t Terms) (Sale, error) {
	return s.sell(ctx, contract, t, func(Sale) error { return nil })
}

// sell calls store with s.mu held.
func (s *Service) sell(ctx context.Context, contract model.Address, t Terms, store func(Sale) error) (Sale, error) {
	const op = "origin/shop/cards.Sell"
	s.changing.Lock()
	defer s.changing.Unlock()
	a, notConnected := s.connected()
	c, err := s.cfg.Passes.Collections.Get(contract)
	if err = cmp.Or(err, notConnected, s.checkMode(a.Live, c.Chain), t.check(c)); err != nil {
		return Sale{}, fault.Wrap(op, err)
	}
	if t.Every == "" {
		t.Lasts = cmp.Or(t.Lasts, c.Lasts)
	}
	t.Tax = t.Tax || t.TaxOnTop
	t.PromotionCodes = t.PromotionCodes || t.PassCodes

	all, open := s.salesOf(contract), s.OpenSales(contract)
	if i := slices.IndexFunc(open, func(was Sale) bool { return was.Terms == t }); i >= 0 {
		return open[i], nil
	}
	switch {
	case len(open) >= maxOpenSales:
		return Sale{}, fault.New(op, fault.Conflict, "a pass can have %d prices by card: end one first", maxOpenSales)
	case len(all) >= maxSales:
		return Sale{}, fault.New(op, fault.Conflict, "a collection can have %d sales by card: create another", maxSales)
	}
	sale := Sale{ID: newID(""), Contract: contract, Terms: t, CreatedAt: time.Now().UTC()}
	if err := s.rehearse(ctx, a, sale, c.Name); err != nil {
		return Sale{}, fault.Wrap(op, err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return sale, store(sale)
}

// rehearse starts a checkout that nobody sees. So the creator, and not the first buyer, learns that the price is below
// Stripe's minimum, that Stripe Tax is not set up, or that the key lacks a permission.
func (s *Service) rehearse(ctx context.Context, a account, sale Sale, name string) error {
	return s.rehearseWith(ctx, a, sale, name, s.currentOptions())
}

func (s *Service) rehearseWith(ctx context.Context, a account, sale Sale, name string, options Options) error {
	if err := s.setUpPortal(ctx, a, sale); err != nil {
		return err
	}
	if sale.PassCodes {
		if err := a.api.AddProduct(ctx, sale.product(), name); err != nil {
			return err
		}
	}

	n := s.newSession(sale, name, options, "")
	n.Reference, n.TrialDays = "rehearsal", sale.TrialDays
	session, err := a.api.CreateSession(ctx, n)
	if err != nil {
		return err
	}
	return a.api.ExpireSession(ctx, session.ID)
}

// retryCheckouts rehearses the sales whose last checkout has failed, so that their problem ends without another buyer.
func (s *Service) retryCheckouts(ctx context.Context) {
	s.mu.Lock()
	var failing []Sale
	for work := range s.problems {
		if id, isCheckout := strings.CutPrefix(work, checkoutWork); isCheckout {
			failing = append(failing, s.sales[id])
		}
	}
	s.mu.Unlock()

	for _, sale := range failing {
		a, notConnected := s.connected()
		c, _ := s.cfg.Passes.Collections.Get(sale.Contract) // it has a sale, so it exists
		var err error
		if notConnected == nil && sale.IsOpen() {
			err = s.rehearse(ctx, a, sale, c.Name)
		}
		s.noteResult(ctx, checkoutWork+sale.ID, err)
	}
}

// setUpPortal makes sure that the members of a sale can cancel.
func (s *Service) setUpPortal(ctx context.Context, a account, sale Sale) error {
	if sale.Every == "" || a.PortalURL != "" {
		return nil
	}
	return s.addPortal(ctx, a, s.currentOptions().Invoices)
}

func (s *Service) addPortal(ctx context.Context, a account, forInvoices bool) error {
	portal, err := a.api.AddPortal(ctx, forInvoices)
	if err != nil {
		return err
	}
	if portal == "" {
		return fault.New("origin/shop/cards", fault.Unavailable, "Stripe has made no login page for its customer portal")
	}
	return s.editAccount(a.api, func(a *account) { a.PortalURL = portal })
}

// newSession describes a checkout of a sale, without its order and its trial.
func (s *Service) newSession(sale Sale, name string, options Options, language locale.Language) stripe.NewSession {
	return stripe.NewSession{
		Product: name, ProductID: sale.product(), Amount: sale.Price.Amount, Currency: sale.Price.Currency, Every: sale.Every,
		Tax: sale.Tax, TaxOnTop: sale.TaxOnTop, PromotionCodes: sale.PromotionCodes,
		Invoices: options.Invoices, Consent: options.Consent, ConsentText: s.consentText(options, language),
		Notice: consent.Notice(language), SuccessURL: s.URL(sale), CancelURL: s.URL(sale), OpenFor: checkoutTime,
	}
}

// EndSale stops new checkouts. Open ones can still be paid, and memberships go on at their price.
func (s *Service) EndSale(contract model.Address, id string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	sale, found := s.sales[id]
	if !found || sale.Contract != contract {
		return fault.New("origin/shop/cards.EndSale", fault.NotFound, "the pass has no such sale by card")
	}
	return s.end(sale)
}

// end needs s.mu.
func (s *Service) end(sale Sale) error {
	if !sale.IsOpen() {
		return nil
	}
	s.clearProblem(checkoutWork + sale.ID)
	sale.EndedAt = time.Now().UTC()
	return s.storeSale(sale)
}

// storeSale needs s.mu.
func (s *Service) storeSale(sale Sale) error {
	rows := saleRows
	if sale.hasNewTerms() {
		rows = newSaleRows
	}

	if err := s.put(rows+sale.ID, sale); err != nil {
		return err
	}
	s.keepSale(sale)
	return nil
}

// keepSale needs s.mu.
func (s *Service) keepSale(sale Sale) {
	s.sold[sale.Contract] = true
	s.sales[sale.ID] = sale
	s.hasMemberships = s.hasMemberships || sale.Every != ""
}

// openSales returns those of all collections.
func (s *Service) openSales() []Sale {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.Collect(maps.Values(s.sales)), func(sale Sale) bool { return !sale.IsOpen() })
}

// salesOf returns the sales of a collection, the newest first.
func (s *Service) salesOf(contract model.Address) (out []Sale) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, sale := range s.sales {
		if sale.Contract == contract {
			out = append(out, sale)
		}
	}
	slices.SortFunc(out, func(a, b Sale) int { return b.CreatedAt.Compare(a.CreatedAt) })
	return out
}

// OpenSales returns the prices of a collection, the lowest first.
func (s *Service) OpenSales(contract model.Address) []Sale {
	open := slices.DeleteFunc(s.salesOf(contract), func(sale Sale) bool { return !sale.IsOpen() })
	slices.SortStableFunc(open, func(a, b Sale) int {
		return cmp.Or(cmp.Compare(a.Price.Currency, b.Price.Currency), cmp.Compare(a.Price.Amount, b.Price.Amount))
	})
	return open
}

func (s *Service) saleWith(id string) (Sale, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	sale, found := s.sales[id]
	if !found {
		return sale, fault.New("origin/shop/cards", fault.NotFound, "this origin has no such sale")
	}
	return sale, nil
}
