package payments

import (
	"context"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/params"

	"github.com/streamgate/streamgate/chain/payer"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// mintReservation is a little more than the origin reserves for a minting at 1 gwei, in wei.
const mintReservation = 300_000 * params.GWei

func gwei(n int64) *big.Int { return big.NewInt(n * params.GWei) }

func (o order) tokenID() *big.Int {
	id, _ := new(big.Int).SetString(o.Token, 10)
	return id
}

// read calls the collection at the head. The result is nil if it reverts.
func (w *world) read(data []byte) []byte {
	w.t.Helper()
	pass := common.HexToAddress(w.pass)
	out, err := w.truth.CallContract(context.Background(), ethereum.CallMsg{To: &pass, Data: data}, nil)
	if err != nil && !strings.Contains(err.Error(), "revert") {
		w.t.Fatal(err)
	}
	return out
}

// ownerOf returns who has the pass of an order; zero if it does not exist.
func (w *world) ownerOf(o order) common.Address {
	return common.BytesToAddress(w.read(bindings.NewAccessPass().PackOwnerOf(o.tokenID())))
}

func (w *world) expiryOf(o order) uint64 {
	return new(big.Int).SetBytes(w.read(bindings.NewAccessPass().PackExpiresAt(o.tokenID()))).Uint64()
}

func (w *world) passesOf(wallet common.Address) int64 {
	return new(big.Int).SetBytes(w.read(bindings.NewAccessPass().PackBalanceOf(wallet))).Int64()
}

func (w *world) wantOwner(o order, want common.Address) {
	w.t.Helper()
	if got := w.ownerOf(o); got != want {
		w.t.Errorf("the pass of order %s is with %s, want %s", o.ID, got, want)
	}
}

// sign signs a call of the collection from elsewhere than the origin. Without data, it is an empty transfer.
func (w *world) sign(from account, nonce uint64, tip *big.Int, data []byte) *types.Transaction {
	to := common.HexToAddress(w.pass)
	if data == nil {
		to = w.viewer.address
	}
	return types.MustSignNewTx(from.key, types.LatestSignerForChainID(big.NewInt(harness.ChainID)),
		&types.DynamicFeeTx{Nonce: nonce, To: &to, Data: data, Gas: 200_000, GasTipCap: tip, GasFeeCap: gwei(50)})
}

// foreign signs an empty transfer with the operator's key, as its owner might. Without a tip, it is never mined.
func (w *world) foreign(nonce uint64) *types.Transaction {
	return types.MustSignNewTx(w.operator.key, types.LatestSignerForChainID(big.NewInt(harness.ChainID)),
		&types.DynamicFeeTx{Nonce: nonce, To: &w.viewer.address, Gas: params.TxGas, GasTipCap: gwei(0), GasFeeCap: gwei(2)})
}

// nonceAt returns an account's nonce so many blocks below the head.
func (w *world) nonceAt(a account, depth uint64) uint64 {
	nonce, err := w.truth.NonceAt(context.Background(), a.address, new(big.Int).SetUint64(w.chain.Head()-depth))
	if err != nil {
		w.t.Error(err)
	}
	return nonce
}

// asOperator calls the collection with the operator's key, from elsewhere than the origin, and waits for the block.
func (w *world) asOperator(data []byte) {
	w.t.Helper()
	tx := w.sign(w.operator, w.nonceAt(w.operator, 0), gwei(1), data)
	w.must(w.chain.Submit(tx))
	rpctest.Receipt(w.t, w.truth, tx.Hash())
}

// batches returns those of some transactions that mint in batches.
func batches(all []*types.Transaction) []*types.Transaction {
	return slices.DeleteFunc(all, func(tx *types.Transaction) bool { return *tx.To() != common.Address(payer.Minter()) })
}

// awaitPending waits until the pool has so many of the operator's transactions.
func (w *world) awaitPending(n int) {
	w.t.Helper()
	wait.Eventually(w.t, fmt.Sprint(n, " transactions are pending"), func(context.Context) error {
		if got := len(w.chain.Pending(w.operator.address)); got != n {
			return fmt.Errorf("%d are", got)
		}
		return nil
	})
}

// spent returns what the origin's transactions have cost, in wei.
func (w *world) spent() *big.Int {
	all := new(big.Int)
	for _, tx := range w.chain.Mined(w.operator.address) {
		if *tx.To() == w.viewer.address { // from elsewhere
			continue
		}
		receipt, err := w.truth.TransactionReceipt(context.Background(), tx.Hash())
		if err != nil {
			continue // a reorg has just removed it
		}
		all.Add(all, new(big.Int).Mul(receipt.EffectiveGasPrice, new(big.Int).SetUint64(receipt.GasUsed)))
	}
	return all
}

// allowOnly sets the daily limit to what has been spent, and so much more.
func (w *world) allowOnly(more *big.Int) { w.restartWithLimit(new(big.Int).Add(w.spent(), more)) }

// wantWithinLimit checks the spending. It allows nothing extra for burns, so none may follow allowOnly.
func (w *world) wantWithinLimit() {
	w.t.Helper()
	spent := w.spent()
	w.t.Logf("spent %v wei, limit %v", spent, w.limit)
	if spent.Cmp(w.limit) > 0 {
		w.t.Errorf("the limit is exceeded by %v wei", spent.Sub(spent, w.limit))
	}
}
