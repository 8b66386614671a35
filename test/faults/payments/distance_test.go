package payments

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestTheFirstRefusalHasTransactionsWithADistantProvider(t *testing.T) {
	g := newDollarSale(t, setup{})
	wallet := g.keyWallet(27)
	g.buyer(wallet)
	forDollars := g.sale
	var forCoins struct{ Contract string }
	g.must(g.post("/v1/passes/"+g.pass+"/sales", map[string]any{"creator": g.viewer.address, "price_wei": "5", "number": 100}, &forCoins))
	g.offer(forDollars, forCoins.Contract)
	g.awaitOpen(forCoins.Contract)

	// After a restart, no node remembers a sale.
	g.setFault(rpctest.Fault{Delay: 300 * time.Millisecond})
	g.cluster.Node("edge-1").Kill()
	g.restartWithLimit(g.limit)
	token := g.signIn(wallet)

	type offered struct{ Transaction struct{ Data string } }
	var refusal struct {
		Rules      []struct{ Name string }
		Sales      []offered
		TokenSales []offered `json:"token_sales"`
	}
	wait.Eventually(t, "the first refusal", func(ctx context.Context) error {
		return g.browser.Call(ctx, http.MethodPost, viewer.SessionsURL(g.edge, g.video), token, nil, http.StatusForbidden, &refusal)
	})
	if len(refusal.Rules) != 1 || refusal.Rules[0].Name != "Monthly" {
		t.Errorf("rules: %+v", refusal.Rules)
	}
	for currency, sales := range map[string][]offered{"ETH": refusal.Sales, "USDC": refusal.TokenSales} {
		if len(sales) != 1 || sales[0].Transaction.Data == "" {
			t.Errorf("for %s: %+v", currency, sales)
		}
	}

	var listed struct {
		TokenSales []struct{ State string } `json:"token_sales"`
	}
	g.must(g.call(t.Context(), http.MethodGet, "/v1/passes/"+g.pass+"/sales", nil, &listed))
	if len(listed.TokenSales) != 1 || listed.TokenSales[0].State != "open" {
		t.Errorf("the creator's list: %+v", listed)
	}
}

func (g *giveaway) awaitOpen(sale string) {
	wait.Until(g.t, "the sale may mint", func() bool {
		var state struct{ Open bool }
		err := g.call(g.t.Context(), http.MethodGet, fmt.Sprintf("/v1/sales/%s?chain=%d", sale, harness.ChainID), nil, &state)
		return err == nil && state.Open
	})
}
