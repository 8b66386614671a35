package payments

import (
	"context"
	"fmt"
	"math/big"
	"net/http"
	"testing"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/hardfork"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const dollarPrice = 9_000_000

var dollar = common.HexToAddress(chains.DevDollar)

// newDollarSale is a giveaway whose video offers a sale for 9 USDC instead, without a limit for each wallet.
func newDollarSale(t *testing.T, s setup) *giveaway {
	g := newGiveaway(t, s)
	if !s.amsterdam {
		g.must(g.truth.Client().Call(nil, "anvil_setCode", dollar, bindings.DollarRuntime))
	}
	var sale struct{ Contract string }
	terms := map[string]any{"creator": g.viewer.address, "number": 100, "price": map[string]string{"amount": "9000000", "token": chains.DevDollar}}
	wait.Eventually(t, "the watcher sees the token", func(ctx context.Context) error {
		return g.call(ctx, http.MethodPost, "/v1/passes/"+g.pass+"/sales", terms, &sale)
	})
	g.offer(sale.Contract)
	return g
}

// buyer gives a wallet the money for three passes, and has it sign the first purchase.
func (g *giveaway) buyer(s signer) signedClaim {
	g.tellDollar(bindings.NewDollar().PackMint(s.address, big.NewInt(3*dollarPrice)))
	return g.signClaim(s)
}

// tellDollar calls the token, and waits for the block.
func (g *giveaway) tellDollar(data []byte) {
	call := &types.DynamicFeeTx{ChainID: big.NewInt(harness.ChainID), Nonce: g.nonceAt(g.viewer, 0), To: &dollar, Gas: 1_000_000,
		GasTipCap: gwei(1), GasFeeCap: gwei(100), Data: data}
	tx := types.MustSignNewTx(g.viewer.key, types.LatestSignerForChainID(call.ChainID), call)
	g.must(g.chain.Submit(tx))
	rpctest.Receipt(g.t, g.truth, tx.Hash())
}

func (g *giveaway) dollarsOf(account common.Address) int64 {
	result, err := g.truth.CallContract(g.t.Context(), ethereum.CallMsg{To: &dollar, Data: bindings.NewDollar().PackBalanceOf(account)}, nil)
	g.must(err)
	return new(big.Int).SetBytes(result).Int64()
}

func (g *giveaway) wantOnePassForOnePrice(c signedClaim) {
	g.t.Helper()
	if passes, left := g.passesOf(c.wallet), g.dollarsOf(c.wallet); passes != 1 || left != 2*dollarPrice {
		g.t.Errorf("the wallet has %d passes, and has paid %d", passes, 3*dollarPrice-left)
	}
}

func TestWalletsWithoutCoinsBuyForDollars(t *testing.T) {
	t.Parallel()
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		g := newDollarSale(t, setup{amsterdam: amsterdam, roundTrip: harness.ProviderDelay})
		wallets := []signer{g.keyWallet(0), g.undeployedWallet()}
		if !amsterdam { // it needs anvil
			wallets = append(wallets, g.delegatedWallet())
		}
		for _, wallet := range wallets {
			c := g.buyer(wallet)
			g.awaitPass(c, g.send(c))
			g.wantOnePassForOnePrice(c)
		}
	})
}

func TestPurchaseIsPaidOnceThroughAKillAReorgAndASecondPress(t *testing.T) {
	g := newDollarSale(t, setup{})
	wallet := g.keyWallet(27)
	first, second := g.buyer(wallet), g.signClaim(wallet)
	g.chain.Pause()
	id := g.send(first)
	g.awaitPending(1)
	g.origin.Kill()
	g.chain.Mine()
	g.chain.Reorg(rpctest.Reorg{Depth: 1})
	g.must(g.origin.Start())
	g.chain.Resume()
	g.awaitPass(first, id)

	id = g.send(second)
	wait.Eventually(t, "the second signature is refused", func(ctx context.Context) error {
		var status model.ClaimStatus
		err := g.browser.Call(ctx, http.MethodGet, g.claimsURL()+"/"+id, second.token, nil, http.StatusOK, &status)
		if err == nil && status.State != model.ClaimFailed {
			err = fmt.Errorf("it is %s", status.State)
		}
		return err
	})
	g.wantOnePassForOnePrice(first)
}
