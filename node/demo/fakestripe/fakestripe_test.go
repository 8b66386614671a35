package fakestripe_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/node/demo/fakestripe"
)

const day = 24 * time.Hour

// account has one member, who pays 9 EUR a month.
type account struct {
	*fakestripe.Server
	t   *testing.T
	ref string
}

func open(t *testing.T, file string) *account {
	s, err := fakestripe.New(fakestripe.Config{URL: "http://localhost", File: file})
	a := &account{Server: s, t: t}
	a.must(err)
	return a
}

func newAccount(t *testing.T) *account {
	a := open(t, "")
	form := fmt.Sprintf("expires_at=%d&%[2]s[unit_amount]=900&%[2]s[currency]=eur&%[2]s[recurring][interval]=month",
		a.Now().Add(time.Hour).Unix(), "line_items[0][price_data]")

	var session struct{ URL string }
	a.must(json.Unmarshal(a.call("POST /v1/checkout/sessions?"+form, http.StatusOK, ""), &session))
	a.ref = session.URL
	a.must(a.Pay(a.ref, fakestripe.Buyer{}))
	return a
}

func (a *account) must(err error) {
	a.t.Helper()
	if err != nil {
		a.t.Fatal(err)
	}
}

// call checks the status of an answer, and that it contains a text.
func (a *account) call(request string, status int, text string) []byte {
	a.t.Helper()
	method, path, _ := strings.Cut(request, " ")
	r := httptest.NewRequest(method, "http://localhost"+path, nil)
	r.Header.Set("Authorization", "Bearer "+fakestripe.Key)

	w := httptest.NewRecorder()
	a.Handler().ServeHTTP(w, r)
	if w.Code != status || !strings.Contains(w.Body.String(), text) {
		a.t.Fatalf("%s: %d %s, want %d with %s", request, w.Code, w.Body, status, text)
	}
	return w.Body.Bytes()
}

// want checks the statuses of the subscription and its invoices, and the number of charges.
func (a *account) want(want string) {
	a.t.Helper()
	all := a.Statement(a.ref)
	got := all.Status + ":"
	for _, in := range all.Invoices {
		got += " " + in.Status
	}
	if got := fmt.Sprint(got, ", ", len(all.Payments)); got != want {
		a.t.Errorf("got %q, want %q", got, want)
	}
}

func TestBillingAfterTwoRenewalDates(t *testing.T) {
	declined := func(then string) func(*account) error {
		return func(a *account) error {
			a.must(a.Configure(fakestripe.Settings{AfterRetries: then}))
			return a.SetDeclines(a.ref, true)
		}
	}

	for want, change := range map[string]func(*account) error{
		"canceled: paid open, 1":      declined(""),
		"unpaid: paid open draft, 1":  declined("unpaid"),
		"past_due: paid open open, 1": declined("past_due"),
		"active: paid void void, 1":   func(a *account) error { return a.PauseCollection(a.ref, "void") },
		"active: paid draft draft, 1": func(a *account) error { return a.PauseCollection(a.ref, "keep_as_draft") },
		"active: paid paid paid, 1":   func(a *account) error { return a.SetFree(a.ref, true) },
		"active: paid paid, 2":        func(a *account) error { return a.ChangePrice(a.ref, 9000, "year") },
		"active: paid open open, 1":   func(a *account) error { return a.SendInvoices(a.ref, 60*day) },
		"trialing: paid paid, 1":      func(a *account) error { return a.GiveTrial(a.ref, a.Now().Add(90*day)) },
		"canceled: paid paid, 2":      func(a *account) error { return a.CancelAt(a.ref, a.Now().Add(45*day)) },
		"paused: paid, 1":             func(a *account) error { return a.SetStatus(a.ref, "paused") },
	} {
		a := newAccount(t)
		a.must(change(a))
		a.must(a.Advance(65 * day))
		a.want(want)
	}
}

func TestRenewalIsConfirmedOnTheInvoicesPage(t *testing.T) {
	a := newAccount(t)
	a.call("GET /", http.StatusOK, "Require 3-D Secure")
	a.call("POST /press?button=confirm&session="+a.ref, http.StatusSeeOther, "")
	a.must(a.Advance(32 * day))
	a.call("GET /v1/invoice_payments?expand[]=data.payment.payment_intent", http.StatusOK, "requires_action")

	id := a.Statement(a.ref).Invoices[1].ID
	a.call("GET /invoice/"+id, http.StatusOK, "Confirm the payment")
	a.call("POST /press?button=pay-invoice&invoice="+id, http.StatusSeeOther, "")
	a.want("active: paid paid, 2")
}

func TestOtherItemsPushTheMembershipOffAnInvoicesFirstPage(t *testing.T) {
	a := newAccount(t)
	a.must(a.AddItems(a.ref, 10, 100))
	a.must(a.Advance(32 * day))

	if body := string(a.call("GET /v1/invoices?limit=1", http.StatusOK, "")); strings.Contains(body, "subscription_item_details") {
		t.Errorf("the invoice has the membership's line: %s", body)
	}
	a.call("GET /v1/invoices/"+a.Statement(a.ref).Invoices[1].ID+"/lines?limit=11", http.StatusOK, "subscription_item_details")
}

func TestRefusals(t *testing.T) {
	a := newAccount(t)
	a.must(a.AttachSchedule(a.ref))
	sub := a.Statement(a.ref)
	stop := "POST /v1/subscriptions/" + sub.ID + "?cancel_at_period_end=true"
	a.call(stop, http.StatusBadRequest, "schedule")
	a.call("POST /v1/subscription_schedules/"+sub.Schedule+"/release", http.StatusOK, "")
	a.call(stop, http.StatusOK, `"cancel_at_period_end":true`)

	a.must(a.Configure(fakestripe.Settings{ManagedPayments: true, NoWrite: []string{"refunds"}}))
	a.call("POST /v1/subscriptions/sub_none", http.StatusNotFound, "resource_missing")
	a.call("POST /v1/refunds?payment_intent=pi_none", http.StatusForbidden, "permission")
	a.call("POST /v1/checkout/sessions", http.StatusBadRequest, "Managed Payments")
	a.call("GET /v1/invoices?expand[]=data.payments.data.payment.payment_intent", http.StatusBadRequest, "max_depth")
}

func TestMemberSavedByThePreviousReleaseIsRenewed(t *testing.T) {
	file := filepath.Join(t.TempDir(), "stripe.json")
	saved := fmt.Appendf(nil, `{"Sessions": [{"ID": "cs_1", "Status": "complete", "Every": "month", "Amount": 900, "Subscription": "sub_1"}],
		"Subscriptions": [{"ID": "sub_1", "Session": "cs_1", "Status": "active", "Created": %[1]q, "PeriodEnd": %[2]q, "Periods": 1}],
		"Invoices": [{"ID": "in_1", "Subscription": "sub_1", "Status": "open", "Start": %[1]q, "End": %[2]q}]}`,
		time.Now().Format(time.RFC3339), time.Now().Add(30*day).Format(time.RFC3339))
	if err := os.WriteFile(file, saved, 0o600); err != nil {
		t.Fatal(err)
	}

	for _, want := range []string{"active: paid paid, 2", "active: paid paid paid, 3"} {
		a := open(t, file)
		a.ref = "cs_1"
		a.must(a.Advance(32 * day))
		a.want(want)
	}
}
