package provider_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/rpc/provider"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/internal/model"
)

func askTip(ctx context.Context, f *provider.Failover) error {
	return f.Do(ctx, func(c provider.Client) error { return c.Ask(ctx, nil, "eth_maxPriorityFeePerGas") })
}

// idleFailover returns a Failover whose pool has no watcher.
func idleFailover(h *harness, cfg chains.Config) *provider.Failover {
	h.t.Helper()
	cfg.ID = chainID
	for _, p := range h.proxies {
		cfg.RPC = append(cfg.RPC, p.URL())
	}
	c, err := chains.New(cfg)
	if err != nil {
		h.t.Fatal(err)
	}
	reg := prometheus.NewRegistry()
	h.pool, err = provider.New(provider.Config{Chain: c, Dial: provider.Dialer(c, rpc.NewMetrics(reg))}, zap.NewNop(), provider.NewMetrics(reg))
	if err != nil {
		h.t.Fatal(err)
	}
	f := h.pool.Failover()
	h.t.Cleanup(f.Close)
	return f
}

func TestFailoverKeepsToTheDailyBudgetOfEachProvider(t *testing.T) {
	h := newChainOnly(t, chainID, 2)
	f := idleFailover(h, chains.Config{CallTimeout: patience, Budgets: []model.CallBudget{{PerDay: 10}}})
	answered, day := 0, time.Now().UTC().Day()
	for range 20 {
		if askTip(t.Context(), f) == nil {
			answered++
		}
	}
	if time.Now().UTC().Day() != day {
		t.Skip("the budgets began anew at midnight")
	}
	// Connecting takes two calls.
	if all := h.pool.Status(); answered != 16 || all[0].Today != 10 || all[1].Today != 10 {
		t.Errorf("%d calls were answered: %+v", answered, all)
	}
}

func TestOnlyOrdinaryCallsPauseAProviderByTimingOut(t *testing.T) {
	h := newChainOnly(t, chainID, 1)
	f := idleFailover(h, chains.Config{CallTimeout: 200 * time.Millisecond})
	h.proxies[0].Set(rpctest.Fault{Frozen: true})
	if err := askTip(rpc.WithCostly(t.Context()), f); err == nil || h.pool.Status()[0].State != provider.Closed.String() {
		t.Errorf("after a costly call: %v, %+v", err, h.pool.Status())
	}
	if err := askTip(t.Context(), f); err == nil || h.pool.Status()[0].State != provider.Open.String() {
		t.Errorf("after an ordinary call: %v, %+v", err, h.pool.Status())
	}
}

func TestBatchesOfPaymentsStayBelowARealRateLimit(t *testing.T) {
	h := newChainOnly(t, chainID, 1)
	h.proxies[0].Set(rpctest.Fault{PerSecond: 25})
	f := idleFailover(h, chains.Config{CallTimeout: patience, Budgets: []model.CallBudget{{PerSecond: 25}}})
	watcher, err := h.pool.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer watcher.Close()
	var all sync.WaitGroup
	for range 2 {
		all.Go(func() {
			requests := make([]rpc.Request, 30)
			for i := range requests {
				requests[i] = rpc.Request{Method: "eth_blockNumber", Args: []any{}, Result: new(string)}
			}
			if err := f.Do(t.Context(), func(c provider.Client) error { return c.AskAll(t.Context(), requests) }); err != nil {
				t.Error(err)
			}
			if _, err := watcher.Headers(t.Context(), []uint64{0, 1, 2, 0, 1, 2}); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	if s := h.pool.Status()[0]; s.Failures > 0 {
		t.Errorf("%+v", s)
	}
}
