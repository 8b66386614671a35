package cards

import (
	"cmp"
	"context"
	"net/url"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	// checkoutTime is how long a pass is held for a buyer. Stripe wants at least 30 minutes from when the request arrives.
	checkoutTime = 31 * time.Minute
	// catchUpWait is how long a buyer whose earlier checkout is unknown waits for an origin that has just started.
	catchUpWait = 10 * time.Second
	// buyAgainWithin is how soon a pass must end for its holder to buy another, which begins at once.
	buyAgainWithin = 7 * 24 * time.Hour
)

// Shop is what the page of a sale shows.
type Shop struct {
	Collection passes.Collection
	Sales      []Sale // the open ones, even if the one that was asked for has ended
	Test       bool   // no real money is paid
	SoldOut    bool
	Paused     bool // nothing can be bought now, for a reason that the studio shows
	PortalURL  string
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
	out := Shop{Collection: c, Sales: s.OpenSales(sale.Contract), Test: notConnected == nil && !a.Live, PortalURL: a.PortalURL}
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
	return c, cmp.Or(notConnected, err, s.checkMode(a.Live, c.Chain))
}

// NewCheckout is a buyer's request.
type NewCheckout struct {
	Sale    string
	To      passes.Recipient
	Video   model.VideoID // that the buyer came from; may be empty
	Earlier string        // the secret of this browser's last checkout, if it does not know how that ended
	Client  string        // the network address, for its limits
}

// Checkout is where a buyer pays.
type Checkout struct {
	URL    string `json:"url,omitempty"` // empty if the earlier checkout is paid, whose Secret this then has
	Secret string `json:"secret"`
}

// Checkout holds a pass, and makes Stripe's page on which it is paid. The fields of its errors of the kind Conflict say
// why it is not for sale: /sale, /supply, /resale, /pass (the buyer has it) or /membership (the buyer is a member).
func (s *Service) Checkout(ctx context.Context, n NewCheckout) (Checkout, error) {
	const op = "origin/shop/cards.Checkout"
	sale, err := s.saleWith(n.Sale)
	if err != nil {
		return Checkout{}, err
	}
	a, err := s.connected()
	if err != nil || !sale.IsOpen() {
		return Checkout{}, fault.At(op, fault.Conflict, "/sale", "the sale has ended")
	}
	if isPaid, err := s.closeEarlier(ctx, a.api, n.Earlier, sale); err != nil || isPaid {
		return Checkout{Secret: n.Earlier}, s.forBuyer(ctx, err)
	}
	c, err := s.cfg.Passes.Collections.Get(sale.Contract)
	if err = cmp.Or(err, s.checkMode(a.Live, c.Chain)); err != nil {
		return Checkout{}, s.forBuyer(ctx, err)
	}
	t := signedOrder{Order: newID("card-"), Sale: sale.ID, Contract: sale.Contract, Price: sale.Price, Every: sale.Every,
		Lasts: sale.Lasts, NoResale: sale.NoResale, To: n.To}
	if err := s.admit(n.Client, t, min(c.Left, s.cfg.Passes.Checkouts.Affordable(c.Chain))); err != nil {
		return Checkout{}, err
	}
	defer s.dropUnlessOpen(t.Order)
	if t.PassOrder, err = s.passOrderFor(ctx, t, a.api.Now()); err != nil {
		return Checkout{}, fault.Wrap(op, err)
	}
	comesBack := t.PassOrder != t.Order
	switch err := s.cfg.Passes.Checkouts.Hold(t.Contract, t.Order, comesBack); {
	case isSoldOut(err):
		return Checkout{}, fault.At(op, fault.Conflict, "/supply", "the passes are sold out")
	case err != nil:
		return Checkout{}, errPaused
	}
	page, err := s.open(ctx, a, sale, t, s.sessionFor(sale, c.Name, t, n.Video))
	if err != nil {
		s.cfg.Passes.Checkouts.Release(t.Contract, t.Order)
		return Checkout{}, s.forBuyer(ctx, err)
	}
	return Checkout{URL: page, Secret: s.secretOf(t.Order)}, nil
}

// open makes a session, and stores its order. If the origin dies in between, nobody has learnt the page.
func (s *Service) open(ctx context.Context, a account, sale Sale, t signedOrder, n stripe.NewSession) (page string, err error) {
	if err := s.setUpPortal(ctx, a, sale); err != nil { // the sale may be older than the account
		return "", err
	}
	session, err := a.api.CreateSession(ctx, n)
	if err != nil {
		return "", err
	}
	return session.URL, s.store(t.order(session.ID, a.Live))
}

var errPaused = fault.New("origin/shop/cards.Checkout", fault.Unavailable, "this pass cannot be bought right now, and nothing was charged: try again later")

