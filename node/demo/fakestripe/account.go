package fakestripe

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
)

// Stripe's limits for a request.
const (
	maxExpansionDepth = 4
	maxEventTypes     = 20
)

// Settings are those of the account and its key. The zero value refuses nothing.
type Settings struct {
	ManagedPayments bool // it is on unless a session turns it off
	AutomaticTax    bool // likewise, and the account lacks the address that it needs
	RefusesSessions bool
	NoTermsURL      bool // its public details lack the address that a session needs to ask for consent

	KeyExpired bool
	// NoRead and NoWrite name resources by what follows /v1/ in their paths, such as refunds or checkout.
	// A key that cannot read a resource cannot write it either.
	NoRead, NoWrite []string

	AfterRetries string        // a subscription's status after the last retry: canceled (the default), unpaid or past_due
	DraftsHeld   time.Duration // how long renewals stay drafts because another shop's webhook fails; at most 72 hours
}

// Configure replaces all settings.
func (s *Server) Configure(to Settings) error {
	return s.change(func() error {
		s.Settings = to
		return nil
	})
}

// admit makes the checks that Stripe makes before it looks for an object.
func (s *Server) admit(r *http.Request) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	resource := strings.Split(r.URL.Path, "/")[2]
	switch {
	case s.Settings.KeyExpired:
		return &apiError{http.StatusUnauthorized, "api_key_expired", "This API key has expired."}
	case slices.Contains(s.Settings.NoRead, resource):
		return forbidden("read", resource)
	case r.Method != http.MethodGet && slices.Contains(s.Settings.NoWrite, resource):
		return forbidden("write", resource)
	case len(r.Form["types[]"]) > maxEventTypes:
		return invalid("", "Too many types of events.")
	}

	for _, expansion := range r.Form["expand[]"] {
		fields := strings.Split(expansion, ".")
		if len(fields) > maxExpansionDepth {
			return invalid("property_expansion_max_depth", "This expansion has too many levels: "+expansion)
		}
		for _, field := range fields {
			if expanded := strings.TrimPrefix(field, "latest_") + "s"; slices.Contains(s.Settings.NoRead, expanded) {
				return forbidden("read", expanded)
			}
		}
	}
	return nil
}

func forbidden(verb, resource string) error {
	return &apiError{http.StatusForbidden, "", "This key lacks the permission to " + verb + " " + resource + "."}
}

// checkSession fails if the account does not allow a new session.
func (a Settings) checkSession(form url.Values) error {
	isManaged := a.ManagedPayments && form.Get("managed_payments[enabled]") != "false"
	switch {
	case a.RefusesSessions:
		return invalid("", "This account cannot take payments at the moment.")
	case isManaged && form.Has("payment_method_types[0]"):
		return invalid("", "Managed Payments is on for this account, and does not allow payment_method_types.")
	case isManaged && !form.Has("line_items[0][price_data][product_data][tax_code]"):
		return invalid("", "Managed Payments is on for this account, and needs a tax code for each product.")
	case a.AutomaticTax && form.Get("automatic_tax[enabled]") != "false":
		return invalid("", "Automatic tax needs the address of your head office.")
	case a.NoTermsURL && form.Get("consent_collection[terms_of_service]") == "required":
		return invalid("", "Consent to your terms of service needs their URL in the public details of your dashboard.")
	}
	return nil
}

// maxAmount is the limit that Stripe documents for all payment methods, in the currency's smallest unit. Some cards allow more.
func maxAmount(currency string) int64 {
	return cmp.Or(map[string]int64{"idr": 1e12, "cop": 1e10, "inr": 1e9}[currency], 1e8) - 1
}
