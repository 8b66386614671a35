package rpc_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/ethereum/go-ethereum/common/hexutil"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// wasteful returns n as the owner of token n, except for tokens 1, 2 and 5: there it runs
// INVALID, as assert does before Solidity 0.8, and burns all gas of the call.
//
//	CALLDATALOAD(4), EQ 1, EQ 2 OR, EQ 5 OR, JUMPI to INVALID
//	MSTORE at 0, RETURN 32 bytes, JUMPDEST INVALID
const wasteful = "0x600435" + "80600114" + "81600214" + "17" + "81600514" + "17" + "601d57" + "5f5260205ff3" + "000000" + "5bfe"

func TestCallThatBurnsAllGasDoesNotAffectOthers(t *testing.T) {
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		w := beginFork(t, false, amsterdam)
		old := deploy(t, w, wasteful)
		at := w.chain.Head().Hash
		for name, c := range map[string]*rpc.Client{"multicall": w.client, "single": w.again(t,
			func(f *chains.Chain) { f.MulticallCode = nil }), "carried": w.again(t, func(f *chains.Chain) { f.MulticallCode = []model.Hash{{1}} })} {
			for _, n := range []int64{3, 7, 120} {
				var calls []rpc.Call
				for id := int64(1); id <= n; id++ {
					calls = append(calls, rpc.Call{Block: at, To: old, Data: ownerOf(t, id)})
				}
				got, err := c.Read(t.Context(), calls)
				if err != nil {
					t.Fatal(err)
				}
				for i, r := range got {
					burnt := i == 0 || i == 1 || i == 4
					if r.Err != nil || r.Reverted != burnt || !burnt && (len(r.Data) != 32 || int(r.Data[31]) != i+1) {
						t.Errorf("%s, token %d of %d: %+v", name, i+1, n, r)
					}
				}
			}
		}
	})
}

// toll is a provider whose chain deducts the cost of posting a call's data on L1 from the call's
// gas, as Arbitrum does.
type toll struct {
	perByte, fixed atomic.Int64
	refuses        atomic.Int64 // refuses calls with less gas, but passes on all of it
	most           atomic.Int64 // gas cap per call, 0 for none

	mu   sync.Mutex // guards gas
	gas  []uint64   // of each call
	node string
}

func (p *toll) call(raw json.RawMessage) json.RawMessage {
	var c struct {
		Version string            `json:"jsonrpc"`
		ID      json.RawMessage   `json:"id"`
		Method  string            `json:"method"`
		Params  []json.RawMessage `json:"params"`
	}
	_ = json.Unmarshal(raw, &c)
	if c.Method == "eth_call" {
		var msg map[string]any
		_ = json.Unmarshal(c.Params[0], &msg)
		text, _ := msg["gas"].(string)
		gas, err := hexutil.DecodeUint64(text)
		data, _ := msg["data"].(string)
		if err == nil {
			p.mu.Lock()
			p.gas = append(p.gas, gas)
			p.mu.Unlock()
			if most := p.most.Load(); most > 0 && gas > uint64(most) {
				return json.RawMessage(fmt.Sprintf(`{"jsonrpc":"2.0","id":%s,"error":{"code":-32003,"message":"gas limit too high"}}`, c.ID))
			}
			cost := uint64(p.fixed.Load() + p.perByte.Load()*int64(len(data)/2))
			if gas < cost+21_000 || gas < uint64(p.refuses.Load()) {
				return json.RawMessage(fmt.Sprintf(`{"jsonrpc":"2.0","id":%s,"error":{"code":-32000,"message":"err: intrinsic gas too low (supplied gas %d)"}}`, c.ID, gas))
			}
			msg["gas"] = hexutil.Uint64(gas - cost)
			c.Params[0], _ = json.Marshal(msg)
		}
	}
	body, _ := json.Marshal(c)
	res, err := http.Post(p.node, "application/json", bytes.NewReader(body))
	if err != nil {
		return nil
	}
	defer res.Body.Close()
	out, _ := io.ReadAll(res.Body)
	return out
}

// ServeHTTP answers calls and batches.
func (p *toll) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	var batch []json.RawMessage
	if json.Unmarshal(body, &batch) != nil {
		_, _ = w.Write(p.call(body))
		return
	}
	for i := range batch {
		batch[i] = p.call(batch[i])
	}
	_ = json.NewEncoder(w).Encode(batch)
}