// forBuyer keeps the reason for the team, because it may describe their account.
func (s *Service) forBuyer(ctx context.Context, err error) error {
	if err == nil {
		return nil
	}
	s.noteResult(ctx, "checkout", err)
	return errPaused
}

func (s *Service) sessionFor(sale Sale, name string, t signedOrder, video model.VideoID) stripe.NewSession {
	n := s.newSession(sale, name)
	n.Reference, n.Metadata, n.Labels = t.Order, s.metadataOf(t), map[string]string{orderLabel: t.Order}
	if video != "" {
		n.CancelURL += "&video=" + url.QueryEscape(string(video))
	}
	n.SuccessURL = n.CancelURL + "&paid=" + t.Order
	return n
}

// closeEarlier closes a browser's earlier checkout, so that its buyer cannot pay twice, and reports whether they have paid.
func (s *Service) closeEarlier(ctx context.Context, api *stripe.Client, secret string, sale Sale) (isPaid bool, err error) {
	id, valid := s.orderOfSecret(secret)
	if _, known := s.orderWith(id); valid && !known {
		// A restored or promoted database may lack a paid order, which the first poll brings back.
		select {
		case <-s.caughtUp:
		case <-ctx.Done():
			return false, ctx.Err()
		case <-time.After(catchUpWait):
			return false, fault.New("origin/shop/cards.Checkout", fault.Unavailable, "the payments since the last poll are still being read")
		}
	}

	o, found := s.orderWith(id)
	if !valid || !found || o.Contract != sale.Contract {
		return false, nil
	}
	// Anybody can repeat or cancel this request, and Stripe limits the account's calls.
	_, err, _ = s.closing.Do(id, func() (any, error) {
		if o, found := s.orderWith(id); found && o.State == Unpaid {
			return nil, s.closeCheckout(context.WithoutCancel(ctx), api, o)
		}
		return nil, nil
	})
	if err != nil {
		return false, err
	}
	o, found = s.orderWith(id)
	return found && !o.isReversed(), nil
}

// closeCheckout leaves an order paid or abandoned.
func (s *Service) closeCheckout(ctx context.Context, api *stripe.Client, o order) error {
	notClosed := api.ExpireSession(ctx, o.Session) // this also fails if the buyer has just paid
	if err := s.settle(ctx, o.Session, ""); err != nil && fault.KindOf(err) != fault.NotFound {
		return err
	}
	if now, found := s.orderWith(o.ID); found && now.State == Unpaid {
		return cmp.Or(notClosed, errPaused)
	}
	return nil
}

// passOrderFor returns the id of the order that gets the pass: the new order's own, or that of a member who comes back. It fails
// if the buyer would pay for what they have.
func (s *Service) passOrderFor(ctx context.Context, t signedOrder, now time.Time) (string, error) {
	const op = "origin/shop/cards"
	hasIt := fault.At(op, fault.Conflict, "/pass", "this passkey or wallet has the pass already")
	switch {
	case t.To.Wallet.IsZero() || t.To.Wallet == t.Contract:
		return "", fault.At(op, fault.Invalid, "/wallet", "this address is not a wallet")
	case t.NoResale && t.To.Passkey == (passes.Credential{}):
		return "", fault.At(op, fault.Conflict, "/resale", "this pass is sold only to passkeys")
	}
	id := t.Order
	for _, held := range s.cfg.Passes.Orders.In(t.Contract, t.To.Wallet) {
		last, isMember := s.lastMembership(s.passOrderOf(held))
		if !isMember {
			if s.outlasts(ctx, held, t, now) {
				return "", hasIt
			}
			continue
		}
		lost, err := s.cfg.Passes.Holders.Lost(ctx, t.Contract, last.PassOrder)
		switch {
		case err != nil:
			return "", errPaused
		case len(lost) > 0:
		case last.Subscription.charges():
			return "", fault.At(op, fault.Conflict, "/membership", "this passkey or wallet is a member already")
		case t.Every != "" && last.Subscription.PaidUntil.After(now):
			return "", hasIt
		case t.Every != "" && held.NoResale == t.NoResale:
			id = last.PassOrder
		}
	}
	return id, nil
}

// outlasts reports whether a pass makes a purchase pointless.
func (s *Service) outlasts(ctx context.Context, held passes.Order, t signedOrder, now time.Time) bool {
	isUpgrade := held.Lasts != 0 && (held.Source == passes.FromSale || (t.Every == "" && (t.Lasts == 0 || t.Lasts > held.Lasts)))
	if isUpgrade || held.Phase == passes.PhaseNotMinted {
		return false
	}
	standing := s.cfg.Passes.Claims.Standing(ctx, held.Secret)
	isOnItsWay := held.IsArriving()
	return !standing.Gone && (held.Lasts == 0 || isOnItsWay || standing.EndsAt.Sub(now) > buyAgainWithin)
}
