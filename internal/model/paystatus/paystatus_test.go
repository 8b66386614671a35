package paystatus_test

import (
	"encoding/json"
	"math/big"
	"reflect"
	"testing"

	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/paystatus"
)

func TestJSONKeepsLargeAmountsAndTellsEmptyFromUnknown(t *testing.T) {
	for balance, want := range map[string]string{"20.000000000000000001": `"20000000000000000001"`, "0": `"0"`, "?": ""} {
		none := paystatus.Wei{N: new(big.Int)}
		s := paystatus.Status{Budget: paystatus.Budget{DailyLimit: none, Spent: none, ClaimsShare: none, ClaimsLeft: none}}
		s.Balance.N, _ = evm.ParseCoins(balance)
		raw, err := json.Marshal(s)
		var fields map[string]json.RawMessage
		var back paystatus.Status
		if err != nil || json.Unmarshal(raw, &fields) != nil || json.Unmarshal(raw, &back) != nil {
			t.Fatalf("%s, %v", raw, err)
		}
		if string(fields["balance_wei"]) != want || back.Balance.Coins() != s.Balance.Coins() {
			t.Errorf("%s: %s", balance, raw)
		}
	}
}

func TestMoneyHasThreeDigitsAndTheChainsCoin(t *testing.T) {
	got := []string{paystatus.Money(0.0000012549, 1), paystatus.Money(12345, 137), paystatus.Money(0, 56)}
	if want := []string{"0.00000125 ETH", "12300 POL", "0 BNB"}; !reflect.DeepEqual(got, want) {
		t.Errorf("%q", got)
	}
}
