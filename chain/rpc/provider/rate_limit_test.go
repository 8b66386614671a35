package provider_test

import (
	"context"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestAWatcherStartsOnAFreePlanWithoutABudget(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		providers int
		whole     bool
	}{
		"excess calls are refused":  {1, false},
		"whole batches are refused": {1, true},
		"two such providers":        {2, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newChainOnly(t, chainID, tc.providers)
			h.mineEmpty(40)
			cfg := chains.Config{ID: chainID, CallTimeout: patience / 2}
			for _, p := range h.proxies {
				p.Set(rpctest.Fault{PerSecond: 15, WholeBatches: tc.whole, LogRange: 1, FullBlooms: true, NoSockets: true})
				cfg.RPC = append(cfg.RPC, p.URL())
			}
			h.start(cfg)
			wait.Until(t, "the head is confirmed", func() bool { return h.watcher.View() != nil })

			// The window's logs take longer than any of these callers waits.
			wait.Eventually(t, "the pass is watched", func(ctx context.Context) error {
				ctx, cancel := context.WithTimeout(ctx, 300*time.Millisecond)
				defer cancel()
				return h.watcher.Watch(ctx, h.pass)
			})
			h.expectAllowed(h.alice.Address(), true)
		})
	}
}
