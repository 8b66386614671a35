package payments

import (
	"bytes"
	"math/big"
	"slices"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/params"

	"github.com/streamgate/streamgate/chain/payer"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
	"github.com/streamgate/streamgate/test/harness/wait"
)

var minterRole = crypto.Keccak256Hash([]byte("MINTER_ROLE"))

// give gives passes to so many new wallets, and waits for them.
func (w *world) give(n int) {
	w.t.Helper()
	var wallets []string
	for range n {
		wallets = append(wallets, w.newAccount().address.Hex())
	}
	w.must(w.post("/v1/passes/"+w.pass+":give", map[string]any{"wallets": wallets}, nil))
	if arrived := w.awaitLimit(wallets); arrived != n {
		w.t.Fatalf("%d of %d gifts have arrived", arrived, n)
	}
}

// setUpBatches gives enough passes for the origin to mint in batches from then on.
func (w *world) setUpBatches() { w.give(16) }

// pendingBatch stops the chain, and claims orders of which at least two are then in a pending batch.
func (w *world) pendingBatch() []order {
	w.t.Helper()
	w.setUpBatches()
	orders := w.links("", 30)
	w.chain.Pause()
	w.rush(orders)
	wait.Until(w.t, "a batch is pending", func() bool {
		pending := w.chain.Pending(w.operator.address)
		if len(pending) == 6 && len(batches(slices.Clone(pending))) == 0 {
			w.chain.Mine() // the first claims came one by one, and have taken all the slots
		}
		return len(batches(pending)) > 0
	})
	return orders
}

// pendingOrder returns an order that is in the first pending batch.
func (w *world) pendingOrder(orders []order) order {
	data := batches(w.chain.Pending(w.operator.address))[0].Data()
	return orders[slices.IndexFunc(orders, func(o order) bool { return bytes.Contains(data, o.wallet().Bytes()) })]
}

func TestRushOfClaimsNeedsFewCallsAndLeavesTheWatcherItsOwn(t *testing.T) {
	const buyers = 400
	w := newWorld(t, setup{maxPending: 16, blockTime: time.Second, oneProvider: true, budget: model.CallBudget{PerSecond: 25}})
	orders := w.links("", buyers)
	w.providers[0].Set(rpctest.Fault{PerSecond: 25})
	forPasses := func() int { // the other calls depend on how many blocks it takes
		return w.saw("eth_estimateGas") + w.saw("eth_call") + w.saw("eth_sendRawTransaction") + w.saw("eth_getTransactionReceipt")
	}
	before := forPasses()
	w.chain.Pause() // however slowly they arrive, it is within one block
	w.rush(orders)
	w.chain.Resume()
	w.arrived(orders)
	if calls := forPasses() - before; calls > buyers {
		t.Errorf("%d calls for %d claims", calls, buyers)
	}
	if n := w.providers[0].Refused(); n > 0 {
		t.Errorf("the provider has refused %d calls", n)
	}
	if n := w.saw(`"fromBlock":"0x0"`); n > 0 {
		t.Errorf("%d searches of the whole chain", n)
	}
}

func TestBatchesFitIntoATransaction(t *testing.T) {
	t.Parallel()
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		w := newWorld(t, setup{amsterdam: amsterdam, maxPending: 16})
		w.give(150)
		mined := batches(w.chain.Mined(w.operator.address))
		if len(mined) == 0 || len(mined) > 30 || slices.ContainsFunc(mined, func(tx *types.Transaction) bool { return tx.Gas() > params.MaxTxGas/2 }) {
			t.Errorf("%d batches", len(mined))
		}
	})
}

func TestGiftWhoseNumberIsTakenHoldsUpNobody(t *testing.T) {
	t.Parallel()
	for name, whilePending := range map[string]bool{"before the batch is sent": false, "while it is pending": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, setup{})
			var made struct{ Contract string }
			w.must(w.post("/v1/passes", map[string]any{"name": "Numbered"}, &made))
			w.pass = made.Contract
			w.awaitCollection("done")
			w.asOperator(bindings.NewAccessPass().PackGrantRole(minterRole, w.viewer.address))
			w.setUpBatches()
			w.chain.Pause()
			theirs := w.sign(w.viewer, 0, gwei(1), bindings.NewAccessPass().PackMint(eve, big.NewInt(20)))
			w.must(w.chain.Submit(theirs))
			if !whilePending {
				w.chain.Mine()
			}
			wallets := w.giveMany()
			w.awaitPending(2)
			w.chain.Resume()
			w.awaitLimit(wallets)
			for _, wallet := range append(wallets, eve.Hex()) {
				if n := w.passesOf(common.HexToAddress(wallet)); n != 1 {
					t.Errorf("%s has %d passes", wallet, n)
				}
			}
		})
	}
}

func TestPendingBatchSurvivesARestartAndARefund(t *testing.T) {
	w := newWorld(t, setup{maxPending: 16})
	orders := w.pendingBatch()
	refunded := w.pendingOrder(orders)
	w.origin.Kill()
	w.must(w.cluster.Start(t.Context()))
	w.must(w.cancel(refunded.ID))
	w.chain.Resume()
	w.arrived(slices.DeleteFunc(orders, func(o order) bool { return o == refunded }))
	w.awaitOrder(refunded.ID, "cancelled")
	w.wantOwner(refunded, common.Address{})
	w.wantNoReverts()
}

func TestBatchThatAReorgRemovesIsMintedAgain(t *testing.T) {
	w := newWorld(t, setup{})
	orders := w.pendingBatch()
	one, pending := w.pendingOrder(orders), w.chain.Pending(w.operator.address)
	w.chain.Mine()
	w.awaitOrder(one.ID, "claimed")
	var rivals []*types.Transaction
	for _, tx := range pending {
		rivals = append(rivals, w.sign(w.operator, tx.Nonce(), gwei(1), nil))
	}
	w.chain.Reorg(rpctest.Reorg{Depth: 1, First: rivals, Lose: true})
	w.wantOwner(one, common.Address{})
	w.chain.Resume()
	wait.Until(t, "each pass is minted again", func() bool {
		return !slices.ContainsFunc(orders, func(o order) bool { return w.ownerOf(o) != o.wallet() })
	})
	w.arrived(orders)
}

func TestWithoutTheAdminRolePassesAreMintedOneByOne(t *testing.T) {
	w := newWorld(t, setup{maxPending: 16})
	w.setUpBatches()
	w.asOperator(bindings.NewAccessPass().PackRevokeRole(minterRole, common.Address(payer.Minter())))
	w.asOperator(bindings.NewAccessPass().PackRevokeRole([32]byte{}, w.operator.address))
	w.give(40)
	w.wantNoReverts()
}

func (w *world) wantNoReverts() {
	w.t.Helper()
	for _, tx := range w.chain.Mined(w.operator.address) {
		r := rpctest.Receipt(w.t, w.truth, tx.Hash())
		isEmptyBatch := len(r.Logs) == 0 && *tx.To() == common.Address(payer.Minter())
		if r.Status != types.ReceiptStatusSuccessful || isEmptyBatch {
			w.t.Errorf("transaction %d was paid for in vain", tx.Nonce())
		}
	}
}
