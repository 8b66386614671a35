package server_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

var dollar = model.Currency{Token: model.Address{0xd0}, Symbol: "USDC", Decimals: 6}

// tokenSales each cost 26 units of their token. The origin sponsors the dollar from that price on.
var tokenSales = []struct {
	name      string
	currency  model.Currency
	state     model.TokenState
	approvals []int64
	signs     bool
}{
	{"USDC", dollar, model.TokenState{Allowance: "0", DomainName: "USD Coin", DomainVersion: "2"}, []int64{26}, true},
	{"a token that is not sponsored", model.Currency{Token: model.Address{0xd1}}, model.TokenState{DomainVersion: "1"}, []int64{26}, false},
	{"an allowance is left over", dollar, model.TokenState{Allowance: "25"}, []int64{0, 26}, false},
	{"the price is approved", dollar, model.TokenState{Allowance: "26"}, nil, false},
	{"too little", dollar, model.TokenState{Obstacle: model.TooLittle, DomainVersion: "2"}, nil, false},
}

// tokenSale returns entry i of tokenSales.
func tokenSale(i int) model.Sale {
	return model.Sale{SaleRef: model.SaleRef{Chain: 1, Contract: model.Address{0x70, byte(i)}}, Pass: namedPass, Supply: 9, Taken: 2, Open: true,
		TokenPrice: model.TokenPrice{Amount: "26", Currency: tokenSales[i].currency}, TokenState: tokenSales[i].state}
}

func TestRefusalSaysHowAWalletPaysAToken(t *testing.T) {
	type call struct{ To, Data, Value string }
	h := start(t)
	h.denied.Store(refusedAt(9))
	h.changeVideo(func(v *model.PublicVideo) { v.Gate = gateFor(namedPass) })
	for i, c := range tokenSales {
		sale := tokenSale(i)
		h.changeVideo(func(v *model.PublicVideo) { v.Offer = &model.Offer{Sales: []model.SaleRef{sale.SaleRef}} })
		got := h.do(h.client("h2"), "POST", "/v1/videos/v1/sessions", "", "Authorization", "Bearer "+h.token())
		var out struct {
			TokenSales []struct {
				Approvals   []call
				Transaction *call
				Claim       *struct {
					TypedData struct{ Message struct{ Nonce, Value string } } `json:"typed_data"`
				}
			} `json:"token_sales"`
		}
		isReadAsWei := strings.Contains(got.body, `"sales"`) || strings.Contains(got.body, "price_wei")
		if err := json.Unmarshal([]byte(got.body), &out); err != nil || len(out.TokenSales) != 1 || isReadAsWei {
			t.Fatalf("%s: %s", c.name, got.body)
		}
		offer := out.TokenSales[0]
		isExact := func(a call, amount int64) bool {
			want := fmt.Sprintf("0x095ea7b3%064x%064x", sale.Contract[:], amount)
			return a.Data == want && a.Value == "0x0" && strings.EqualFold(a.To, c.currency.Token.String())
		}
		canPay := c.state.Obstacle == ""
		if !slices.EqualFunc(offer.Approvals, c.approvals, isExact) || (offer.Claim != nil) != c.signs || (offer.Transaction != nil) != canPay {
			t.Fatalf("%s: %s", c.name, got.body)
		}
		if canPay && offer.Transaction.Value != "0x0" {
			t.Errorf("%s: the wallet sends coins: %s", c.name, got.body)
		}
		if c.signs && offer.Claim.TypedData.Message.Nonce != fmt.Sprintf("%s%024x", sale.Contract, 2) {
			t.Errorf("%s: %s", c.name, got.body)
		}
	}
}
