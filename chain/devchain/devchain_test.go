package devchain_test

import (
	"cmp"
	"context"
	"crypto/ecdsa"
	"math/big"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/ethclient"
	"github.com/ethereum/go-ethereum/params"
	"github.com/ethereum/go-ethereum/rpc"

	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// timeout is far longer than any step of these tests takes.
const timeout = 30 * time.Second

// account is a funded account on its own chain, with a client over WebSocket.
type account struct {
	*devchain.Chain
	client *ethclient.Client
	key    *ecdsa.PrivateKey
	from   common.Address
	nonce  uint64
}

func begin(t *testing.T, cfg devchain.Config) *account {
	t.Helper()
	cfg.Amsterdam = hardfork.Amsterdam()
	return beginExactly(t, cfg)
}

// beginExactly is begin for tests that choose the hard fork themselves.
func beginExactly(t *testing.T, cfg devchain.Config) *account {
	t.Helper()
	tier.Slow(t)
	key, err := crypto.GenerateKey()
	if err != nil {
		t.Fatal(err)
	}
	w := &account{key: key, from: crypto.PubkeyToAddress(key.PublicKey)}
	cfg.Addr, cfg.ChainID, cfg.Fund = cmp.Or(cfg.Addr, "127.0.0.1:0"), 31337, []model.Address{model.Address(w.from)}
	if w.Chain, err = devchain.Start(t.Context(), cfg); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = w.Close() })
	if w.client, err = ethclient.Dial(w.WebSocketURL()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(w.client.Close)
	return w
}

// sign returns a transaction with the next nonce.
func (w *account) sign(to *common.Address, data []byte, tip int64, gas uint64) *types.Transaction {
	id := big.NewInt(31337)
	tx := types.MustSignNewTx(w.key, types.LatestSignerForChainID(id), &types.DynamicFeeTx{ChainID: id, Nonce: w.nonce,
		To: to, Data: data, Gas: gas, GasTipCap: big.NewInt(tip), GasFeeCap: big.NewInt(100 * params.GWei)})
	w.nonce++
	return tx
}

// send sends a transaction with a tip in wei and a gas limit.
func (w *account) send(t *testing.T, to *common.Address, data []byte, tip int64, gas uint64) common.Hash {
	t.Helper()
	tx := w.sign(to, data, tip, gas)
	if err := w.client.SendTransaction(t.Context(), tx); err != nil {
		t.Fatal(err)
	}
	return tx.Hash()
}

// heads subscribes to new heads.
func (w *account) heads(t *testing.T) <-chan *types.Header {
	t.Helper()
	heads := make(chan *types.Header, 100)
	sub, err := w.client.SubscribeNewHead(t.Context(), heads)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(sub.Unsubscribe)
	return heads
}

func next(t *testing.T, heads <-chan *types.Header) *types.Header {
	t.Helper()
	select {
	case h := <-heads:
		return h
	case <-time.After(timeout):
		t.Fatalf("no new head within %v", timeout)
		return nil
	}
}

// mined waits until a block has the transaction.
func (w *account) mined(t *testing.T, heads <-chan *types.Header, hash common.Hash) *types.Receipt {
	t.Helper()
	for begun := time.Now(); time.Since(begun) < timeout; {
		next(t, heads)
		if r, err := w.client.TransactionReceipt(t.Context(), hash); err == nil {
			return r
		}
	}
	t.Fatalf("transaction not mined within %v", timeout)
	return nil
}

func TestIdleChainSealsEmptyBlocks(t *testing.T) {
	tier.Slow(t)
	w := begin(t, devchain.Config{})
	heads := w.heads(t)
	first, second := next(t, heads), next(t, heads)
	if second.Number.Uint64() != first.Number.Uint64()+1 {
		t.Fatalf("block %v follows block %v", second.Number, first.Number)
	}
	for _, h := range []*types.Header{first, second} {
		if ahead := time.Until(time.Unix(int64(h.Time), 0)); ahead > 0 {
			t.Errorf("idle block %v is %v ahead of the clock", h.Number, ahead)
		}
	}
}

