package cards

import (
	"cmp"
	"context"
	"net/url"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	// checkoutTime is how long a pass is held for a buyer. Stripe wants at least 30 minutes from when the request arrives.
	checkoutTime = 31 * time.Minute
	// catchUpWait is how long a buyer whose earlier checkout is unknown waits for an origin that has just started.
	catchUpWait = 10 * time.Second
)

// Shop is what the page of a sale shows.
type Shop struct {
	Collection passes.Collection
	Sales      []Sale // the open ones, even if the one that was asked for has ended
	Test       bool   // no real money is paid
	SoldOut    bool
	Paused     bool // nothing can be bought now, for a reason that the studio shows
	PortalURL  string
	Now        time.Time // by Stripe's clock
}

// Shop describes the pass of a sale, and its prices. It asks neither Stripe nor a provider.
func (s *Service) Shop(saleID string) (Shop, error) {
	sale, err := s.saleWith(saleID)
	if err != nil {
		return Shop{}, err
	}
	c, err := s.cfg.Passes.Collections.Get(sale.Contract)
	if err != nil {
		return Shop{}, err
	}
	a, notConnected := s.connected()
	out := Shop{Collection: c, Sales: s.OpenSales(sale.Contract), Test: notConnected == nil && !a.Live, PortalURL: a.PortalURL, Now: s.now()}
	_, err = s.forSale(sale.Contract)
	out.SoldOut = isSoldOut(err)
	out.Paused = err != nil && !out.SoldOut
	return out, nil
}

func isSoldOut(err error) bool { return err != nil && fault.ProblemOf(err).Field == "/supply" }

// forSale fails unless somebody new could buy a pass of a collection now.
func (s *Service) forSale(contract model.Address) (passes.Collection, error) {
	a, notConnected := s.connected()
	c, err := s.cfg.Passes.Checkouts.ForSale(contract)
	if a.Paused {
		return c, fault.New("origin/shop/cards", fault.Conflict, whileUnconfirmed)
	}
	return c, cmp.Or(notConnected, err, s.checkMode(a.Live, c.Chain), s.checkUsable(c.Chain))
}

// NewCheckout is a buyer's request.
type NewCheckout struct {
	Sale     string
	To       passes.Recipient // with an Email only if the buyer has proved it
	Video    model.VideoID    // that the buyer came from; may be empty
	Series   model.SeriesID   // likewise
	Language locale.Language  // of the buyer's browser; may be empty
	// Alternative is the secret of this browser's checkout for another plan of the same videos.
	Alternative string
	Earlier     string // the secret of this browser's last checkout, if it does not know how that ended
	Client      string // the network address, for its limits
	// Replaces is the secret of a member's link. It counts only if To has that pass, or is zero and so stands for its holder.
	Replaces string
	// AsLink has the buyer get an unused claim link. To and Replaces must be zero.
	AsLink bool
	// IsAnother says that the buyer knows of their address's pass elsewhere, which may have been a gift.
	IsAnother bool

	payer string // the address that Stripe is given for a member who is not signed in
}

// Checkout is where a buyer pays.
type Checkout struct {
	URL    string `json:"url,omitempty"` // empty if the earlier checkout is paid, whose Secret this then has
	Secret string `json:"secret"`
}

// Checkout holds a pass, and makes Stripe's page on which it is paid. The fields of its errors of the kind Conflict say
// why it is not for sale: /sale, /supply, /resale, /pass (the buyer has it), /membership (the buyer is a member),
// /replaces (it is too early for a shorter plan), /deliver (not to email accounts) or /address (the account's address
// has the pass elsewhere).
func (s *Service) Checkout(ctx context.Context, n NewCheckout) (Checkout, error) {
	sale, err := s.saleWith(n.Sale)
	if err != nil {
		return Checkout{}, err
	}
	if !sale.IsOpen() {
		return Checkout{}, errSaleEnded
	}
	return s.checkout(ctx, sale, n)
}

var errSaleEnded = fault.At("origin/shop/cards.Checkout", fault.Conflict, "/sale", "the sale has ended")

func (s *Service) checkout(ctx context.Context, sale Sale, n NewCheckout) (Checkout, error) {
	const op = "origin/shop/cards.Checkout"
	a, err := s.connected()
	if err != nil {
		return Checkout{}, errSaleEnded
	}

	if isPaid, err := s.closeEarlier(ctx, n.Earlier, sale); err != nil || isPaid {
		return Checkout{Secret: n.Earlier}, s.forBuyer(ctx, sale, err)
	}
	if id, isValid := s.orderOfSecret(n.Alternative); isValid {
		if err := s.closeIfOpen(ctx, id); err != nil {
			return Checkout{}, s.forBuyer(ctx, sale, err)
		}
	}
	if isSignedIn(n.To) {
		unlock, err := s.closeOtherDevices(ctx, sale.Contract, n.To.Wallet)
		if err != nil {
			return Checkout{}, s.forBuyer(ctx, sale, err)
		}
		defer unlock()
	}

	c, err := s.cfg.Passes.Collections.Get(sale.Contract)
	if err != nil || s.checkMode(a.Live, c.Chain) != nil || s.checkUsable(c.Chain) != nil {
		return Checkout{}, errPaused // Figures says why
	}
	// Sales pause after each start until the provider has answered. Retries meanwhile must not use up a network's attempts.
	if _, err := s.forSale(sale.Contract); err != nil && !isSoldOut(err) {
		return Checkout{}, errPaused
	}

	t := signedOrder{Order: newID(orderPrefix), Sale: sale.ID, Contract: sale.Contract, Price: sale.Price, Every: sale.Every,
		Lasts: sale.Lasts, NoResale: sale.NoResale, To: n.To, Collection: c.Identity(), Language: n.Language, MayRefund: true}
	if err := s.countAttempt(n.Client, t, min(c.Left, s.cfg.Passes.Checkouts.Affordable(c.Chain))); err != nil {
		return Checkout{}, err
	}
	defer s.dropUnlessOpen(t.Order)
	if err := s.admit(ctx, &t, n, c); err != nil {
		return Checkout{}, fault.Wrap(op, err)
	}

	unlock, err := s.grantTrial(ctx, sale, &t)
	if err != nil {
		return Checkout{}, s.forBuyer(ctx, sale, err)
	}
	defer unlock()

	comesBack := t.PassOrder != t.Order
	switch err := s.cfg.Passes.Checkouts.Hold(t.Contract, t.Order, comesBack); {
	case isSoldOut(err):
		return Checkout{}, fault.At(op, fault.Conflict, "/supply", "the passes are sold out")
	case err != nil:
		return Checkout{}, errPaused
	}

	page, err := s.open(ctx, a, sale, t, s.sessionFor(sale, c.Name, t, n))
	if err != nil {
		s.cfg.Passes.Checkouts.Release(t.Contract, t.Order)
		return Checkout{}, s.forBuyer(ctx, sale, err)
	}
	s.noteResult(ctx, checkoutWork+sale.ID, nil)
	return Checkout{URL: page, Secret: s.secretOf(t.Order)}, nil
}

