package api

import (
	"context"
	"net/http"
	"net/url"

	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/events/webhook"
	"github.com/streamgate/streamgate/origin/rest"
)

// Webhooks sends events to other servers; *webhook.Hooks implements it.
type Webhooks interface {
	walletEraser
	// Create also returns the secret, which cannot be read again.
	Create(c webhook.Change) (w webhook.Webhook, secret string, err error)
	List() []webhook.Webhook
	Get(id string) (webhook.Webhook, error)
	Change(id string, c webhook.Change) (webhook.Webhook, error)
	Delete(id string) error
	// RotateSecret returns the new secret. The old one signs too, for a day, unless expirePrevious is set.
	RotateSecret(id string, expirePrevious bool) (w webhook.Webhook, secret string, err error)
	Adopt(id string, by webhook.Author) (w webhook.Webhook, secret string, err error)
	Deliveries(id string, size int, token string) (page []webhook.Delivery, next string, err error)
	// Resend and Test send an event now and return the receiver's answer.
	Resend(ctx context.Context, id, event string) (webhook.Delivery, error)
	Test(ctx context.Context, id string) (webhook.Delivery, error)
}

// webhookWithSecret is the answer that creates a secret, which cannot be read again.
type webhookWithSecret struct {
	webhook.Webhook
	Secret string `json:"secret"`
}

// mayReadEvents fails unless the caller may read the events that a webhook gets. sessions:read covers all events,
// and videos:read those that are only about videos.
func mayReadEvents(who account.Caller, h webhook.Webhook) error {
	if who.May(account.SessionsRead) {
		return nil
	}
	return needScope(who, h.Scope())
}

// webhookAuthor returns the caller as the author of a change.
func webhookAuthor(r *http.Request) webhook.Author {
	who := account.CallerOf(r.Context())
	return webhook.Author{Actor: who.Actor(), ExpiresAt: who.ExpiresAt, Allow: func(was, next webhook.Webhook) error {
		noteWebhook(r, next)
		if was.URL != "" {
			if err := mayReadEvents(who, was); err != nil {
				return err
			}
		}
		return mayReadEvents(who, next)
	}}
}

// noteWebhook adds a webhook to the audit line. Its address has no user or query, which often hold credentials.
func noteWebhook(r *http.Request, h webhook.Webhook) {
	detail := map[string]string{"webhook": h.ID, "types": joinNames(h.Types)}
	if u, err := url.Parse(h.URL); err == nil {
		detail["url"] = (&url.URL{Scheme: u.Scheme, Host: u.Host, Path: u.Path}).String()
	}
	rest.NoteDetail(r, detail)
}

// readableWebhook returns the id of the request's webhook if the caller may read its events.
func (s *Server) readableWebhook(r *http.Request) (string, error) {
	h, err := s.Webhooks.Get(r.PathValue("webhook"))
	if err != nil {
		return "", err
	}
	noteWebhook(r, h)
	return h.ID, mayReadEvents(account.CallerOf(r.Context()), h)
}

// createWebhook answers POST /v1/webhooks.
func (s *Server) createWebhook(w http.ResponseWriter, r *http.Request) error {
	var in webhook.Change
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	in.By = webhookAuthor(r)
	made, secret, err := s.Webhooks.Create(in)
	if err != nil {
		return err
	}
	w.Header().Set("Location", "/v1/webhooks/"+made.ID)
	return rest.Send(w, http.StatusCreated, webhookWithSecret{made, secret})
}

// rotateWebhookSecret answers POST /v1/webhooks/{webhook}:rotateSecret {expire_previous?}. The body is optional.
func (s *Server) rotateWebhookSecret(w http.ResponseWriter, r *http.Request) error {
	id, err := s.readableWebhook(r)
	if err != nil {
		return err
	}
	var in struct {
		ExpirePrevious bool `json:"expire_previous"`
	}
	raw, err := rest.ReadBody(w, r)
	if err == nil && len(raw) > 0 {
		err = textfile.Decode(raw, &in)
	}
	if err != nil {
		return err
	}
	h, secret, err := s.Webhooks.RotateSecret(id, in.ExpirePrevious)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, webhookWithSecret{h, secret})
}

func (s *Server) webhooks(w http.ResponseWriter, r *http.Request) error {
	return rest.ListOf(w, r, "webhooks", s.Webhooks.List(), func(h webhook.Webhook) string { return h.ID })
}

func (s *Server) webhook(w http.ResponseWriter, r *http.Request) error {
	h, err := s.Webhooks.Get(r.PathValue("webhook"))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, h)
}

func (s *Server) patchWebhook(w http.ResponseWriter, r *http.Request) error {
	var in webhook.Change
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	in.By = webhookAuthor(r)
	h, err := s.Webhooks.Change(r.PathValue("webhook"), in)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, h)
}

func (s *Server) deleteWebhook(w http.ResponseWriter, r *http.Request) error {
	if h, err := s.Webhooks.Get(r.PathValue("webhook")); err == nil {
		noteWebhook(r, h)
	}
	return rest.NoContent(w, s.Webhooks.Delete(r.PathValue("webhook")))
}

// deliveries answers GET /v1/webhooks/{webhook}/deliveries, the newest events first.
func (s *Server) deliveries(w http.ResponseWriter, r *http.Request) error {
	size, token, err := rest.PageQuery(r)
	if err != nil {
		return err
	}
	id, err := s.readableWebhook(r)
	if err != nil {
		return err
	}
	page, next, err := s.Webhooks.Deliveries(id, size, token)
	if err != nil {
		return err
	}
	return rest.SendList(w, "deliveries", page, next)
}

func (s *Server) resendDelivery(w http.ResponseWriter, r *http.Request) error {
	id, err := s.readableWebhook(r)
	if err != nil {
		return err
	}
	d, err := s.Webhooks.Resend(r.Context(), id, r.PathValue("delivery"))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, d)
}

func (s *Server) testWebhook(w http.ResponseWriter, r *http.Request) error {
	id, err := s.readableWebhook(r)
	if err != nil {
		return err
	}
	d, err := s.Webhooks.Test(r.Context(), id)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, d)
}
