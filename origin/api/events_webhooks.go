package api

import (
	"context"
	"net/http"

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
	Deliveries(id string, size int, token string) (page []webhook.Delivery, next string, err error)
	// Resend and Test send an event now and return the receiver's answer.
	Resend(ctx context.Context, id, event string) (webhook.Delivery, error)
	Test(ctx context.Context, id string) (webhook.Delivery, error)
}

// createWebhook answers POST /v1/webhooks. Only this answer has the secret.
func (s *Server) createWebhook(w http.ResponseWriter, r *http.Request) error {
	var in webhook.Change
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	made, secret, err := s.Webhooks.Create(in)
	if err != nil {
		return err
	}
	w.Header().Set("Location", "/v1/webhooks/"+made.ID)
	return rest.Send(w, http.StatusCreated, struct {
		webhook.Webhook
		Secret string `json:"secret"`
	}{made, secret})
}

func (s *Server) webhooks(w http.ResponseWriter, r *http.Request) error {
	return listOf(w, r, "webhooks", s.Webhooks.List(), func(h webhook.Webhook) string { return h.ID })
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
	h, err := s.Webhooks.Change(r.PathValue("webhook"), in)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, h)
}

func (s *Server) deleteWebhook(w http.ResponseWriter, r *http.Request) error {
	return noContent(w, s.Webhooks.Delete(r.PathValue("webhook")))
}

// deliveries answers GET /v1/webhooks/{webhook}/deliveries, the newest events first.
func (s *Server) deliveries(w http.ResponseWriter, r *http.Request) error {
	size, token, err := pageQuery(r)
	if err != nil {
		return err
	}
	page, next, err := s.Webhooks.Deliveries(r.PathValue("webhook"), size, token)
	if err != nil {
		return err
	}
	return sendList(w, "deliveries", page, next)
}

func (s *Server) resendDelivery(w http.ResponseWriter, r *http.Request) error {
	d, err := s.Webhooks.Resend(r.Context(), r.PathValue("webhook"), r.PathValue("delivery"))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, d)
}

func (s *Server) testWebhook(w http.ResponseWriter, r *http.Request) error {
	d, err := s.Webhooks.Test(r.Context(), r.PathValue("webhook"))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, d)
}
