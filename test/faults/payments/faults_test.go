package payments

import (
	"context"
	"fmt"
	"math/big"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

var ada, bob, eve = common.Address{0xad}, common.Address{0xb0}, common.Address{0xee}

func TestEverythingIsPaidForAtAmsterdamsGasPrices(t *testing.T) {
	w := newWorld(t, setup{amsterdam: true})
	w.must(w.post("/v1/passes/"+w.pass+"/sales", map[string]any{"number": 5, "price_wei": "0"}, nil))
	w.awaitState("the sale", "open", func(ctx context.Context) (string, string, error) {
		var page struct {
			Sales []struct{ State, Detail string }
		}
		if err := w.call(ctx, http.MethodGet, "/v1/passes/"+w.pass+"/sales", nil, &page); err != nil {
			return "", "", err
		}
		return page.Sales[0].State, page.Sales[0].Detail, nil
	})

	edge, err := w.cluster.Add("edge-1", netlab.Loopback, model.EdgeRole) // passkeys need a watch page
	w.must(err)
	edge.Config.Edge.PublicURL = byName(edge.Base)
	w.must(w.cluster.Launch(edge))
	var o order
	key := harness.NewPasskey()
	w.must(w.post("/v1/passes/"+w.pass+"/claim_links", map[string]string{"order_id": "1"}, &o))
	w.must(w.post("/v1/claims", map[string]any{"secret": o.secret(), "passkey": key.Passkey}, nil))
	w.awaitOrder("1", "claimed")
	wait.Until(t, "the factory of passkey accounts is deployed", func() bool {
		return len(w.chain.Mined(w.operator.address)) == 6 // after the collection and its implementation, the sale, its role and the pass
	})
	_, err = w.useLink(":replace", "1", bob)
	w.must(err)
	w.awaitOrder("1", "claimed")
	w.wantOwner(o, bob)
	w.cancelled(o)
}

func TestPaymentsMoveToTheNextProvider(t *testing.T) {
	t.Parallel()
	unknownKey := `{"jsonrpc":"2.0","id":1,"error":{"code":-32000,"message":"the key ` + apiKey + ` is unknown"}}`
	for name, breakIt := range map[string]func(*rpctest.Proxy){
		"the first is stopped":    (*rpctest.Proxy).Stop,
		"it hangs":                func(p *rpctest.Proxy) { p.Set(rpctest.Fault{Frozen: true}) },
		"its quota is used up":    func(p *rpctest.Proxy) { p.Set(rpctest.Fault{Unpaid: true}) },
		"it quotes our dead key":  func(p *rpctest.Proxy) { p.Set(rpctest.Fault{Status: http.StatusUnauthorized, Page: unknownKey}) },
		"it drops our broadcasts": func(p *rpctest.Proxy) { p.Set(rpctest.Fault{Swallows: true}) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, setup{})
			refunded := w.claimed("1", ada)
			breakIt(w.providers[0])
			w.claimed("2", bob)
			w.cancelled(refunded)
		})
	}
}

func TestOutageOfAllProvidersDelaysPaymentsAndRevealsNoKey(t *testing.T) {
	w := newWorld(t, setup{})
	refunded := w.claimed("1", ada)
	w.setFault(rpctest.Fault{Status: http.StatusForbidden, Page: "no access to /v2/" + apiKey})
	w.providers[0].Stop()
	bought := w.claim("2", bob)
	w.must(w.cancel("1"))
	wait.Eventually(t, "both orders say why they wait", func(ctx context.Context) error {
		all, err := w.orders(ctx)
		if err == nil && (all["1"].Detail == "" || all["2"].Detail == "") {
			err = fmt.Errorf("%+v", all)
		}
		return err
	})
	for _, path := range []string{"/v1/passes/" + w.pass + "/holders", "/v1/chains", "/v1/nodes/origin-1"} {
		_ = w.call(t.Context(), http.MethodGet, path, nil, nil) // an error is an answer too
	}
	for _, path := range []string{"/readyz", "/metrics"} {
		text, _ := w.origin.Admin(t.Context(), path)
		w.checkForKey(path, string(text))
	}

	w.setFault(rpctest.Fault{})
	w.awaitOrder("1", "cancelled")
	w.awaitOrder("2", "claimed")
	w.wantOwner(refunded, common.Address{})
	w.wantOwner(bought, bob)
}

