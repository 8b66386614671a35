package entitlement_test

import (
	"bufio"
	"context"
	"math/big"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/rpc"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
	"github.com/streamgate/streamgate/test/harness/tier"
)

const anvilBinary = "../../contracts/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil"

// everywhere runs a test on the dev chain, with and without Amsterdam, and on anvil. Anvil differs: it
// has no multicall, and does not announce what a reorg removed.
func everywhere(t *testing.T, test func(t *testing.T, w *world)) {
	hardfork.Each(t, func(t *testing.T, amsterdam bool) { test(t, beginFork(t, amsterdam)) })
	if hardfork.Amsterdam() {
		return // anvil does not implement the fork
	}
	t.Run("anvil", func(t *testing.T) {
		tier.Needs(t, anvilBinary)
		test(t, beginOn(t, func(fund ...model.Address) ground { return startAnvil(t, fund) }))
	})
}

// anvil is a running anvil with the registries that the dev chain has in its genesis.
type anvil struct {
	t   testing.TB
	url string
	rpc *rpc.Client
}

func startAnvil(t testing.TB, fund []model.Address) *anvil {
	t.Helper()
	tier.Slow(t)
	ctx, cancel := context.WithCancel(context.Background())
	cmd := exec.CommandContext(ctx, anvilBinary, "--port", "0", "--chain-id", "31337")
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cancel()
		_ = cmd.Wait()
	})
	a := &anvil{t: t}
	lines := bufio.NewScanner(out)
	for a.url == "" && lines.Scan() {
		if _, at, ok := strings.Cut(lines.Text(), "Listening on "); ok {
			a.url = "http://" + strings.TrimSpace(at)
		}
	}
	go func() { // anvil blocks when its output is not read
		for lines.Scan() {
		}
	}()
	if a.rpc, err = rpc.Dial(a.url); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(a.rpc.Close)
	for _, f := range fund {
		a.ask(nil, "anvil_setBalance", f, (*hexutil.Big)(new(big.Int).Lsh(big.NewInt(1), 70)))
	}
	a.ask(nil, "anvil_setCode", chains.DelegateRegistry(chainID), bindings.DelegateRegistryRuntime)
	a.ask(nil, "anvil_setCode", chains.AccountRegistry(), bindings.AccountRegistryRuntime)
	return a
}

func (a *anvil) ask(out any, method string, args ...any) {
	a.t.Helper()
	if err := a.rpc.Call(out, method, args...); err != nil {
		a.t.Fatalf("%s: %v", method, err)
	}
}

func (a *anvil) URL() string { return a.url }

func (a *anvil) Head() model.BlockRef {
	var h struct {
		Number    hexutil.Uint64
		Hash      model.Hash
		Timestamp hexutil.Uint64
	}
	a.ask(&h, "eth_getBlockByNumber", "latest", false)
	return model.BlockRef{Chain: chainID, Number: uint64(h.Number), Hash: h.Hash, Time: time.Unix(int64(h.Timestamp), 0).UTC()}
}

func (a *anvil) Commit() (model.BlockRef, error) {
	a.ask(nil, "evm_mine")
	return a.Head(), nil
}

// Fork replaces the newest blocks by as many empty ones.
func (a *anvil) Fork(depth uint64) (model.BlockRef, error) {
	a.ask(nil, "anvil_reorg", depth, []any{})
	return a.Head(), nil
}

func (a *anvil) Close() error { return nil }