func TestTipOfOneWeiAndLargeFeeAreAccepted(t *testing.T) {
	w := begin(t, devchain.Config{})
	heads := w.heads(t)
	if r := w.mined(t, heads, w.send(t, &w.from, nil, 1, params.TxGas)); r.Status != types.ReceiptStatusSuccessful {
		t.Fatal("transaction with a tip of 1 wei reverted")
	}
	// 15 million gas at 100 gwei cost 1.5 ether. Geth's default limit is 1 ether.
	w.mined(t, heads, w.send(t, &w.from, nil, 1, 15_000_000))
}

func TestBurstStaysCloseToTheClock(t *testing.T) {
	const lead = 1500 * time.Millisecond
	w := begin(t, devchain.Config{MaxAhead: lead})
	heads := w.heads(t)
	for range 4 {
		hash := w.send(t, &w.from, nil, 1, params.TxGas)
		r := w.mined(t, heads, hash)
		h, err := w.client.HeaderByHash(t.Context(), r.BlockHash)
		if err != nil {
			t.Fatal(err)
		}
		if ahead := time.Until(time.Unix(int64(h.Time), 0)); ahead > lead {
			t.Fatalf("block %v is %v ahead of the clock", h.Number, ahead)
		}
	}
}

func TestBurstHasNoEmptyBlocks(t *testing.T) {
	tier.Slow(t)
	w := begin(t, devchain.Config{MaxAhead: time.Hour})
	heads := w.heads(t)
	begun := w.mined(t, heads, w.send(t, &w.from, nil, 1, params.TxGas)).BlockNumber.Uint64()
	for range 20 { // three transactions at once, then one
		for range 2 {
			w.send(t, &w.from, nil, 1, params.TxGas)
		}
		w.mined(t, heads, w.send(t, &w.from, nil, 1, params.TxGas))
		w.mined(t, heads, w.send(t, &w.from, nil, 1, params.TxGas))
	}
	empty := 0
	for n := begun; n <= w.Head().Number; n++ {
		b, err := w.client.BlockByNumber(t.Context(), new(big.Int).SetUint64(n))
		if err != nil {
			t.Fatal(err)
		}
		if len(b.Transactions()) == 0 {
			empty++
		}
	}
	if empty > 0 { // the chain is far ahead of the clock, so no idle block is due
		t.Fatalf("%d of %d blocks are empty", empty, w.Head().Number-begun+1)
	}
}

func TestCommitIncludesEveryAcceptedTransaction(t *testing.T) {
	tier.Slow(t)
	w := begin(t, devchain.Config{Manual: true})
	for round := range 50 {
		var batch []rpc.BatchElem // no round trip between two transactions
		for range 3 {
			raw, err := w.sign(&w.from, nil, 1, params.TxGas).MarshalBinary()
			if err != nil {
				t.Fatal(err)
			}
			batch = append(batch, rpc.BatchElem{Method: "eth_sendRawTransaction", Args: []any{hexutil.Bytes(raw)}, Result: new(common.Hash)})
		}
		var sealed model.BlockRef
		batch = append(batch, rpc.BatchElem{Method: "dev_commit", Result: &sealed})
		if err := w.client.Client().BatchCallContext(t.Context(), batch); err != nil {
			t.Fatal(err)
		}
		if n, err := w.client.TransactionCount(t.Context(), common.Hash(sealed.Hash)); err != nil || n != 3 {
			t.Fatalf("round %d: block %d has %d of 3 transactions, %v", round, sealed.Number, n, err)
		}
	}
}

