package cards

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
)

// Account is what the team may know about the connected Stripe account.
type Account struct {
	Name        string    `json:"name,omitempty"`     // these two are empty if the key may not read the account
	Currency    string    `json:"currency,omitempty"` // of its payouts
	Live        bool      `json:"live"`
	ConnectedAt time.Time `json:"connected_at"`
	// NoWebhook says why Stripe sends no events, so that only the poll finds them.
	NoWebhook string `json:"webhook_problem,omitempty"`
	PortalURL string `json:"portal_url,omitempty"` // empty until the first membership is on sale
	Paused    bool   `json:"paused,omitempty"`     // it was revoked, and no owner has confirmed it since
}

type account struct {
	Account
	SealedKey           []byte    `json:"sealed_key"`
	SealedWebhookSecret []byte    `json:"sealed_webhook_secret"`
	WebhookID           string    `json:"webhook_id,omitempty"`  // release 0.5 does not store it
	PolledUntil         time.Time `json:"polled_until,omitzero"` // by Stripe's clock
	StripeID            string    `json:"stripe_id,omitempty"`
	By                  string    `json:"connected_by,omitempty"`

	api           *stripe.Client
	keyEnd        string
	webhookSecret string
	isChecked     bool // this process has found its key and its webhook in order
}

// What the secrets are sealed for.
const aboutKey, aboutWebhook = "stripe key", "stripe webhook"

func (s *Service) openAccount(row []byte) (*account, error) {
	var a account
	if err := json.Unmarshal(row, &a); err != nil {
		return nil, err
	}
	key, err := s.cfg.Secrets.Open(a.SealedKey, aboutKey)
	if err != nil {
		return nil, err
	}
	secret, err := s.cfg.Secrets.Open(a.SealedWebhookSecret, aboutWebhook)
	a.api, a.webhookSecret = stripe.New(s.cfg.APIURL, string(key), s.cfg.Transport), string(secret)
	a.keyEnd = endOfKey(string(key))
	return &a, err
}

// connected returns a copy of the account.
func (s *Service) connected() (account, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.account == nil {
		return account{}, fault.New("origin/shop/cards", fault.Conflict,
			"no Stripe account is connected: an owner connects one in the studio, or with 'streamgate cards connect'")
	}
	return *s.account, nil
}

// editAccount changes the account, unless another key has been connected since api was read.
func (s *Service) editAccount(api *stripe.Client, edit func(*account)) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.account == nil || s.account.api != api {
		return nil
	}
	next := *s.account
	edit(&next)
	if err := s.put(accountRow, next); err != nil {
		return err
	}
	s.account = &next
	return nil
}

// checkMode fails for a test key on a real chain, where Stripe's published test cards would buy real passes.
func (s *Service) checkMode(live bool, chain model.ChainID) error {
	if !live && !s.cfg.IsTestChain(chain) {
		return fault.New("origin/shop/cards", fault.Conflict, "a test key sells only on test chains, and chain %d is none: connect a live key", chain)
	}
	return nil
}

// Connect checks a key, registers the webhook, and makes it the account that gets the money. Unless force is set, it
// refuses to leave an account that members are still paying.
func (s *Service) Connect(ctx context.Context, key, by string, force bool) error {
	const op = "origin/shop/cards.Connect"
	key = strings.TrimSpace(key)
	live, err := stripe.CheckKey(key)
	switch {
	case err != nil:
		return err
	case s.cfg.PublicURL == "":
		return fault.New(op, fault.Conflict, "buyers cannot return from Stripe until the operator sets origin.public_url")
	}
	next := account{Account: Account{Live: live, ConnectedAt: time.Now().UTC().Truncate(time.Second)}, api: stripe.New(s.cfg.APIURL, key, s.cfg.Transport)}
	next.By, next.keyEnd = by, endOfKey(key)
	if err := next.api.CheckPermissions(ctx); err != nil {
		return fault.Wrap(op, err)
	}

	s.changing.Lock()
	defer s.changing.Unlock()
	if was, err := s.connected(); err == nil {
		next.WebhookID = was.WebhookID
		if err := s.handOver(ctx, was, &next, force); err != nil {
			return fault.Wrap(op, err)
		}
	}
	if about, err := next.api.Account(ctx); err == nil { // it is only shown
		next.Name, next.Currency = about.Name, about.Currency
		next.StripeID = about.ID
	}

	s.replaceWebhook(ctx, &next)
	next.isChecked = true
	hasMembers := len(s.selectOrders(func(o order) bool { return o.Every != "" })) > 0
	if hasMembers && next.PortalURL == "" {
		if next.PortalURL, err = next.api.AddPortal(ctx, s.currentOptions().Invoices); err != nil { // the next checkout of a membership tries again
			s.cfg.Log.Warn("portal for members not set up", zap.Error(err))
		}
	}
	next.SealedKey = s.cfg.Secrets.Seal([]byte(key), aboutKey)
	if err := s.switchTo(next); err != nil {
		return err
	}

	s.rehearseAll(ctx, next)
	return nil
}

