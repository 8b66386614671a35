package rpc_test

import (
	"encoding/json"
	"math/big"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/accounts/abi/bind/v2"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/ethclient"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// deploy deploys raw code.
func deploy(t *testing.T, w world, code string) model.Address {
	t.Helper()
	runtime := common.FromHex(code)
	// PUSH1 len, PUSH1 12, PUSH0, CODECOPY, PUSH1 len, PUSH0, RETURN, padded to 12 bytes.
	n := byte(len(runtime))
	creation := append([]byte{0x60, n, 0x60, 12, 0x5f, 0x39, 0x60, n, 0x5f, 0xf3, 0, 0}, runtime...)
	key, err := crypto.HexToECDSA(w.key.Hex()[2:])
	if err != nil {
		t.Fatal(err)
	}
	client, err := ethclient.DialContext(t.Context(), w.chain.URL())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	opts := bind.NewKeyedTransactor(key, big.NewInt(31337))
	a, tx, err := bind.DeployContract(opts, creation, client, nil)
	if err != nil {
		t.Fatal(err)
	}
	rpctest.Receipt(t, client, tx.Hash())
	return model.Address(a)
}

// world is a dev chain with an AccessPass, and a client.
type world struct {
	chain  *devchain.Chain
	op     *operator.Operator
	key    operator.Key
	pass   model.Address
	client *rpc.Client
}

// begin starts a dev chain; bare makes the client read without a multicall.
func begin(t *testing.T, bare bool) world {
	t.Helper()
	return beginFork(t, bare, hardfork.Amsterdam())
}

// beginFork is begin with or without Amsterdam.
func beginFork(t *testing.T, bare, amsterdam bool) world {
	t.Helper()
	tier.Slow(t)
	key, err := operator.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	chain, err := devchain.Start(t.Context(), devchain.Config{Addr: "127.0.0.1:0", ChainID: 31337, Fund: []model.Address{key.Address()}, MaxAhead: time.Hour,
		Amsterdam: amsterdam})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = chain.Close() })
	op, err := operator.New(t.Context(), chain.URL(), key)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(op.Close)
	pass, err := op.DeployAccessPass(t.Context(), "Pass", "PASS")
	if err != nil {
		t.Fatal(err)
	}
	facts, err := chains.New(chains.Config{ID: 31337, RPC: []string{chain.URL()}})
	if err != nil {
		t.Fatal(err)
	}
	if bare {
		facts.MulticallCode = nil
	}
	client, err := rpc.Dial(t.Context(), facts, facts.Providers[0], metrics())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return world{chain, op, key, pass, client}
}

func metrics() *rpc.Metrics { return rpc.NewMetrics(prometheus.NewRegistry()) }

func ownerOf(t *testing.T, id int64) []byte {
	t.Helper()
	return bindings.NewAccessPass().PackOwnerOf(big.NewInt(id))
}

func (w world) mint(t *testing.T, id string) {
	t.Helper()
	if err := w.op.Mint(t.Context(), w.pass, w.op.Address(), id); err != nil {
		t.Fatal(err)
	}
}

// provider answers every call with what answer returns for its method.
func provider(t *testing.T, answer func(method string) string) chains.Chain {
	t.Helper()
	return providerOf(t, 1, answer)
}

// providerOf returns the profile of a chain with this provider.
func providerOf(t *testing.T, id model.ChainID, answer func(method string) string) chains.Chain {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var req struct {
			ID     json.RawMessage
			Method string
		}
		_ = json.NewDecoder(r.Body).Decode(&req)
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write([]byte(`{"jsonrpc":"2.0","id":` + string(req.ID) + `,` + answer(req.Method) + `}`))
	}))
	t.Cleanup(s.Close)
	c, err := chains.New(chains.Config{ID: id, RPC: []string{s.URL + "/v2/secret-key"}})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

const (
	zeros = "0000000000000000000000000000000000000000000000000000000000000000"
	ones  = "1111111111111111111111111111111111111111111111111111111111111111"
)

// greedy burns all gas: JUMPDEST, PUSH0, JUMP.
const greedy = "0x5b5f56"