// open makes a session, and stores its order. If the origin dies in between, nobody has learnt the page.
func (s *Service) open(ctx context.Context, a account, sale Sale, t signedOrder, n stripe.NewSession) (page string, err error) {
	if err := s.setUpPortal(ctx, a, sale); err != nil { // the sale may be older than the account
		return "", err
	}
	session, err := a.api.CreateSession(ctx, n)
	if n.ProductID != "" && fault.KindOf(err) == fault.NotFound { // the seller has deleted it
		if err := a.api.AddProduct(ctx, n.ProductID, n.Product); err != nil {
			return "", err
		}
		session, err = a.api.CreateSession(ctx, n)
	}
	if err != nil {
		return "", err
	}
	return session.URL, s.store(t.order(session.ID, a.Live))
}

var errPaused = fault.New("origin/shop/cards.Checkout", fault.Unavailable, "this pass cannot be bought right now, and nothing was charged: try again later")

// forBuyer keeps the reason for the team, because it may describe their account.
func (s *Service) forBuyer(ctx context.Context, sale Sale, err error) error {
	if err == nil {
		return nil
	}
	s.noteResult(ctx, checkoutWork+sale.ID, err)
	return errPaused
}

func (s *Service) sessionFor(sale Sale, name string, t signedOrder, from NewCheckout) stripe.NewSession {
	n := s.newSession(sale, name, s.currentOptions(), from.Language)
	n.Reference, n.Metadata, n.Labels = t.Order, s.metadataOf(t), map[string]string{orderLabel: t.Order}
	n.Email = cmp.Or(t.To.Email, from.payer)
	if t.Trial != "" {
		n.TrialDays = sale.TrialDays
	}

	if from.Video != "" {
		n.CancelURL += "&video=" + url.QueryEscape(string(from.Video))
	}
	if from.Series != "" {
		n.CancelURL += "&series=" + url.QueryEscape(string(from.Series))
	}
	n.SuccessURL = n.CancelURL + "&paid=" + t.Order
	return n
}

// closeEarlier closes a browser's earlier checkout, so that its buyer cannot pay twice, and reports whether they have paid.
func (s *Service) closeEarlier(ctx context.Context, secret string, sale Sale) (isPaid bool, err error) {
	id, valid := s.orderOfSecret(secret)
	if _, known := s.orderWith(id); valid && !known {
		if err := s.awaitCatchUp(ctx); err != nil {
			return false, err
		}
	}

	o, found := s.orderWith(id)
	if !valid || !found || o.Contract != sale.Contract {
		return false, nil
	}
	if err := s.closeIfOpen(ctx, id); err != nil {
		return false, err
	}
	o, found = s.orderWith(id)
	return found && !o.isReversed(), nil
}

// awaitCatchUp waits for the first poll, which brings back the paid orders that a restored or promoted database lacks.
func (s *Service) awaitCatchUp(ctx context.Context) error {
	select {
	case <-s.caughtUp:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(catchUpWait):
		return errCatchingUp
	}
}

// closeIfOpen is closeCheckout for a buyer's request. Anybody can repeat or cancel that, and Stripe limits the
// account's calls.
func (s *Service) closeIfOpen(ctx context.Context, id string) error {
	_, err, _ := s.closing.Do(id, func() (any, error) {
		if o, found := s.orderWith(id); found && o.State == Unpaid {
			return nil, s.closeCheckout(context.WithoutCancel(ctx), o)
		}
		return nil, nil
	})
	return err
}

// closeCheckout leaves an order paid or abandoned.
func (s *Service) closeCheckout(ctx context.Context, o order) error {
	return s.withOrder(ctx, o, func(o order) error { return s.closeAndRead(ctx, o) })
}

// closeAndRead is closeCheckout for an order whose pass is locked.
func (s *Service) closeAndRead(ctx context.Context, o order) error {
	api, err := s.stripe()
	if err != nil {
		return err
	}

	var notClosed error
	if o.State == Unpaid {
		notClosed = api.ExpireSession(ctx, o.Session) // this also fails if the buyer has just paid
	}
	if err := s.read(ctx, o.ID, ""); err != nil {
		return err
	}

	if now, found := s.orderWith(o.ID); found && now.State == Unpaid {
		return cmp.Or(notClosed, errPaused)
	}
	return nil
}