func TestRefundDuringTheMintingSurvivesALaggingNode(t *testing.T) {
	t.Parallel()
	for name, lag := range map[string]rpctest.Lag{
		"it answers the estimates": {Blocks: 1, Methods: []string{"eth_estimateGas"}, IgnoresBlock: true},
		"it gets every other call": {Blocks: 1},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, setup{})
			w.chain.Pause()
			o := w.claim("1", ada)
			w.awaitPending(1)
			w.must(w.cancel("1"))
			w.setFault(rpctest.Fault{Lag: lag})
			w.chain.Mine()
			burn := fmt.Sprintf("%x", bindings.NewAccessPass().PackRevoke(o.tokenID()))
			wait.Until(t, "the burn is estimated", func() bool { return w.saw(burn) > 0 })
			w.chain.Resume()
			w.awaitOrder("1", "cancelled")
			w.wantOwner(o, common.Address{})
		})
	}
}

func TestALagOfTenSecondsRepeatsAndLosesNothing(t *testing.T) {
	t.Parallel()
	reads := []string{"eth_blockNumber", "eth_getBlockByNumber", "eth_getBlockByHash", "eth_getBlockReceipts", "eth_getLogs",
		"eth_getTransactionReceipt", "eth_getTransactionCount", "eth_getBalance", "eth_getCode", "eth_call", "eth_estimateGas"}
	for name, lags := range map[string][2]rpctest.Lag{
		"the first provider lags":               {{Blocks: longLag, Methods: reads}},
		"a node behind each load balancer does": {{Blocks: longLag}, {Blocks: longLag}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, setup{})
			for range longLag { // the lagging node has the collection, but not the first pass
				w.chain.Mine()
			}
			refunded := w.claimed("1", ada)
			for i, lag := range lags {
				w.providers[i].Set(rpctest.Fault{Lag: lag})
			}

			w.must(w.cancel("1"))
			w.claimed("2", bob)
			w.awaitOrder("1", "cancelled")
			w.wantOwner(refunded, common.Address{})
			if n := len(w.chain.Mined(w.operator.address)); n != 2+3 {
				t.Errorf("%d transactions for a collection, its implementation, two claims and a burn", n)
			}
		})
	}
}

func TestHighEstimatesFailNothing(t *testing.T) {
	w := newWorld(t, setup{})
	w.setFault(rpctest.Fault{ExtraGas: 450_000})
	w.cancelled(w.claimed("1", ada))
}

func TestOnlyTheContractsRefusalIsFinalAndAnEvent(t *testing.T) {
	w := newWorld(t, setup{})
	o := w.claimed("1042", ada)
	setRole := func(pack func([32]byte, common.Address) []byte) {
		w.asOperator(pack(crypto.Keccak256Hash([]byte("REVOKER_ROLE")), w.operator.address))
	}
	setRole(bindings.NewAccessPass().PackRevokeRole)
	w.must(w.cancel("1042"))
	w.awaitOrder("1042", "failed")
	told := w.awaitEvent(model.PassFailed)
	if told.Order != "1042" || told.Token != o.Token || told.Step != "take_back" || !strings.Contains(told.Reason, `"revoker"`) {
		t.Errorf("%+v", told)
	}
	setRole(bindings.NewAccessPass().PackGrantRole)
	w.cancelled(o)
}

func TestFailedCollectionIsRetriedAtItsAddress(t *testing.T) {
	w := newWorld(t, setup{})
	setDeployer := func(code string) {
		w.must(w.truth.Client().Call(nil, "anvil_setCode", chains.Factory(), hexutil.Bytes(common.FromHex(code))))
		w.chain.Mine()
	}
	setDeployer("")
	w.createCollection("Yearly")
	w.awaitCollection("failed")
	if told := w.awaitEvent(model.PassFailed); told.Step != "deploy" || !strings.EqualFold(told.Contract.String(), w.pass) {
		t.Errorf("%+v", told)
	}
	setDeployer(chains.FactoryCode)
	w.cluster.Passes(t, "retry", w.pass)
	w.awaitCollection("done")
	w.claimed("1", ada)
}

