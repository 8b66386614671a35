package provider_test

import (
	"slices"
	"testing"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc/provider"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestReplacedProviderIsLeftAlthoughItWorks(t *testing.T) {
	h := newHarness(t, 1, 1)
	h.expectAllowed(h.alice.Address(), true)
	payments := h.pool.Failover()
	defer payments.Close()

	next := rpctest.New(t, h.chain.URL())
	providers, err := chains.Providers([]string{next.URL()})
	if err != nil {
		t.Fatal(err)
	}
	if err := h.pool.Replace(providers); err != nil {
		t.Fatal(err)
	}
	wait.Until(t, "the watcher uses the new provider", func() bool { return slices.Equal(h.connected(), []int{0}) })

	h.proxies[0].Stop()
	h.sellPass()
	h.expectAllowed(h.alice.Address(), false)

	var host string
	err = payments.Do(t.Context(), func(c provider.Client) error {
		host = c.Host()
		return nil
	})
	if err != nil || host != providers[0].Host() {
		t.Errorf("payments use %q: %v", host, err)
	}
	if h.pool.Replace(nil) == nil {
		t.Error("a pool without providers was accepted")
	}
}
