package fakestripe

import (
	"context"
	_ "embed"
	"fmt"
	"html/template"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
)

//go:embed pages.gohtml
var pagesHTML string

// maxListed limits the rows of a page.
const maxListed = 100

func isLoopback(host string) bool { return host == "localhost" || host == "127.0.0.1" }

// Handler serves the API, the payment page, the portal, and a dashboard on which anybody can refund, dispute and skip time.
func (s *Server) Handler() http.Handler {
	pages := template.Must(template.New("").Parse(pagesHTML))
	mux := http.NewServeMux()
	s.addAPI(mux)

	render := func(w http.ResponseWriter, name string, view object) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'")
		_ = pages.ExecuteTemplate(w, name, view) // fails only if the client is gone
	}
	show := func(name string, wanted func(*http.Request, *session) bool) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			render(w, name, object{"Rows": s.rows(r, wanted), "Switches": s.switches(), "Email": r.FormValue("email"),
				"Now": s.Now().Format(dayFormat), "Key": Key})
		}
	}

	mux.Handle("GET /pay/{id}", show("pay", func(r *http.Request, one *session) bool { return one.ID == r.PathValue("id") }))
	mux.Handle("GET /portal", show("portal", func(r *http.Request, one *session) bool {
		return one.Subscription != "" && strings.EqualFold(one.Buyer.Email, r.FormValue("email"))
	}))
	mux.Handle("GET /{$}", show("dashboard", func(_ *http.Request, one *session) bool { return one.Status == "complete" }))
	mux.HandleFunc("GET /invoice/{id}", func(w http.ResponseWriter, r *http.Request) { render(w, "invoice", s.invoiceView(r.PathValue("id"))) })
	mux.HandleFunc("GET /receipt/{id}", func(w http.ResponseWriter, r *http.Request) { render(w, "receipt", s.receiptView(r.PathValue("id"))) })
	mux.HandleFunc("POST /press", func(w http.ResponseWriter, r *http.Request) {
		next, err := s.press(r)
		if err != nil {
			http.Error(w, err.Error(), http.StatusConflict)
			return
		}
		http.Redirect(w, r, next, http.StatusSeeOther)
	})

	sameSite := http.NewCrossOriginProtection().Handler(mux)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !isLoopback((&url.URL{Host: r.Host}).Hostname()) { // a page of another site, through DNS rebinding
			http.Error(w, "open this page as localhost", http.StatusMisdirectedRequest)
			return
		}
		sameSite.ServeHTTP(w, r)
	})
}

// press does what a button says, and returns the next page.
func (s *Server) press(r *http.Request) (next string, err error) {
	id, email := r.FormValue("session"), r.FormValue("email")
	portal := "/portal?email=" + url.QueryEscape(email)

	switch button := r.FormValue("button"); button {
	case "pay":
		err = s.Pay(id, Buyer{Name: r.FormValue("name"), Email: email, TaxID: r.FormValue("tax_id"),
			DoesNotConsent: r.FormValue("consent") == ""})
		_ = s.changeSession(id, func(one *session) error { next = one.SuccessURL; return nil }) // Pay has reported its error
		return next, err
	case "cancel", "continue":
		return portal, s.SetEnding(id, button == "cancel")
	case "new-card":
		return portal, s.SetDeclines(id, false)
	case "pay-invoice":
		return "/invoice/" + url.PathEscape(r.FormValue("invoice")), s.payInvoiceWith(r.FormValue("invoice"))
	case "day", "next-payment":
		return "/", s.skip(r.Context(), button)
	default:
		return "/", s.pressOnDashboard(id, button)
	}
}

// skip moves the clock by a day, or beyond the next payment.
func (s *Server) skip(ctx context.Context, button string) error {
	by := 24 * time.Hour
	if button == "next-payment" {
		by = s.untilNextPayment()
	}
	if s.cfg.Skipping != nil {
		if err := s.cfg.Skipping(ctx, s.Now().Add(by)); err != nil {
			return err
		}
	}
	return s.Advance(by)
}

func (s *Server) untilNextPayment() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	var waits []time.Duration
	for _, sub := range s.Subscriptions {
		if sub.isBilled() {
			waits = append(waits, sub.PeriodEnd.Sub(s.now())+2*chargeAfter)
		}
	}
	if len(waits) == 0 {
		return 0
	}
	return slices.Min(waits)
}

const dayFormat = "2 January 2006"

// row is a session on a page.
type row struct {
	session
	Price, State   string
	IsLive, Ending bool // its subscription runs; it is cancelled for later
	Buttons        []button
}

func (s *Server) rows(r *http.Request, wanted func(*http.Request, *session) bool) (out []row) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.catchUp()
	for _, one := range slices.Backward(s.Sessions) {
		if wanted(r, one) && len(out) < maxListed {
			out = append(out, s.rowOf(one))
		}
	}
	return out
}

func formatPrice(amount int64, currency string) string {
	if currency == "jpy" || currency == "krw" {
		return fmt.Sprint(amount, " ", strings.ToUpper(currency))
	}
	return fmt.Sprintf("%d.%02d %s", amount/100, amount%100, strings.ToUpper(currency))
}

func (s *Server) rowOf(one *session) row {
	out := row{session: *one, State: "paid", Price: formatPrice(one.Amount, one.Currency), Buttons: s.buttonsOf(one)}
	if sub := s.subscriptionWith(one.Subscription); sub != nil {
		out.Price = formatPrice(sub.Amount, one.Currency) + " a " + sub.Every
		out.IsLive, out.Ending = sub.Status != "canceled", !sub.EndsAt().IsZero()
		out.State = sub.describe()
	}

	switch last := s.lastPayment(one); {
	case last == nil:
	case last.IsChargedBack():
		out.State = "disputed"
	case last.Refunded == last.Amount:
		out.State = "refunded"
	case last.Refunded > 0:
		out.State += ", " + formatPrice(last.Refunded, one.Currency) + " refunded"
	}
	return out
}

func (sub *Subscription) describe() string {
	switch {
	case sub.Status == "canceled":
		return "ended"
	case sub.latest().Intent == "requires_action":
		return "the last payment needs a confirmation"
	case sub.Status == "past_due":
		return "the last payment failed"
	case !sub.EndsAt().IsZero():
		return "ends on " + sub.EndsAt().Format(dayFormat)
	case sub.Status == "trialing":
		return "free until " + sub.PeriodEnd.Format(dayFormat)
	case sub.Status != "active":
		return sub.Status
	case sub.Pause != "":
		return "payments are paused"
	}
	return "renews on " + sub.PeriodEnd.Format(dayFormat)
}

// invoiceView returns nil for an invoice that has no page.
func (s *Server) invoiceView(id string) object {
	s.mu.Lock()
	defer s.mu.Unlock()

	in := s.invoiceWith(id)
	if in == nil || in.Status == "draft" {
		return nil
	}
	return object{"ID": id, "Product": in.of.session.Product, "Price": formatPrice(in.Due, in.of.session.Currency),
		"Status": in.Status, "IsPayable": in.isPayable(), "NeedsConfirmation": in.Intent == "requires_action"}
}

// receiptView returns nil for an unknown payment.
func (s *Server) receiptView(id string) object {
	s.mu.Lock()
	defer s.mu.Unlock()

	p := s.paymentWith(id)
	if p == nil {
		return nil
	}
	of := s.sessionAt(p.Session)
	return object{"Product": of.Product, "Price": formatPrice(p.Amount, of.Currency), "Email": of.Buyer.Email,
		"TaxID": of.Buyer.TaxID,
		"Day":   p.Created.Format(dayFormat)}
}
