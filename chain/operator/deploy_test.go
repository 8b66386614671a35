package operator_test

import (
	"errors"
	"testing"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
)

func TestCreateAtGivesTheSameAddressOnEveryChain(t *testing.T) {
	k := key(t)
	code := operator.AccessPassCode("Pass", "PASS", k.Address())
	var at []model.Address
	for _, id := range []model.ChainID{31337, 31338} {
		c := startChain(t, k, id, false)
		looks := newOperator(t, c, k, operator.Options{DryRun: true})
		plan, err := looks.CreateAt(t.Context(), operator.Salt("s"), code)
		var planned *operator.Planned
		if !errors.As(err, &planned) || planned.Gas == 0 || planned.AtMost == "0" || plan.Contract != operator.AddressOf(operator.Salt("s"), code) {
			t.Fatalf("dry run: %+v, %v", plan, err)
		}
		op := newOperator(t, c, k, operator.Options{})
		made, err := op.CreateAt(t.Context(), operator.Salt("s"), code)
		if err != nil || made.There || made.Block.Number == 0 || made.Contract != plan.Contract {
			t.Fatalf("%+v, %v", made, err)
		}
		if again, err := op.CreateAt(t.Context(), operator.Salt("s"), code); err != nil || !again.There || again.Contract != made.Contract {
			t.Fatalf("again: %+v, %v", again, err)
		}
		at = append(at, made.Contract)
		other, err := op.CreateAt(t.Context(), operator.Salt("other"), code)
		if err != nil || other.Contract == made.Contract {
			t.Fatalf("another salt: %+v, %v", other, err)
		}
	}
	if at[0] != at[1] {
		t.Errorf("addresses %v", at)
	}
}

func TestOurContractsAreDeployedWithEachHardFork(t *testing.T) {
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		k := key(t)
		op := newOperator(t, startFork(t, k, 31337, false, amsterdam), k, operator.Options{})
		pass, err := op.DeployAccessPass(t.Context(), "Pass", "PASS")
		if err != nil {
			t.Fatal(err)
		}
		if err := op.Mint(t.Context(), pass, model.Address{1}, "1"); err != nil {
			t.Fatal(err)
		}
		for name, code := range map[string][]byte{
			"collection":      operator.AccessPassCode("Pass", "PASS", k.Address()),
			"passkey factory": operator.PasskeyFactoryCode(),
			"video registry":  common.FromHex(bindings.VideoRegistryMetaData.Bin),
		} {
			if made, err := op.CreateAt(t.Context(), operator.Salt("s"), code); err != nil || made.Block.Number == 0 {
				t.Errorf("%s: %+v, %v", name, made, err)
			}
		}
	})
}
