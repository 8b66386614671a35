package payments

import (
	"net/http"
	"testing"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestBuyersOnOneNetworkTakeTurnsAndCountAsWaiting(t *testing.T) {
	const perAddress, buyers = 10, 14
	g := newDollarSale(t, setup{perAddress: perAddress})
	claims, ids := make([]signedClaim, buyers), make([]string, buyers)
	for i := range claims {
		claims[i] = g.buyer(g.keyWallet(27))
	}

	g.chain.Pause()
	for i, c := range claims {
		ids[i] = g.send(c)
	}
	g.awaitPayments("the purchases count as waiting", func(s paystatus.Status) bool {
		return s.Waiting == perAddress && s.OldestBuyer.Contract == g.pass
	})

	g.chain.Resume()
	for i, c := range claims {
		g.awaitPass(c, ids[i])
		g.wantOnePassForOnePrice(c)
	}
}

// delegatedWallet returns a key whose signatures end in 0 or 1, and whose code (EIP-7702) takes only 27 or 28.
func (g *giveaway) delegatedWallet() signer {
	wallet := g.keyWallet(0)
	owner := common.BytesToHash(wallet.address[:])
	delegate := g.withCode(g.runtimeOf(bindings.WalletMetaData.Bin + common.Bytes2Hex(owner[:])))
	delegation := types.AddressToDelegation(common.HexToAddress(delegate))
	g.must(g.truth.Client().Call(nil, "anvil_setCode", wallet.address, hexutil.Bytes(delegation)))
	g.must(g.truth.Client().Call(nil, "anvil_setStorageAt", wallet.address, common.Hash{}, owner))
	return wallet
}

// tokenSales are those of a refusal, or of a creator's list.
type tokenSales struct {
	Sales []struct {
		Price              model.TokenPrice
		Obstacle           model.Obstacle
		Claim, Transaction any
	} `json:"token_sales"`
}

func TestBridgedTokenHasItsListedSymbolAndABlockedSaleOffersNothingToSign(t *testing.T) {
	g := newDollarSale(t, setup{dollarSymbol: "USDC.e"})
	c := g.buyer(g.keyWallet(27))
	g.tellDollar(bindings.NewDollar().PackSetBlocked(common.HexToAddress(g.sale), true))

	var refusal, list tokenSales
	wait.Until(t, "the buyer learns of the block", func() bool {
		refusal = tokenSales{}
		err := g.browser.Call(t.Context(), http.MethodPost, viewer.SessionsURL(g.edge, g.video), c.token, nil, http.StatusForbidden, &refusal)
		return err == nil && len(refusal.Sales) == 1 && refusal.Sales[0].Obstacle == model.TokenPaused
	})
	if s := refusal.Sales[0]; s.Price.Symbol != "USDC.e" || s.Claim != nil || s.Transaction != nil {
		t.Errorf("the buyer gets %+v", s)
	}

	g.must(g.call(t.Context(), http.MethodGet, "/v1/passes/"+g.pass+"/sales", nil, &list))
	if len(list.Sales) != 1 || list.Sales[0].Price.Symbol != "USDC.e" {
		t.Errorf("the creator gets %+v", list.Sales)
	}
}
