package rpc_test

import (
	"bytes"
	"net/http/httptest"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
)

// answers returns its own address, long returns 2,048 zeros.

const (
	answers = "0x305f5260205ff3"
	long    = "0x6108005ff3"
)

func TestBulkCallsDoNotShareGas(t *testing.T) {
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		w := beginFork(t, false, amsterdam)
		w.mint(t, "1")
		mine := w.op.Address()
		var calls []rpc.Call
		for _, code := range []string{answers, greedy, long} {
			to := deploy(t, w, code)
			for range 40 {
				calls = append(calls, rpc.Call{To: to, Data: ownerOf(t, 1)})
			}
		}
		calls = append(calls, rpc.Call{To: w.pass, Data: ownerOf(t, 1)}, rpc.Call{To: w.pass, Data: ownerOf(t, 2)})
		for i := range calls {
			calls[i].Block, calls[i].Bulk = w.chain.Head().Hash, true
		}
		got, err := w.client.Read(t.Context(), calls)
		if err != nil {
			t.Fatal(err)
		}
		for i, r := range got[:120] {
			ok := !r.Reverted && bytes.HasSuffix(r.Data, calls[i].To[:])
			switch i / 40 {
			case 1:
				ok = r.Reverted && len(r.Data) == 0
			case 2:
				ok = !r.Reverted && len(r.Data) == 2048
			}
			if !ok || r.Err != nil {
				t.Errorf("call %d: %+v", i, r)
			}
		}
		if owner := got[120]; owner.Err != nil || !bytes.HasSuffix(owner.Data, mine[:]) {
			t.Errorf("existing token: %+v", owner)
		}
		if nobody := got[121]; nobody.Err != nil || !nobody.Reverted || len(nobody.Data) == 0 {
			t.Errorf("unknown token: %+v", nobody)
		}
	})
}

// The results are paid for like a contract's code. If the gas does not cover them, the whole request
// fails, and the client makes no bulk calls for an hour.
func TestBulkCallsKeepGasForTheirResults(t *testing.T) {
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		w := beginFork(t, false, amsterdam)
		cheap, hog := deploy(t, w, answers), deploy(t, w, greedy)
		var calls []rpc.Call
		for _, to := range slices.Concat(slices.Repeat([]model.Address{cheap}, 230), slices.Repeat([]model.Address{hog}, 20)) {
			calls = append(calls, rpc.Call{Block: w.chain.Head().Hash, To: to, Data: ownerOf(t, 1), Bulk: true})
		}
		p := &toll{node: w.chain.URL()}
		s := httptest.NewServer(p)
		defer s.Close()
		c, _ := remembers(t, s.URL)
		got, err := c.Read(t.Context(), calls)
		if err != nil {
			t.Fatal(err)
		}
		for i, r := range got {
			if r.Err != nil || r.Reverted != (calls[i].To == hog) {
				t.Fatalf("call %d: %+v", i, r)
			}
		}

		before := len(p.gas)
		calls[1].To = w.pass
		if _, err := c.Read(t.Context(), calls[:2]); err != nil {
			t.Fatal(err)
		}
		if made := len(p.gas) - before; made != 1 {
			t.Errorf("reads of two contracts took %d calls afterwards, want 1", made)
		}
	})
}
