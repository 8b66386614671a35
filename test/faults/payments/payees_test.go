package payments

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/core/vm"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// contract runs `streamgate contract` with the viewer's key, through the first provider.
func (w *world) contract(format string, args ...any) (string, error) {
	w.must(crypto.SaveECDSA(w.cluster.Path("viewer.key"), w.viewer.key))
	command := "streamgate contract " + fmt.Sprintf(format, args...) + " --key-file viewer.key --rpc " + w.providers[0].URL()
	return (&runbook{world: w}).shell(w.t.Context(), command)
}

func (w *world) mustContract(format string, args ...any) (result cli.TxResult) {
	w.t.Helper()
	out, err := w.contract(format+" --json", args...)
	w.must(err)
	w.must(json.Unmarshal([]byte(out), &result))
	return result
}

// withCode returns a new address that has some code.
func (w *world) withCode(code []byte) string {
	a := w.newAccount().address
	w.must(w.truth.Client().Call(nil, "anvil_setCode", a, hexutil.Bytes(code)))
	return a.Hex()
}

// runtimeOf returns the code that a constructor deploys.
func (w *world) runtimeOf(creation string) []byte {
	code, err := w.truth.CallContract(w.t.Context(), ethereum.CallMsg{Data: common.FromHex(creation)}, nil)
	w.must(err)
	return code
}

// namePayee names an address in each request and command that takes a payee. The pass and the sale are the viewer's.
func (w *world) namePayee(payee, pass, sale string) map[string]error {
	type body = map[string]any
	out := map[string]error{}
	for path, in := range map[string]body{
		"/v1/passes":                           {"name": "Royal", "owner": payee, "royalty_bps": 500},
		"/v1/passes/" + w.pass + ":setProfile": {"owner": payee, "royalty_bps": 500},
		"/v1/passes/" + w.pass + "/sales":      {"creator": payee, "price_wei": "5", "number": 1},
		"/v1/sales:prepare":                    {"creator": payee, "price_wei": "5", "number": 1, "chain": harness.ChainID, "pass": pass},
	} {
		out[path] = w.call(w.t.Context(), http.MethodPost, path, in, nil)
	}

	for _, command := range []string{
		"deploy access-pass --name Royal --symbol R --royalty 5 --owner",
		"set-profile " + pass + " --royalty 5 --owner",
		"sell " + pass + " --number 1 --price 1 --yes --creator",
		"collect " + sale + " --to",
	} {
		_, out[command] = w.contract("%s %s --dry-run", command, payee)
	}
	return out
}

func TestNoPayeeIsAcceptedThatCouldNeverCollect(t *testing.T) {
	w := newWorld(t, setup{})
	// Like a Safe without a fallback handler, this code takes any call and returns nothing.
	silent := w.withCode([]byte{byte(vm.STOP)})
	delegated := w.withCode(types.AddressToDelegation(common.HexToAddress(silent)))
	erc20 := w.withCode(common.FromHex(bindings.DollarRuntime))
	erc1155 := w.withCode(w.runtimeOf(bindings.TicketsMetaData.Bin))
	pass := w.mustContract("deploy access-pass --name Other --symbol O").Contract
	sale := w.mustContract("sell %s --number 1 --price 1 --yes", pass).Contract
	wait.Eventually(t, "the watcher sees the sale", func(ctx context.Context) error {
		return w.call(ctx, http.MethodGet, fmt.Sprintf("/v1/sales/%s?chain=%d", sale, harness.ChainID), nil, nil)
	})

	for _, payee := range []string{common.HexToAddress("0xdead").Hex(), chains.Multicall().String(), erc20, erc1155, pass, sale} {
		for where, err := range w.namePayee(payee, pass, sale) {
			if err == nil || !strings.Contains(err.Error(), "could never collect") {
				t.Errorf("%s with %s: %v", where, payee, err)
			}
		}
	}
	if _, err := w.contract("collect %s --to %s", sale, common.Address{}); err == nil {
		t.Error("the zero address is accepted")
	}

	for _, payee := range []string{w.newAccount().address.Hex(), silent, delegated} {
		for where, err := range w.namePayee(payee, pass, sale) {
			if err != nil {
				t.Errorf("%s with %s: %v", where, payee, err)
			}
		}
	}
}
