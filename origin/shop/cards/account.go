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
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
)

// WebhookPath is where Stripe sends its events.
const WebhookPath = "/v1/cards/webhook"

// Account is what the team may know about the connected Stripe account.
type Account struct {
	Name        string    `json:"name,omitempty"`     // these two are empty if the key may not read the account
	Currency    string    `json:"currency,omitempty"` // of its payouts
	Live        bool      `json:"live"`
	ConnectedAt time.Time `json:"connected_at"`
	// NoWebhook says why Stripe sends no events, so that only the poll finds them.
	NoWebhook string `json:"webhook_problem,omitempty"`
	PortalURL string `json:"portal_url,omitempty"` // empty until the first membership is on sale
}

type account struct {
	Account
	SealedKey           []byte    `json:"sealed_key"`
	SealedWebhookSecret []byte    `json:"sealed_webhook_secret"`
	PolledUntil         time.Time `json:"polled_until,omitzero"` // by Stripe's clock

	api           *stripe.Client
	webhookSecret string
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
func (s *Service) Connect(ctx context.Context, key string, force bool) error {
	const op = "origin/shop/cards.Connect"
	key = strings.TrimSpace(key)
	live, err := stripe.CheckKey(key)
	switch {
	case err != nil:
		return err
	case compat.Held():
		return compat.ErrHeld("selling by card")
	case s.cfg.PublicURL == "":
		return fault.New(op, fault.Conflict, "buyers cannot return from Stripe until the operator sets origin.public_url")
	}
	next := account{Account: Account{Live: live, ConnectedAt: time.Now().UTC().Truncate(time.Second)}, api: stripe.New(s.cfg.APIURL, key, s.cfg.Transport)}
	if err := next.api.CheckReads(ctx); err != nil {
		return fault.Wrap(op, err)
	}
	s.changing.Lock()
	defer s.changing.Unlock()
	if was, err := s.connected(); err == nil {
		if err := s.handOver(ctx, was, &next, force); err != nil {
			return fault.Wrap(op, err)
		}
	}
	if name, currency, err := next.api.Account(ctx); err == nil { // they are only shown
		next.Name, next.Currency = name, currency
	}
	s.removeWebhook(ctx, next.api) // of an earlier connection, which a restored database has forgotten
	if next.webhookSecret, err = next.api.AddWebhook(ctx, s.cfg.PublicURL+WebhookPath); err != nil {
		next.NoWebhook = fault.Public(err)
	}
	hasMembers := len(s.selectOrders(func(o order) bool { return o.Every != "" })) > 0
	if hasMembers && next.PortalURL == "" {
		if next.PortalURL, err = next.api.AddPortal(ctx); err != nil { // the next checkout of a membership tries again
			s.cfg.Log.Warn("portal for members not set up", zap.Error(err))
		}
	}
	next.SealedKey = s.cfg.Secrets.Seal([]byte(key), aboutKey)
	next.SealedWebhookSecret = s.cfg.Secrets.Seal([]byte(next.webhookSecret), aboutWebhook)

	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.put(accountRow, next); err != nil {
		return err
	}
	s.account, s.lastError = &next, ""
	s.connects++
	s.pollNow.Wake()
	s.settler.Wake()
	return nil
}

// handOver prepares the change from one key to another. Not every key may read its account's id, so it is the same
// account if the new key can read the newest order that is still under way.
func (s *Service) handOver(ctx context.Context, was account, next *account, force bool) error {
	underWay := s.selectOrders(func(o order) bool { return o.State == Unpaid || o.Subscription.charges() })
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
		err := s.closeCheckout(ctx, was.api, o)
		if err != nil && !force {
			return fault.At(op, fault.Conflict, "/force", "a checkout is open, and could not be closed (%s): try again, or force it", fault.Public(err))
		}
		if err := s.abandon(o.Session); err != nil {
			return err
		}
	}
	members := s.selectOrders(func(o order) bool { return o.Subscription.charges() })
	paying := slices.DeleteFunc(slices.Clone(members), func(o order) bool { return o.Test })
	if len(paying) > 0 && !force {
		return fault.At(op, fault.Conflict, "/force",
			"Stripe would go on charging your members (%d), and their passes would not be renewed: cancel their subscriptions there first, or force it",
			len(paying))
	}
	for _, o := range members {
		err := s.edit(ctx, o.ID, func(o *order) error {
			o.Subscription.State = model.MembershipEnded
			return nil
		})
		if err != nil {
			return err
		}
	}
	s.removeWebhook(ctx, was.api)
	return nil
}

// removeWebhook only logs its error: the key may be revoked already, and Stripe disables an endpoint that keeps failing.
func (s *Service) removeWebhook(ctx context.Context, api *stripe.Client) {
	if err := api.RemoveWebhooks(ctx, s.cfg.PublicURL+WebhookPath); err != nil {
		s.cfg.Log.Warn("webhook at Stripe not removed", zap.Error(err))
	}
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
	s.account, s.lastError = nil, ""
	return nil
}

// Status is how selling by card is doing.
type Status struct {
	Account     *Account  `json:"account,omitempty"` // nil unless connected
	PolledAt    time.Time `json:"polled_at,omitzero"`
	Problem     string    `json:"problem,omitempty"` // of the last call to Stripe
	Unfulfilled int       `json:"unfulfilled"`       // paid orders without a pass
	// Behind is for how long news from Stripe has been overdue, or has waited to be applied.
	Behind time.Duration `json:"-"`
}

// Status asks neither Stripe nor a provider.
func (s *Service) Status() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := Status{PolledAt: s.polledAt, Problem: s.lastError}
	for id := range s.pending {
		if s.orders[id].State == Unfulfilled {
			out.Unfulfilled++
		}
	}
	if s.account == nil {
		return out
	}
	shown := s.account.Account
	out.Account = &shown
	lastNews := slices.MaxFunc([]time.Time{s.polledAt, s.startedAt, shown.ConnectedAt}, time.Time.Compare)
	out.Behind = max(0, time.Since(lastNews)-s.cfg.PollInterval)
	for _, t := range s.triggers {
		out.Behind = max(out.Behind, time.Since(t.since))
	}
	return out
}

// noteResult keeps the error of some work for the studio, and logs it unless it is the same as before.
func (s *Service) noteResult(ctx context.Context, work string, err error) {
	if ctx.Err() != nil {
		return
	}
	problem := ""
	if err != nil {
		problem = fault.Public(err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil && problem != s.lastError {
		s.cfg.Log.Warn("payments by card delayed", zap.String("step", work), zap.Error(err))
	}
	s.lastError = problem
}