func TestReplacementFollowsTheBaseFee(t *testing.T) {
	t.Parallel()
	for name, budgetLeft := range map[string]*big.Int{"with budget left": gwei(1e8), "at the end of the budget": big.NewInt(mintReservation)} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, setup{})
			refunded := w.claimed("1", ada)
			w.allowOnly(budgetLeft)
			w.chain.Pause()
			w.must(w.post("/v1/passes/"+w.pass+":give", map[string]any{"wallets": []string{bob.Hex()}}, nil))
			w.awaitPending(1)
			w.chain.SetBaseFee(gwei(6))
			w.chain.Resume()
			w.cancelled(refunded)
			if n := w.passesOf(bob); n != 1 {
				t.Errorf("the gift that was pending: %d passes", n)
			}
		})
	}
}

func TestLateReceiptsDoNotLiftTheDailyLimit(t *testing.T) {
	w := newWorld(t, setup{})
	w.allowOnly(gwei(3_000_000))
	const late = uint64(12 * time.Second / blockTime)
	w.setFault(rpctest.Fault{LateReceipts: late})
	wallets, until := w.giveMany(), w.chain.Head()+2*late
	wait.Until(t, "two rounds of receipts were late", func() bool { return w.chain.Head() > until })
	w.setFault(rpctest.Fault{})
	if arrived := w.awaitLimit(wallets); arrived == 0 || arrived == len(wallets) {
		t.Errorf("%d of %d gifts have arrived", arrived, len(wallets))
	}
	w.wantWithinLimit()
}

func TestGapInTheNoncesIsFilled(t *testing.T) {
	t.Parallel()
	for name, dropped := range map[string]bool{"the other transaction is dropped": true, "it stays stuck": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, setup{})
			foreign := w.foreign(w.nonceAt(w.operator, 0))
			w.must(w.chain.Submit(foreign))
			first := w.claim("1", ada)
			w.awaitPending(2)
			w.chain.Drop(func(tx *types.Transaction) bool { return dropped && tx.Hash() == foreign.Hash() })
			w.awaitOrder("1", "claimed")
			w.wantOwner(first, ada)
		})
	}
}

func TestNewWorkIsSentWithoutWaitingForABlock(t *testing.T) {
	w := newWorld(t, setup{roundTrip: time.Millisecond}) // the limit is for the origin's own delays
	w.chain.Pause()
	for i := 1; i < 16; i++ { // more would be minted in batches
		began := time.Now()
		w.claim(fmt.Sprint(i), common.Address{1, byte(i)})
		w.awaitPending(i)
		tier.Within(t, "sending a claim", time.Since(began), 2*time.Second)
	}
	w.chain.Resume()
	w.awaitOrder("15", "claimed")
}

func TestClaimsKeepToTheLimitsOfPoolAndProvider(t *testing.T) {
	w := newWorld(t, setup{maxPending: 4, budget: model.CallBudget{PerSecond: 60}})
	w.providers[1].Stop()
	w.providers[0].Set(rpctest.Fault{PerSecond: 50})
	for i := range 15 { // more would be minted in batches
		w.claim(fmt.Sprint(i), common.Address{1, byte(i)})
	}
	for i := range 15 {
		w.awaitOrder(fmt.Sprint(i), "claimed")
	}
	if n := len(w.chain.Mined(w.operator.address)); n != 2+15 {
		t.Errorf("%d transactions for a collection, its implementation and 15 claims", n)
	}
}

func TestBurnThatAReorgPutsBehindATransferIsMadeGood(t *testing.T) {
	t.Parallel()
	for name, killed := range map[string]bool{"while the origin runs": false, "while it is down": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, setup{})
			o := w.claimed("1", w.viewer.address)
			expires := w.expiryOf(o)
			w.chain.Pause()
			w.must(w.post("/v1/passes/"+w.pass+":takeBack", map[string]string{"token_id": o.tokenID().String()}, nil))
			w.awaitPending(1)
			w.chain.Mine()
			w.awaitOrder("1", "cancelled")
			if killed {
				w.origin.Kill()
			}
			transfer := bindings.NewAccessPass().PackTransferFrom(w.viewer.address, eve, o.tokenID())
			w.chain.Reorg(rpctest.Reorg{Depth: 1, First: []*types.Transaction{w.sign(w.viewer, 0, gwei(1), transfer)}})
			w.chain.Resume()
			w.must(w.origin.Start())
			w.awaitEvent(model.PassKept)
			if w.wantOwner(o, eve); w.expiryOf(o) != expires {
				t.Errorf("the pass expires at %d, want %d", w.expiryOf(o), expires)
			}
		})
	}
}
