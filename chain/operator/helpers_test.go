package operator_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"math/big"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/rpc"

	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// startChain starts a dev chain with funds for one key.
func startChain(t *testing.T, k operator.Key, id model.ChainID, manual bool) *devchain.Chain {
	t.Helper()
	return startFork(t, k, id, manual, hardfork.Amsterdam())
}

// startFork is startChain with or without Amsterdam.
func startFork(t *testing.T, k operator.Key, id model.ChainID, manual, amsterdam bool) *devchain.Chain {
	t.Helper()
	tier.Slow(t)
	c, err := devchain.Start(t.Context(), devchain.Config{Addr: "127.0.0.1:0", ChainID: id, MaxAhead: time.Hour,
		Manual: manual, Fund: []model.Address{k.Address()},
		Amsterdam: amsterdam})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	return c
}

func newOperator(t *testing.T, c *devchain.Chain, s operator.Signer, opts operator.Options) *operator.Operator {
	t.Helper()
	op, err := operator.NewWith(t.Context(), c.URL(), s, opts)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(op.Close)
	return op
}

// pendingTip returns the tip of the transaction in the pool, nil if there is none.
func pendingTip(t *testing.T, c *devchain.Chain) *big.Int {
	t.Helper()
	client, err := rpc.DialContext(t.Context(), c.URL())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	var pool struct {
		Pending map[string]map[string]struct {
			Tip *hexutil.Big `json:"maxPriorityFeePerGas"`
		} `json:"pending"`
	}
	if err := client.CallContext(t.Context(), &pool, "txpool_content"); err != nil {
		t.Fatal(err)
	}
	for _, of := range pool.Pending {
		for _, tx := range of {
			return tx.Tip.ToInt()
		}
	}
	return nil
}

func key(t *testing.T) operator.Key {
	t.Helper()
	k, err := operator.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	return k
}

// start runs a dev chain and returns an operator for each key.
func start(t *testing.T, keys ...operator.Key) (*devchain.Chain, []*operator.Operator) {
	t.Helper()
	tier.Slow(t)
	cfg := devchain.Config{Addr: "127.0.0.1:0", ChainID: 31337, MaxAhead: time.Hour,
		Amsterdam: hardfork.Amsterdam()}
	for _, k := range keys {
		cfg.Fund = append(cfg.Fund, k.Address())
	}
	chain, err := devchain.Start(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = chain.Close() })
	var ops []*operator.Operator
	for _, k := range keys {
		op, err := operator.New(t.Context(), chain.URL(), k)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(op.Close)
		ops = append(ops, op)
	}
	return chain, ops
}

// hang is how long a test waits before it gives up.
const hang = 30 * time.Second

// overriding starts a proxy in front of a node. It answers a call itself if answer returns a text,
// and forwards all others.
func overriding(t *testing.T, node string, answer func(method, params string) string) string {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		var c struct {
			ID     json.RawMessage
			Method string
			Params json.RawMessage
		}
		_ = json.Unmarshal(body, &c)
		w.Header().Set("Content-Type", "application/json")
		if a := answer(c.Method, string(c.Params)); a != "" {
			_, _ = fmt.Fprintf(w, `{"jsonrpc":"2.0","id":%s,%s}`, c.ID, a)
			return
		}
		res, err := http.Post(node, "application/json", bytes.NewReader(body))
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		defer res.Body.Close()
		_, _ = io.Copy(w, res.Body)
	}))
	t.Cleanup(s.Close)
	return s.URL
}