// switchTo stores an account, and has all work that waits tried with its key.
func (s *Service) switchTo(next account) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if isFirst := s.options == nil && s.account == nil && len(s.sales) == 0; isFirst {
		if err := s.storeOptions(firstOptions()); err != nil {
			return err
		}
	}
	if err := s.put(accountRow, next); err != nil {
		return err
	}

	s.account = &next
	s.polledAt = time.Time{}
	delete(s.problems, keyWork)
	delete(s.problems, pollWork)

	s.endPauses()
	s.pollNow.Wake()
	return nil
}

// handOver prepares the change from one key to another. Not every key may read its account's id, so it is the same
// account if the new key can read the newest order that is still under way.
func (s *Service) handOver(ctx context.Context, was account, next *account, force bool) error {
	underWay := s.selectOrders(func(o order) bool { return o.State == Unpaid || o.Subscription.Runs() })
	if len(underWay) > 0 {
		_, err := next.api.Session(ctx, underWay[0].Session)
		if err == nil {
			next.PortalURL = was.PortalURL
		}
		if fault.KindOf(err) != fault.NotFound {
			return err
		}
	}
	return s.leave(ctx, was, force)
}

// leave closes the open checkouts of an account, and stops following its memberships.
func (s *Service) leave(ctx context.Context, was account, force bool) error {
	const op = "origin/shop/cards"
	for _, o := range s.selectOrders(func(o order) bool { return o.State == Unpaid }) {
		err := s.closeCheckout(ctx, o)
		if err != nil && !force {
			return fault.At(op, fault.Conflict, "/force", "a checkout is open, and could not be closed (%s): try again, or force it", fault.Public(err))
		}
		if err := s.abandon(o.Session); err != nil {
			return err
		}
	}
	members := s.selectOrders(func(o order) bool { return o.Subscription.Runs() })
	paying := slices.DeleteFunc(slices.Clone(members), func(o order) bool { return o.Test })
	if len(paying) > 0 && !force {
		return fault.At(op, fault.Conflict, "/force",
			"Stripe would go on charging your members (%d), and their passes would not be renewed: cancel their subscriptions there first, or force it",
			len(paying))
	}
	for _, o := range members {
		if err := s.withOrder(ctx, o, s.leaveBehind); err != nil {
			return err
		}
	}
	s.removeWebhooks(ctx, was)
	return nil
}

// Disconnect ends all sales, and forgets the key. Buyers keep their passes, whatever becomes of their payments. force is
// as for Connect.
func (s *Service) Disconnect(ctx context.Context, force bool) error {
	const op = "origin/shop/cards.Disconnect"
	s.changing.Lock()
	defer s.changing.Unlock()
	was, err := s.connected()
	if err != nil {
		return nil // a retry
	}
	if err := s.leave(ctx, was, force); err != nil {
		return fault.Wrap(op, err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, sale := range slices.Collect(maps.Values(s.sales)) {
		if err := s.end(sale); err != nil {
			return err
		}
	}
	if err := s.cfg.Store.Delete([]byte(accountRow)); err != nil {
		return fault.Wrap(op, err)
	}
	s.account = nil
	return nil
}
