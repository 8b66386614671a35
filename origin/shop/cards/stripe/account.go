package stripe

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"regexp"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
)

var secretKey = regexp.MustCompile(`^[sr]k_(live|test)_\w{1,250}$`)

// CheckKey reports whether a key moves real money. It fails for anything but a secret or a restricted key.
func CheckKey(key string) (live bool, err error) {
	parts := secretKey.FindStringSubmatch(key)
	switch {
	case strings.HasPrefix(key, "pk_"):
		return false, fault.At(op, fault.Invalid, "/key", "this is the publishable key: want a restricted key, which starts with rk_")
	case parts == nil:
		return false, fault.At(op, fault.Invalid, "/key", "want a key from Stripe's dashboard, which starts with rk_ or sk_")
	}
	return parts[1] == "live", nil
}

// CheckReads fails unless the key may read all that following a payment needs.
func (c *Client) CheckReads(ctx context.Context) error {
	for _, kind := range []string{"checkout/sessions", "events", "payment_intents", "charges", "disputes", "subscriptions", "invoices"} {
		if err := c.call(ctx, http.MethodGet, "/v1/"+kind, url.Values{"limit": {"1"}}, nil); err != nil {
			return err
		}
	}
	return nil
}

// Account returns the name and the currency of the key's account.
func (c *Client) Account(ctx context.Context) (name, currency string, err error) {
	var out struct {
		Object
		Currency string `json:"default_currency"`
		Profile  struct {
			Name string `json:"name"`
		} `json:"business_profile"`
	}
	err = c.call(ctx, http.MethodGet, "/v1/account", nil, &out)
	return cmp.Or(out.Profile.Name, out.ID), strings.ToUpper(out.Currency), err
}

// endpoint is where Stripe sends events.
type endpoint struct {
	Object
	URL    string `json:"url"`
	Secret string `json:"secret"`
}

const endpoints = "/v1/webhook_endpoints"

// AddWebhook has the events that matter sent to a URL, and returns the secret of their signatures.
func (c *Client) AddWebhook(ctx context.Context, to string) (secret string, err error) {
	var made endpoint
	form := url.Values{"url": {to}, "api_version": {Version}, "description": {"StreamGate"}, "enabled_events[]": eventTypes()}
	err = c.call(ctx, http.MethodPost, endpoints, form, &made)
	return made.Secret, err
}

// RemoveWebhooks removes the account's endpoints with a URL, and no others.
func (c *Client) RemoveWebhooks(ctx context.Context, to string) error {
	var ours []string
	err := each(ctx, c, endpoints, url.Values{}, func(e endpoint) {
		if e.URL == to {
			ours = append(ours, e.ID)
		}
	})
	for _, id := range ours {
		err = cmp.Or(err, c.call(ctx, http.MethodDelete, endpoints+"/"+url.PathEscape(id), nil, nil))
	}
	return err
}

// AddPortal sets up a portal in which members cancel and change their cards, and returns the URL of its login page.
// Stripe signs them in by email.
func (c *Client) AddPortal(ctx context.Context) (string, error) {
	var made struct {
		Login struct {
			URL string `json:"url"`
		} `json:"login_page"`
	}
	err := c.call(ctx, http.MethodPost, "/v1/billing_portal/configurations", url.Values{
		"name":                               {"StreamGate"},
		"login_page[enabled]":                {"true"},
		"features[invoice_history][enabled]": {"true"},
		"features[payment_method_update][enabled]": {"true"},
		"features[subscription_cancel][enabled]":   {"true"},
		"features[subscription_cancel][mode]":      {"at_period_end"},
	}, &made)
	return made.Login.URL, err
}
