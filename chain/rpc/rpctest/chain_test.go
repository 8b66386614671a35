package rpctest_test

import (
	"crypto/ecdsa"
	"errors"
	"math/big"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/ethclient"
	"github.com/ethereum/go-ethereum/params"

	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// wallet is a funded account on a chain that makes blocks only on request.
type wallet struct {
	t      *testing.T
	chain  *rpctest.Chain
	proxy  *rpctest.Proxy
	client *ethclient.Client
	key    *ecdsa.PrivateKey
	from   common.Address
}

func newWallet(t *testing.T) *wallet {
	tier.Slow(t)
	w := &wallet{t: t, chain: rpctest.NewChain(t, rpctest.ChainConfig{Node: rpctest.Anvil(t), MaxPending: 3})}
	w.proxy = rpctest.New(t, w.chain.URL())
	var keyErr, dialErr error
	w.key, keyErr = crypto.GenerateKey()
	w.client, dialErr = ethclient.Dial(w.proxy.URL() + "/v2/key")
	if err := errors.Join(keyErr, dialErr); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(w.client.Close)
	w.from = crypto.PubkeyToAddress(w.key.PublicKey)
	w.chain.Fund(w.from, big.NewInt(params.Ether))
	w.chain.Mine()
	return w
}

// transfer signs a transaction that offers so many hundredths of a gwei, all of which may be its tip.
func (w *wallet) transfer(nonce uint64, fee int64) *types.Transaction {
	price := big.NewInt(fee * params.GWei / 100)
	return types.MustSignNewTx(w.key, types.LatestSignerForChainID(big.NewInt(31337)),
		&types.DynamicFeeTx{Nonce: nonce, To: &w.from, Gas: params.TxGas, GasTipCap: price, GasFeeCap: price})
}

// send fails the test unless the node's error has a phrase, or there is neither.
func (w *wallet) send(tx *types.Transaction, phrase string) {
	w.t.Helper()
	err := w.client.SendTransaction(w.t.Context(), tx)
	if (err == nil) != (phrase == "") || (err != nil && !strings.Contains(err.Error(), phrase)) {
		w.t.Fatalf("nonce %d: %v, want %q", tx.Nonce(), err, phrase)
	}
}

func (w *wallet) wantNonces(mined, pending uint64) {
	w.t.Helper()
	gotMined, minedErr := w.client.NonceAt(w.t.Context(), w.from, nil)
	gotPending, pendingErr := w.client.PendingNonceAt(w.t.Context(), w.from)
	if err := errors.Join(minedErr, pendingErr); err != nil || gotMined != mined || gotPending != pending {
		w.t.Fatalf("nonces %d and %d, want %d and %d; %v", gotMined, gotPending, mined, pending, err)
	}
}

func (w *wallet) hasReceipt(tx *types.Transaction) bool {
	w.t.Helper()
	_, err := w.client.TransactionReceipt(w.t.Context(), tx.Hash())
	if err != nil && !errors.Is(err, ethereum.NotFound) {
		w.t.Fatal(err)
	}
	return err == nil
}

func TestPoolHasGethsRules(t *testing.T) {
	w := newWallet(t)
	w.send(w.transfer(0, 200), "")
	w.send(w.transfer(0, 200), "already known")
	w.send(w.transfer(0, 219), "replacement transaction underpriced")
	w.send(w.transfer(0, 220), "")
	w.send(w.transfer(1, 1e7), "insufficient funds")
	w.send(w.transfer(2, 200), "")
	w.send(w.transfer(3, 200), "")
	w.send(w.transfer(4, 200), "txpool is full")
	w.wantNonces(0, 1)

	w.chain.Mine()
	w.wantNonces(1, 1) // the others wait behind the gap
	w.send(w.transfer(0, 300), "nonce too low")
	w.send(w.transfer(1, 700), "")
	w.chain.SetBaseFee(big.NewInt(6 * params.GWei))
	w.chain.Mine()
	w.wantNonces(2, 4) // they offer less than the base fee

	w.chain.Drop(func(tx *types.Transaction) bool { return tx.Nonce() == 3 })
	w.chain.SetBaseFee(big.NewInt(params.GWei))
	w.chain.Mine()
	w.wantNonces(3, 3)
}

func TestReorgMinesTransactionsAgainOrLosesThem(t *testing.T) {
	w := newWallet(t)
	tx, rival := w.transfer(0, 200), w.transfer(0, 201)
	w.send(tx, "")
	w.chain.Mine()
	w.chain.Reorg(rpctest.Reorg{Depth: 1})
	if !w.hasReceipt(tx) {
		t.Error("the transaction was not mined again")
	}
	w.chain.Reorg(rpctest.Reorg{Depth: 2, First: []*types.Transaction{rival}})
	if w.hasReceipt(tx) || !w.hasReceipt(rival) {
		t.Error("the rival did not take the nonce")
	}
	w.chain.Reorg(rpctest.Reorg{Depth: 3, Lose: true})
	w.wantNonces(0, 0)
	if w.hasReceipt(rival) {
		t.Error("a lost transaction has a receipt")
	}
}

func TestProviderLagsSwallowsAndLimits(t *testing.T) {
	w := newWallet(t)
	tx := w.transfer(0, 200)
	w.proxy.Set(rpctest.Fault{Swallows: true})
	w.send(tx, "")
	w.wantNonces(0, 0)

	w.proxy.Set(rpctest.Fault{LateReceipts: 1})
	w.send(tx, "")
	w.chain.Mine()
	w.wantNonces(1, 1)
	if w.hasReceipt(tx) {
		t.Error("the receipt is not late")
	}

	w.proxy.Set(rpctest.Fault{Lag: rpctest.Lag{Blocks: 1, Methods: []string{"eth_getTransactionCount"}}})
	w.wantNonces(0, 0)

	w.proxy.Set(rpctest.Fault{PerSecond: 0.001})
	if _, err := w.client.BlockNumber(t.Context()); err == nil || !strings.Contains(err.Error(), "rate limit") {
		t.Errorf("above the rate: %v", err)
	}
}
