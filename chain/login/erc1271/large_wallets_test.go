package erc1271_test

import (
	"context"
	"encoding/binary"
	"math/big"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/login/erc1271"
	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
)

// burningChain is a chain on which every factory burns all its gas.
type burningChain struct {
	stalledChain
	largeGas atomic.Int64 // used by large checks
}

func (b *burningChain) ReadApart(_ context.Context, calls []rpc.Call) ([]rpc.Result, error) {
	gas := uint32(4_000_000)
	if calls[0].Gas > 31_000_000 {
		gas = 31_000_000
		b.largeGas.Add(int64(gas))
		time.Sleep(100 * time.Millisecond)
	}
	return []rpc.Result{{Data: binary.BigEndian.AppendUint32([]byte{byte(sig.NoCode)}, gas)}}, nil
}

func TestLargeChecksKeepToTheirBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		chain := &burningChain{stalledChain: stalledChain{head: blockOf(3)}}
		k, err := erc1271.New(notified{}, zap.NewNop(), erc1271.NewMetrics(prometheus.NewRegistry()), chain)
		if err != nil {
			t.Fatal(err)
		}
		const seconds, loginsPerSecond = 30, 20
		var logins sync.WaitGroup
		var unanswered atomic.Int64
		for n := range seconds * loginsPerSecond {
			v := voucher(model.Address{1}, wrap(t, model.Address{2}, nil, []byte{byte(n), byte(n >> 8)}))
			logins.Go(func() {
				unanswered.Add(1)
				defer unanswered.Add(-1)
				valid, _, err := k.Check(t.Context(), v)
				if kind := fault.KindOf(err); valid || (kind != fault.Stale && kind != fault.Unauthorized) {
					t.Errorf("%t, %v", valid, err)
				}
			})
			time.Sleep(time.Second / loginsPerSecond)
			synctest.Wait()
			if waiting := unanswered.Load(); waiting > 4 {
				t.Errorf("%d logins wait for a large check, limit 4", waiting)
			}
		}
		logins.Wait()
		const budget, burst = (seconds + 2) * 20_000_000, 40_000_000 + 31_000_000
		if used := chain.largeGas.Load(); used < budget/2 || used > budget+burst {
			t.Errorf("large checks used %d gas, budget %d", used, budget)
		}
	})
}

// callLarge runs the large validator with a node's gas limit.
func (w *world) callLarge(v model.Voucher, limit uint64) (sig.Result, uint32, error) {
	w.t.Helper()
	code, err := sig.LargeValidatorCall(v)
	if err != nil {
		w.t.Fatal(err)
	}
	answer, err := w.client.CallContract(w.t.Context(), ethereum.CallMsg{Data: code, Gas: limit}, nil)
	if err != nil {
		return sig.Invalid, 0, err
	}
	return sig.DecodeResult(answer)
}

func TestLargeValidatorLimitsTheGasOfAViewersCode(t *testing.T) {
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		w := onFork(t, amsterdam)
		burn := w.hostile(0)
		limit := uint32(4_000_000)
		if amsterdam {
			limit = 31_000_000
		}
		got, gas, err := w.callLarge(voucher(model.Address{1}, wrap(t, burn, nil, nil)), 50_000_000)
		if err != nil || got != sig.NoCode || gas < limit || gas > limit+50_000 {
			t.Errorf("a factory that burns all gas: %d with %d gas, %v; limit %d", got, gas, err, limit)
		}
		got, gas, err = w.callLarge(voucher(burn, []byte{1}), 50_000_000)
		if err != nil || got != sig.Invalid || gas > 1_300_000 {
			t.Errorf("an account that burns all gas: %d with %d gas, %v", got, gas, err)
		}
	})
}

func TestLargeValidatorUsesWhatTheNodeAllows(t *testing.T) {
	w, owner := onFork(t, true), newKey(t)
	factory := w.deploy(bindings.SizedFactoryMetaData.Bin, nil)
	withCode := func(codeBytes int64) model.Voucher {
		wallet, how := w.sized(factory, addressOf(owner), codeBytes, 1)
		return voucher(wallet, wrap(t, factory, how, sign(t, owner, text)))
	}
	// The code alone costs 7,650,000, but the budget is charged only its earlier price.
	if got, gas, err := w.callLarge(withCode(5_000), 16_000_000); err != nil || got != sig.Valid || gas > 2_000_000 {
		t.Errorf("a wallet within the node's limit: %d with %d gas, %v", got, gas, err)
	}
	if got, _, err := w.callLarge(withCode(15_000), 16_000_000); err == nil {
		t.Errorf("a wallet above the node's limit: result %d, want none", got)
	}

	// A node may run a call like a transaction, whose gas above 2^24 is a reservoir for state.
	code, err := sig.LargeValidatorCall(withCode(15_000))
	if err != nil {
		t.Fatal(err)
	}
	r := w.send(w.rich, func(nonce uint64, tip, fee *big.Int) types.TxData {
		return &types.DynamicFeeTx{ChainID: big.NewInt(chainID), Nonce: nonce, GasTipCap: tip, GasFeeCap: fee,
			Gas: 40_000_000, Data: code}
	})
	answer, err := w.client.CodeAt(t.Context(), r.ContractAddress, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got, _, err := sig.DecodeResult(answer); err != nil || got != sig.Valid {
		t.Errorf("with a reservoir: %d, %v", got, err)
	}
}
