package fakestripe

import (
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"strings"
)

const (
	// price begins the fields of a session's only item.
	price = "line_items[0][price_data]"
	// TaxPercent is what every buyer pays on top of an exclusive price.
	TaxPercent = 20

	maxTrialDays   = 730
	maxConsentText = 1200
)

// Options are what a session asks for besides its payment.
type Options struct {
	ProductID      string // empty if the session has made its own
	TakesCodes     bool
	TrialDays      int
	TaxBehavior    string
	AsksForConsent bool
	ConsentText    string
	Notice         string
	AsksForTaxID   bool
	MakesInvoice   bool // for a single payment
}

// OptionsOf returns those of a session, which must exist.
func (s *Server) OptionsOf(ref string) Options {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sessionAt(ref).Options
}

// readOptions makes the checks that Stripe's schema cannot express. Needs s.mu.
func (s *Server) readOptions(one *session, form url.Values) error {
	o := &one.Options
	o.ProductID = form.Get(price + "[product]")
	o.TakesCodes = form.Get("allow_promotion_codes") == "true"
	o.TrialDays, _ = strconv.Atoi(form.Get("subscription_data[trial_period_days]")) // 0 without one
	o.TaxBehavior = form.Get(price + "[tax_behavior]")
	o.AsksForConsent = form.Get("consent_collection[terms_of_service]") == "required"
	o.ConsentText = form.Get("custom_text[terms_of_service_acceptance][message]")
	o.Notice = form.Get("custom_text[submit][message]")
	o.AsksForTaxID = form.Get("tax_id_collection[enabled]") == "true"
	o.MakesInvoice = form.Get("invoice_creation[enabled]") == "true"

	switch isOnce := one.Every == ""; {
	case o.ProductID != "" && one.Product != "":
		return invalid("", "Pass only one of product and product_data.")
	case o.ProductID != "" && s.Products[o.ProductID] == "":
		return invalid("resource_missing", "No such product: "+o.ProductID)
	case !isOnce && (o.MakesInvoice || form.Has("customer_creation")):
		return invalid("", "invoice_creation and customer_creation are only for single payments.")
	case o.TrialDays > maxTrialDays, isOnce && o.TrialDays > 0:
		return invalid("", "A trial needs a subscription, and lasts at most 730 days.")
	case o.ConsentText != "" && !o.AsksForConsent, len([]rune(o.ConsentText)) > maxConsentText:
		return invalid("", "The text for the terms needs consent_collection, and has at most 1200 characters.")
	}

	if o.ProductID != "" {
		one.Product = s.Products[o.ProductID]
	}
	return nil
}

// check fails if the payment page would not let a buyer pay.
func (o Options) check(b Buyer) error {
	switch {
	case o.AsksForConsent && b.DoesNotConsent:
		return errors.New("the terms must be accepted")
	case b.CodeFor != "" && (!o.TakesCodes || b.CodeFor != o.ProductID):
		return errors.New("this code is not valid for this product")
	}
	return nil
}

func (o Options) withTax(amount int64) int64 {
	if o.TaxBehavior != "exclusive" {
		return amount
	}
	return amount + amount*TaxPercent/100
}

// addOptions adds their results to the object of a session.
func (s *session) addOptions(out object) {
	out["consent"], out["invoice"] = nil, nil
	out["custom_text"] = object{"terms_of_service_acceptance": nil}
	if s.ConsentText != "" {
		out["custom_text"] = object{"terms_of_service_acceptance": object{"message": s.ConsentText}}
	}
	if s.AsksForConsent && s.Status == "complete" {
		out["consent"] = object{"terms_of_service": "accepted"}
	}
	if s.MakesInvoice && s.Payment != "" {
		out["invoice"] = "in" + s.Payment[2:]
	}
}

// getInvoice knows only those of single payments.
func (s *Server) getInvoice(id string, _ url.Values) (object, error) {
	p := s.paymentWith("pi" + strings.TrimPrefix(id, "in"))
	if p == nil || !s.sessionAt(p.Session).MakesInvoice {
		return nil, missing("invoice")
	}
	return object{"id": id, "object": "invoice", "created": p.Created.Unix(), "status": "paid", "amount_paid": p.Amount,
		"hosted_invoice_url": s.cfg.URL + "/receipt/" + p.ID + "?invoice"}, nil
}

func (s *Server) createProduct(_ string, form url.Values) (object, error) {
	id := form.Get("id")
	switch {
	case s.Products[id] != "":
		return nil, invalid("resource_already_exists", "Product already exists.")
	case len(s.Products) >= maxSessions:
		return nil, &apiError{http.StatusTooManyRequests, "", "The stand-in is full."}
	case s.Products == nil:
		s.Products = map[string]string{}
	}

	s.Products[id] = form.Get("name")
	return object{"id": id, "object": "product", "name": form.Get("name")}, nil
}

// DeleteProduct removes a product, as another account lacks it.
func (s *Server) DeleteProduct(id string) error {
	return s.change(func() error {
		delete(s.Products, id)
		return nil
	})
}
