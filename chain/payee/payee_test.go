package payee_test

import (
	"context"
	"testing"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/payee"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// unreachable is a chain that cannot be read.
type unreachable struct{ payee.Chain }

func (unreachable) Currencies() []model.Currency {
	return []model.Currency{{Token: model.Address{0xd0}}}
}

func (unreachable) Identify(context.Context, model.Address) (model.ContractFacts, error) {
	return model.ContractFacts{}, fault.New("test", fault.Stale, "no head")
}

func TestKnownAddressesAreRefusedAndOthersNeedTheChain(t *testing.T) {
	for address, want := range map[string]fault.Kind{
		"0x0000000000000000000000000000000000000000": fault.Invalid,
		"0x0000000000000000000000000000000000000100": fault.Invalid,
		"0x000000000000000000000000000000000000dEaD": fault.Invalid,
		"0xdEAD000000000000000042069420694206942069": fault.Invalid,
		"0x4200000000000000000000000000000000000010": fault.Invalid,
		"0xEeeeeEeeeEeEeeEeEeEeeEEEeeeeEeeeeeeeEEeE": fault.Invalid,
		"0x000000000022D473030F116dDEE9F6B43aC78BA3": fault.Invalid,
		"0x833589fCD6eDb6E08f4c7C32D4f71b54bdA02913": fault.Invalid, // USDC on another chain
		"0xd000000000000000000000000000000000000000": fault.Invalid,
		"0x00000000000007c51812dc3a010c7d01b50e0d17": fault.Stale, // vanity addresses
		"0xdead7970c51812dc3a010c7d01b50e0d17dcdead": fault.Stale,
	} {
		err := payee.Check(t.Context(), unreachable{}, "/creator", model.Address(common.HexToAddress(address)))
		if fault.KindOf(err) != want {
			t.Errorf("%s: %v, want %v", address, err, want)
		}
	}
}
