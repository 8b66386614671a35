package api_test

import (
	"context"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

const dollarToken = "0xd000000000000000000000000000000000000000"

// Currencies has one that is listed with the wrong decimals.
func (cluster) Currencies(model.ChainID) []model.Currency {
	return []model.Currency{{Token: model.Address{0xd0}, Symbol: "USDC", Decimals: 6}, {Token: model.Address{0xd1}, Symbol: "TYPO", Decimals: 18}}
}

func (cluster) TokenDecimals(context.Context, model.TokenRef) (int, error) { return 6, nil }

func (cluster) CheckPayee(context.Context, model.ChainID, string, model.Address) error { return nil }

func TestSaleForATokenNeverHasAPriceInWei(t *testing.T) {
	w := open(t, cluster{})
	w.want(202, nil, "POST", "/v1/passes", `{"name":"Course"}`)
	path := "/v1/passes/" + model.Address{1}.String() + "/sales"
	const price = `"price":{"amount":"9000000","token":"` + dollarToken + `","symbol":"USDC","decimals":6}`
	made := w.want(202, nil, "POST", path, `{"number":5,"creator":"`+ada+`","price":{"amount":"9000000","symbol":"usdc"}}`)
	if !strings.Contains(string(made.Bytes), price) || strings.Contains(string(made.Bytes), "_wei") {
		t.Errorf("%s", made.Bytes)
	}
	w.want(202, nil, "POST", path, `{"number":5,"creator":"`+ada+`",`+price+`}`) // as it was read, and so a retry
	var lists struct {
		Sales      []any
		TokenSales []any `json:"token_sales"`
	}
	if a := w.want(200, &lists, "GET", path+"?chain=2", ""); len(lists.Sales) != 0 || len(lists.TokenSales) != 1 {
		t.Errorf("%s", a.Bytes)
	}
}

func TestPriceInATokenIsChecked(t *testing.T) {
	w := open(t, cluster{})
	for _, c := range []struct{ terms, field, detail string }{
		{`"price":{"amount":"9","symbol":"USDC"}`, "/price/amount", `9 USDC is "9000000"`},
		{`"price":{"amount":"9000000.5","symbol":"USDC"}`, "/price/amount", "whole number"},
		{`"price":{"amount":"9000000","symbol":"EUR"}`, "/price/symbol", "which has USDC, TYPO"},
		{`"price":{"amount":"9000000","token":"` + ada + `"}`, "/price/token", "chains[].currencies"},
		{`"price":{"amount":"9000000","token":"` + dollarToken + `","symbol":"TYPO"}`, "/price/symbol", "which has USDC"},
		{`"price":{"amount":"9000000","symbol":"USDC","decimals":18}`, "/price/decimals", "has 6"},
		{`"price":{"amount":"9000000","symbol":"TYPO"}`, "/price/token", "has 6 decimals on the chain"},
		{`"price":{"amount":"9000000","symbol":"USDC"},"price_wei":"5"`, "/price", "either"},
	} {
		p := w.do("POST", crewPath+"/sales", `{"number":5,"creator":"`+ada+`",`+c.terms+`}`).Problem(t)
		if p.Field != c.field || !strings.Contains(p.Detail, c.detail) {
			t.Errorf("%s: %+v", c.terms, p)
		}
	}
}
