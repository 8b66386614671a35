package devchain_test

import (
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/params"

	"github.com/streamgate/streamgate/chain/devchain"
)

func TestAmsterdamDeploysLargeContractAtItsNewPrice(t *testing.T) {
	w := beginExactly(t, devchain.Config{Amsterdam: true})
	heads := w.heads(t)
	code := []byte{0x61, 0x60, 0x00, 0x5f, 0xf3} // returns params.MaxCodeSize zeros
	gas, err := w.client.EstimateGas(t.Context(), ethereum.CallMsg{From: w.from, Data: code})
	if err != nil {
		t.Fatal(err)
	}
	r := w.mined(t, heads, w.send(t, nil, code, 1, gas))
	const codeGas = params.MaxCodeSize * params.CostPerStateByte
	if r.Status != types.ReceiptStatusSuccessful || r.GasUsed < codeGas {
		t.Fatalf("status %d with %d gas, want success with at least %d", r.Status, r.GasUsed, codeGas)
	}
}

func TestFolderKeepsItsHardFork(t *testing.T) {
	for _, amsterdam := range []bool{false, true} {
		cfg := devchain.Config{Dir: t.TempDir(), Manual: true, Amsterdam: amsterdam}
		w := beginExactly(t, cfg)
		w.send(t, &w.from, nil, 1, params.TxGas)
		head, err := w.Commit()
		if err != nil {
			t.Fatal(err)
		}
		_ = w.Close()

		again := beginExactly(t, cfg)
		if next, err := again.Commit(); err != nil || next.Number != head.Number+1 {
			t.Errorf("Amsterdam %v: block %d follows block %d, %v", amsterdam, next.Number, head.Number, err)
		}
		_ = again.Close()

		other := devchain.Config{Addr: "127.0.0.1:0", ChainID: 31337, Dir: cfg.Dir, Amsterdam: !amsterdam}
		if _, err := devchain.Start(t.Context(), other); err == nil || !strings.Contains(err.Error(), "Amsterdam fork") {
			t.Errorf("Amsterdam %v, then %v: %v", amsterdam, !amsterdam, err)
		}
	}
}
