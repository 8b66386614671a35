package upgrade

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestPaymentsByCardDuringARollbackAreSettledByTheNextUpgrade(t *testing.T) {
	was, now := builds(t)
	if fromBefore(t, "0.4") {
		t.Skip("orders came with release 0.4")
	}
	s := start(t, was, now)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	stripe, err := fakestripe.New(fakestripe.Config{URL: "https://stripe.example"})
	check(err)
	server := httptest.NewServer(stripe.Handler())
	defer server.Close()

	cards := map[string]string{"api_url": server.URL}
	olderHasCards := !fromBefore(t, "0.5")
	if olderHasCards { // it settles the payments itself, and gets no webhooks here
		cards["poll_interval"] = "5s"
	}
	upgrade := func() {
		s.Configure(t, "origin-1", func(c harness.Settings) { c.Section("origin")["cards"] = cards })
		s.run(t, "origin-1", now)
	}
	post := func(path string, in, out any) { check(s.Creator(t).Call(t.Context(), http.MethodPost, path, in, out)) }
	pass := s.Passes(t, "create", "Yoga")

	upgrade()
	check(s.Creator(t).Call(t.Context(), http.MethodPut, "/v1/cards", map[string]string{"key": fakestripe.Key}, nil))
	var sale struct{ ID string }
	post("/v1/passes/"+pass+"/card_sales", map[string]string{"price": "9 EUR"}, &sale)
	call := func(method, path string, in, out any) { check(s.Creator(t).Call(t.Context(), method, path, in, out)) }
	call(http.MethodPatch, "/v1/site", map[string]string{"terms_text": "Boats may leak."}, nil)
	call(http.MethodPatch, "/v1/cards", map[string]bool{"consent": true}, nil)
	post("/v1/passes/"+pass+"/card_sales", map[string]any{"price": "8 EUR", "tax_on_top": true}, nil)
	wantSales := func(want int) {
		t.Helper()
		var list struct {
			Sales []any `json:"card_sales"`
		}
		if call(http.MethodGet, "/v1/passes/"+pass+"/card_sales", nil, &list); len(list.Sales) != want {
			t.Errorf("want %d sales: %v", want, list.Sales)
		}
	}

	var checkouts [2]struct{ URL, Secret string }
	for i := range checkouts {
		wait.Eventually(t, "a checkout", func(ctx context.Context) error {
			in := map[string]string{"sale": sale.ID, "wallet": s.Wallets[i].Address}
			return s.Creator(t).Call(ctx, http.MethodPost, "/v1/checkouts", in, &checkouts[i])
		})
	}
	first, _, _ := strings.Cut(checkouts[0].Secret, ".")
	second, _, _ := strings.Cut(checkouts[1].Secret, ".")
	check(stripe.Pay(checkouts[0].URL, fakestripe.Buyer{}))
	post("/v1/checkouts:read", map[string]string{"secret": checkouts[0].Secret}, nil)
	s.AwaitPasses(t, first+`.* claimed`, "orders", pass)

	if !olderHasCards {
		s.Configure(t, "origin-1", func(c harness.Settings) { delete(c.Section("origin"), "cards") })
	}
	s.run(t, "origin-1", was)
	s.AwaitPasses(t, first+`.* claimed`, "orders", pass)
	check(stripe.Refund(stripe.PaymentsOf(checkouts[0].URL)[0], 0))
	check(stripe.Pay(checkouts[1].URL, fakestripe.Buyer{}))

	awaitSettlement := func() {
		t.Helper()
		s.AwaitPasses(t, first+`.* cancelled`, "orders", pass)
		s.AwaitPasses(t, second+`.* claimed`, "orders", pass)
	}
	if olderHasCards {
		awaitSettlement()
		wantSales(1) // it would not add the tax
		call(http.MethodPatch, "/v1/site", map[string]string{"name": "Yard"}, nil)
	}
	upgrade()
	awaitSettlement()

	wantSales(2)
	var order struct{ Consent string }
	if post("/v1/card_orders/"+second+":settle", nil, &order); !strings.Contains(order.Consent, "/terms") {
		t.Errorf("the consent is %q", order.Consent)
	}
	var site struct {
		Terms string `json:"terms_text"`
	}
	if call(http.MethodGet, "/v1/site", nil, &site); site.Terms == "" {
		t.Error("the terms are lost")
	}
}
