package stripe

import (
	"cmp"
	"context"
	"errors"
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

// permission is named as in Stripe's dashboard, and has a request that needs it and changes nothing.
type permission struct {
	name, method, path string
	form               url.Values
}

// permissions asks for writes with an id that does not exist. Stripe checks the key before it looks for that.
func permissions() []permission {
	const none = "permission_check_by_streamgate"
	one := url.Values{"limit": {"1"}}
	return []permission{
		{"read Checkout Sessions", http.MethodGet, sessions, one},
		{"read Events", http.MethodGet, "/v1/events", one},
		{"read PaymentIntents", http.MethodGet, "/v1/payment_intents", one},
		{"read Charges and Refunds", http.MethodGet, "/v1/charges", one},
		{"read Disputes", http.MethodGet, "/v1/disputes", one},
		{"read Subscriptions", http.MethodGet, "/v1/subscriptions", one},
		{"read Invoices", http.MethodGet, "/v1/invoices", one},
		{"write Checkout Sessions", http.MethodPost, sessions + "/cs_" + none + "/expire", nil},
		{"write Charges and Refunds", http.MethodPost, "/v1/refunds", url.Values{"payment_intent": {"pi_" + none}}},
		{"write Subscriptions", http.MethodPost, subscriptions + "sub_" + none, nil},
		{"write Customer portal", http.MethodPost, "/v1/billing_portal/configurations/bpc_" + none, nil},
	}
}

// CheckPermissions names all that selling needs and the key may not do. It leaves out webhooks, which only save time.
func (c *Client) CheckPermissions(ctx context.Context) error {
	var missing []string
	for _, p := range permissions() {
		err := c.call(ctx, p.method, p.path, p.form, nil)
		r, isRefused := errors.AsType[*refusal](err)
		switch {
		case err == nil:
		case !isRefused:
			return err
		case r.status == http.StatusForbidden:
			missing = append(missing, p.name)
		case p.method == http.MethodGet, r.status != http.StatusNotFound && r.status != http.StatusBadRequest:
			return err
		}
	}

	if len(missing) > 0 {
		return fault.At(op, fault.Conflict, "/key", "the key lacks permissions: in Stripe's dashboard, allow it to %s", strings.Join(missing, ", "))
	}
	return nil
}

// Account describes the account of a key.
type Account struct {
	ID, Name string
	Currency string // of its payouts
}

// Account needs a permission that the key may lack.
func (c *Client) Account(ctx context.Context) (Account, error) {
	var out struct {
		Object
		Currency string `json:"default_currency"`
		Profile  struct {
			Name string `json:"name"`
		} `json:"business_profile"`
	}
	err := c.call(ctx, http.MethodGet, "/v1/account", nil, &out)
	return Account{ID: out.ID, Name: cmp.Or(out.Profile.Name, out.ID), Currency: strings.ToUpper(out.Currency)}, err
}

// AddPortal sets up a portal in which members cancel and change their cards, and returns the URL of its login page.
// Stripe signs them in by email. With forInvoices, they can also change what their invoices say about them.
func (c *Client) AddPortal(ctx context.Context, forInvoices bool) (string, error) {
	form := url.Values{
		"name":                               {"StreamGate"},
		"login_page[enabled]":                {"true"},
		"features[invoice_history][enabled]": {"true"},
		"features[payment_method_update][enabled]": {"true"},
		"features[subscription_cancel][enabled]":   {"true"},
		"features[subscription_cancel][mode]":      {"at_period_end"},
	}
	if forInvoices {
		form.Set("features[customer_update][enabled]", "true")
		form["features[customer_update][allowed_updates][]"] = []string{"name", "address", "tax_id"}
	}

	var made struct {
		Login struct {
			URL string `json:"url"`
		} `json:"login_page"`
	}
	err := c.call(ctx, http.MethodPost, "/v1/billing_portal/configurations", form, &made)
	return made.Login.URL, err
}