func TestReadsAllowForTheL1DataFee(t *testing.T) { hardfork.Each(t, readsAllowForTheL1DataFee) }

func readsAllowForTheL1DataFee(t *testing.T, amsterdam bool) {
	tier.Slow(t)
	w := beginFork(t, false, amsterdam)
	w.mint(t, "7")
	old, hog := deploy(t, w, wasteful), deploy(t, w, greedy)
	for name, set := range map[string]func(*toll){
		"no fee":                   func(*toll) {},
		"less than the gas limit":  func(p *toll) { p.fixed.Store(1_970_000) },
		"about the gas limit":      func(p *toll) { p.fixed.Store(1_999_000) },
		"more than the gas limit":  func(p *toll) { p.fixed.Store(9_000_000) },
		"fee per byte":             func(p *toll) { p.perByte.Store(8_000) },
		"too much for a long call": func(p *toll) { p.perByte.Store(40_000) },
		"required but not charged": func(p *toll) { p.refuses.Store(12_000_000) },
		"low gas cap":              func(p *toll) { p.most.Store(1_500_000) },
		"low gas cap and a fee":    func(p *toll) { p.most.Store(10_000_000); p.fixed.Store(3_000_000) },
	} {
		t.Run(name, func(t *testing.T) {
			p := &toll{node: w.chain.URL()}
			s := httptest.NewServer(p)
			defer s.Close()
			c, _ := remembers(t, s.URL)
			set(p)
			at := w.chain.Head().Hash
			calls := []rpc.Call{{Block: at, To: w.pass, Data: ownerOf(t, 7)}, {Block: at, To: w.pass, Data: ownerOf(t, 8)}, {Block: at, To: hog, Data: ownerOf(t, 1)},
				{Block: at, To: w.pass, Data: ownerOf(t, 7), Gas: 900_000}}
			for id := int64(1); id <= 40; id++ {
				calls = append(calls, rpc.Call{Block: at, To: old, Data: ownerOf(t, id)})
			}
			for try := range 2 {
				got, err := c.Read(t.Context(), calls)
				if err != nil {
					t.Fatal(err)
				}
				for i, r := range got {
					id := i - 3
					no := i == 1 || i == 2 || id == 1 || id == 2 || id == 5
					if r.Err != nil || r.Reverted != no || !no && len(r.Data) != 32 {
						t.Fatalf("try %d, call %d: %+v", try, i, r)
					}
				}
			}
		})
	}
}

func TestUnaffordableDataFeeIsNotARevert(t *testing.T) {
	w := begin(t, false)
	w.mint(t, "7")
	p := &toll{node: w.chain.URL()}
	s := httptest.NewServer(p)
	defer s.Close()
	c, _ := remembers(t, s.URL)
	p.fixed.Store(1 << 40)
	got, err := c.Read(t.Context(), []rpc.Call{{Block: w.chain.Head().Hash, To: w.pass, Data: ownerOf(t, 7)}})
	if err != nil || fault.KindOf(got[0].Err) != fault.Stale {
		t.Fatalf("%+v, %v", got, err)
	}
	p.fixed.Store(0)
	if got, err = c.Read(t.Context(), []rpc.Call{{Block: w.chain.Head().Hash, To: w.pass, Data: ownerOf(t, 7)}}); err != nil || len(got[0].Data) != 32 {
		t.Errorf("after the fee fell: %+v, %v", got, err)
	}
}

// A failed call makes the client measure the data fee. On a chain without one, no limit may rise.
func TestCostOfACreationIsNotTakenForADataFee(t *testing.T) {
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		w := beginFork(t, false, amsterdam)
		hog := deploy(t, w, greedy)
		p := &toll{node: w.chain.URL()}
		s := httptest.NewServer(p)
		defer s.Close()
		c, _ := remembers(t, s.URL)
		const limit = 1_000_000
		for _, size := range []int{4, 8 << 10} {
			call := rpc.Call{Block: w.chain.Head().Hash, To: hog, Data: make([]byte, size), Gas: limit}
			if got, err := c.Read(t.Context(), []rpc.Call{call}); err != nil || !got[0].Reverted {
				t.Fatalf("%+v, %v", got, err)
			}
		}
		if most := slices.Max(p.gas); most > limit {
			t.Errorf("a call got %d gas, limit %d", most, limit)
		}
	})
}