func TestGasCostsAreThoseOfReleasedForks(t *testing.T) {
	w := beginExactly(t, devchain.Config{Manual: true})
	var used []uint64
	// PUSH1 1 PUSH0, then POP or SSTORE: only the last byte differs, and calldata costs the same.
	for _, last := range []byte{0x50, 0x55} {
		hash := w.send(t, nil, []byte{0x60, 1, 0x5f, last}, 1, 1_000_000)
		if _, err := w.Commit(); err != nil {
			t.Fatal(err)
		}
		r, err := w.client.TransactionReceipt(t.Context(), hash)
		if err != nil || r.Status != types.ReceiptStatusSuccessful {
			t.Fatalf("%+v, %v", r, err)
		}
		used = append(used, r.GasUsed)
	}
	// EIP-2929: a new value in a cold slot. Unreleased forks change the cost.
	const pop, sstore = 2, 20_000 + 2_100
	if got := used[1] - used[0]; got != sstore-pop {
		t.Fatalf("storing a word costs %d gas, want %d", got+pop, sstore)
	}
}

func TestMulticallIsInTheGenesis(t *testing.T) {
	w := begin(t, devchain.Config{Manual: true})
	at, calls := common.HexToAddress(devchain.MulticallAddress), bindings.NewMulticall()
	data := calls.PackAggregate3([]bindings.MulticallCall3{{Target: at, AllowFailure: true, CallData: []byte{1, 2, 3, 4}}, {Target: common.Address{4}}})
	out, err := w.client.CallContract(t.Context(), ethereum.CallMsg{To: &at, Data: data}, nil)
	if err != nil {
		t.Fatal(err)
	}
	results, err := calls.UnpackAggregate3(out)
	if err != nil || len(results) != 2 || results[0].Success || !results[1].Success {
		t.Fatalf("%+v, %v", results, err)
	}
}

func TestWrongConfigIsRejected(t *testing.T) {
	busy, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer busy.Close()
	cases := []struct {
		name, field string
		kind        fault.Kind
		cfg         devchain.Config
	}{
		{"no port", "addr", fault.Invalid, devchain.Config{Addr: "127.0.0.1", ChainID: 1}},
		{"port by name", "addr", fault.Invalid, devchain.Config{Addr: "127.0.0.1:http", ChainID: 1}},
		{"all interfaces", "addr", fault.Invalid, devchain.Config{Addr: "0.0.0.0:0", ChainID: 1}},
		{"address of another machine", "addr", fault.Invalid, devchain.Config{Addr: "192.0.2.1:0", ChainID: 1}},
		{"no chain id", "chain_id", fault.Invalid, devchain.Config{Addr: "127.0.0.1:0"}},
		{"negative lead", "max_ahead", fault.Invalid, devchain.Config{Addr: "127.0.0.1:0", ChainID: 1, MaxAhead: -1}},
		{"port in use", "", fault.Unavailable, devchain.Config{Addr: busy.Addr().String(), ChainID: 1}},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			chain, err := devchain.Start(t.Context(), c.cfg)
			if err == nil {
				_ = chain.Close()
				t.Fatal("started with a wrong configuration")
			}
			if fault.KindOf(err) != c.kind || fault.FieldOf(err) != c.field {
				t.Fatalf("kind %v, field %q: %v", fault.KindOf(err), fault.FieldOf(err), err)
			}
		})
	}
}

func TestCloseFreesThePortDespiteOpenConnections(t *testing.T) {
	w := begin(t, devchain.Config{Addr: ports.Addr(t)})
	w.heads(t)
	over, err := ethclient.Dial(w.URL())
	if err != nil {
		t.Fatal(err)
	}
	defer over.Close()
	if _, err := over.BlockNumber(t.Context()); err != nil { // keeps its connection open
		t.Fatal(err)
	}
	addr := strings.TrimPrefix(w.URL(), "http://")
	for range 2 {
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
	}
	l, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatalf("port is not free: %v", err)
	}
	l.Close()
	if _, err := w.Commit(); fault.KindOf(err) != fault.Unavailable {
		t.Fatalf("commit after Close: %v", err)
	}
}

func TestChainStopsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	chain, err := devchain.Start(ctx, devchain.Config{Addr: "127.0.0.1:0", ChainID: 31337})
	if err != nil {
		t.Fatal(err)
	}
	cancel()
	select {
	case <-chain.Done():
	case <-time.After(timeout):
		t.Fatal("still running after its context ended")
	}
}
