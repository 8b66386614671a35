package stripe

import (
	"context"
	"net/http"
	"net/url"
	"slices"
)

// Webhook is where Stripe sends events.
type Webhook struct {
	Object
	URL    string   `json:"url"`
	Status string   `json:"status"`
	Events []string `json:"enabled_events"`
	Secret string   `json:"secret"` // of its signatures; Stripe tells it only once
}

const webhooks = "/v1/webhook_endpoints"

// Webhooks lists those of the account, which other programs may use too.
func (c *Client) Webhooks(ctx context.Context) (out []Webhook, err error) {
	err = each(ctx, c, webhooks, url.Values{}, func(w Webhook) { out = append(out, w) })
	return out, err
}

// AddWebhook has the events that matter sent to a URL.
func (c *Client) AddWebhook(ctx context.Context, to string) (made Webhook, err error) {
	form := url.Values{"url": {to}, "api_version": {Version}, "description": {"StreamGate"}, "enabled_events[]": eventTypes()}
	err = c.call(ctx, http.MethodPost, webhooks, form, &made)
	return made, err
}

// UpdateWebhook gives a webhook a URL and the events that matter, unless it has them.
func (c *Client) UpdateWebhook(ctx context.Context, w Webhook, to string) error {
	lacksEvents := slices.ContainsFunc(eventTypes(), func(kind string) bool { return !slices.Contains(w.Events, kind) })
	if w.URL == to && !lacksEvents {
		return nil
	}
	return c.call(ctx, http.MethodPost, webhooks+"/"+url.PathEscape(w.ID), url.Values{"url": {to}, "enabled_events[]": eventTypes()}, nil)
}

// RemoveWebhook stops the events of one.
func (c *Client) RemoveWebhook(ctx context.Context, id string) error {
	return c.call(ctx, http.MethodDelete, webhooks+"/"+url.PathEscape(id), nil, nil)
}
