package evm_test

import (
	"math/big"
	"testing"

	"github.com/streamgate/streamgate/internal/model/evm"
)

func TestCoins(t *testing.T) {
	for text, wei := range map[string]string{"0": "0", "0.02": "20000000000000000", "10": "10000000000000000000", "0.000000000000000001": "1"} {
		got, ok := evm.ParseCoins(text)
		if !ok || got.String() != wei {
			t.Errorf("ParseCoins(%q) = %v, %v, want %s wei", text, got, ok, wei)
			continue
		}
		if back := evm.Coins(got); back != text {
			t.Errorf("Coins(%s) = %q, want %q", wei, back, text)
		}
	}
	if got, ok := evm.ParseCoins("0.0000000000000000019"); !ok || got.Cmp(big.NewInt(1)) != 0 {
		t.Errorf("less than a wei is not cut off: %v, %v", got, ok)
	}
	if got := [2]string{evm.Units(big.NewInt(1_500_000), 6), evm.Units(big.NewInt(100), 0)}; got != [2]string{"1.5", "100"} {
		t.Errorf("units %q", got)
	}
	for _, text := range []string{"", "-1", "1/3", "1e3", "0x1p9", "0,02", "1 coin", "0.00000000000000000000000000000000000000001"} {
		if got, ok := evm.ParseCoins(text); ok {
			t.Errorf("ParseCoins(%q) = %v, want a refusal", text, got)
		}
	}
}
