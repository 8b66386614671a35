package server_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/plans"
)

var (
	unreadableSale = model.SaleRef{Chain: 1, Contract: model.Address{9}}
	byCard         = model.OfferPlan{Kind: model.CardPlan, Price: "9 EUR", URL: "https://origin.example/buy?sale=a", Sufficient: true}
)

func gateFor(pass model.Address) json.RawMessage {
	return json.RawMessage(`{"erc721":{"chain":1,"contract":"` + pass.String() + `"}}`)
}

// sellerOf gates the video with a pass, offers a price by card and sales of namedPass, and refuses the viewer.
func sellerOf(t *testing.T, pass model.Address, sales ...model.SaleRef) (ask func(method, path string) response) {
	h := start(t)
	offer := plans.Offer(append(plans.In(model.Offer{Sales: sales}), byCard))
	h.changeVideo(func(v *model.PublicVideo) { v.Gate, v.Offer = gateFor(pass), &offer })
	h.denied.Store(refusedAt(9))

	ask = func(method, path string) response {
		return h.do(h.client("h2"), method, "/v1/videos/v1"+path, "", "Authorization", "Bearer "+h.token())
	}
	h.await(func() bool { return !strings.Contains(ask("GET", "?wait=names").body, `"reading"`) })
	return ask
}

func wantCounts(t *testing.T, got response, status int, counts map[string]int) {
	t.Helper()
	if got.status != status {
		t.Errorf("status %d, want %d: %s", got.status, status, got.body)
	}
	for text, n := range counts {
		if strings.Count(got.body, text) != n {
			t.Errorf("want %s %d times in %s", text, n, got.body)
		}
	}
}

func TestAllSalesOfAnOfferCanBeBought(t *testing.T) {
	var sales []model.SaleRef
	for i := range byte(2 * model.MaxOfferSales) {
		sales = append(sales, model.SaleRef{Chain: 1, Contract: model.Address{0x60, i}})
	}
	ask := sellerOf(t, namedPass, append(sales, dearPasses)...)

	wantCounts(t, ask("GET", ""), 200, map[string]int{`"price":"0.000000000000000026 ETH"`: 9, `"sufficient":true`: 10})
	wantCounts(t, ask("POST", "/sessions"), 403, map[string]int{`"transaction"`: 9, `"kind"`: 10, `"partial"`: 0})
	wantCounts(t, ask("GET", "/sales/"+dearPasses.Contract.String()), 200, map[string]int{`"value":"0x1a"`: 1})
	wantCounts(t, ask("GET", "/sales/"+dearPasses.Contract.String()+"?chain=2"), 404, nil)
	wantCounts(t, ask("GET", "/sales/"+freePasses.Contract.String()), 404, nil)
}

func TestTheSaleOfAnotherPassIsNotOffered(t *testing.T) {
	ask := sellerOf(t, model.Address{0xbb}, dearPasses)

	onlyCard := map[string]int{`"sales"`: 0, `"kind":"coin"`: 0, `"kind":"card"`: 1, "missing_prices": 0}
	wantCounts(t, ask("GET", ""), 200, onlyCard)
	wantCounts(t, ask("POST", "/sessions"), 403, onlyCard)
	wantCounts(t, ask("GET", "/sales/"+dearPasses.Contract.String()), 404, nil)
}

func TestAPriceThatCannotBeReadIsReported(t *testing.T) {
	ask := sellerOf(t, namedPass, unreadableSale)

	wantCounts(t, ask("GET", ""), 200, map[string]int{`"missing_prices":"unreadable"`: 1, `"kind":"card"`: 1})
	wantCounts(t, ask("POST", "/sessions?details=quick"), 403, map[string]int{`"partial":true`: 1, `"kind":"card"`: 1, `"rules"`: 1})
	wantCounts(t, ask("GET", "/sales/"+unreadableSale.Contract.String()), 503, nil)
}
