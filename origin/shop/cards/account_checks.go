package cards

import (
	"context"
	"errors"
	"slices"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
)

// WebhookPath is where Stripe sends its events.
const WebhookPath = "/v1/cards/webhook"

// checkAccount runs after each start, and then with each poll until it succeeds. The seller may have edited the key, the
// operator may have changed the origin's address, and a release may need more events.
func (s *Service) checkAccount(ctx context.Context) error {
	s.changing.Lock()
	defer s.changing.Unlock()
	a, notConnected := s.connected()
	if notConnected != nil || a.isChecked {
		return nil
	}

	lacking := a.api.CheckPermissions(ctx)
	notMended := s.mendWebhook(ctx, &a)
	if notMended != nil {
		a.NoWebhook = fault.Public(notMended)
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}

	return errors.Join(lacking, s.editAccount(a.api, func(current *account) {
		a.isChecked = lacking == nil && fault.KindOf(notMended) != fault.Unavailable
		a.PortalURL = current.PortalURL // a checkout may have set it meanwhile
		*current = a
	}))
}

// mendWebhook makes Stripe send the right events to the origin's present address.
func (s *Service) mendWebhook(ctx context.Context, a *account) error {
	address := s.cfg.PublicURL + WebhookPath
	all, err := a.api.Webhooks(ctx)
	if err != nil {
		return err
	}

	i := slices.IndexFunc(all, func(w stripe.Webhook) bool {
		if a.WebhookID == "" {
			return w.URL == address && a.webhookSecret != ""
		}
		return w.ID == a.WebhookID
	})
	if i < 0 {
		s.replaceWebhook(ctx, a)
		return nil
	}

	a.WebhookID, a.NoWebhook = all[i].ID, ""
	if all[i].Status == "disabled" {
		a.NoWebhook = "it is disabled at Stripe: connect the account again"
	}
	return a.api.UpdateWebhook(ctx, all[i], address)
}

// replaceWebhook registers a new webhook, or notes why there is none.
func (s *Service) replaceWebhook(ctx context.Context, a *account) {
	s.removeWebhooks(ctx, *a)
	made, err := a.api.AddWebhook(ctx, s.cfg.PublicURL+WebhookPath)

	a.WebhookID, a.webhookSecret = made.ID, made.Secret
	a.SealedWebhookSecret = s.cfg.Secrets.Seal([]byte(made.Secret), aboutWebhook)
	a.NoWebhook = ""
	if err != nil {
		a.NoWebhook = fault.Public(err)
	}
}

// removeWebhooks also removes those that a restored database has forgotten. It only logs its error: the key may be revoked
// already, and Stripe disables an endpoint that keeps failing.
func (s *Service) removeWebhooks(ctx context.Context, a account) {
	all, err := a.api.Webhooks(ctx)
	for _, w := range all {
		if w.ID == a.WebhookID || w.URL == s.cfg.PublicURL+WebhookPath {
			err = errors.Join(err, a.api.RemoveWebhook(ctx, w.ID))
		}
	}

	if err != nil {
		s.cfg.Log.Warn("webhook at Stripe not removed", zap.Error(err))
	}
}
