package e2e

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// killer is a provider for the origin that kills it at each new transaction: once before the chain gets it, and
// once right after.
func killer(t *testing.T, demo *harness.Cluster) (kills *atomic.Int64) {
	kills = new(atomic.Int64)
	var mu sync.Mutex // guards sent
	sent := map[string]int{}
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		times := 0
		if _, tx, is := strings.Cut(string(body), "eth_sendRawTransaction"); is {
			mu.Lock()
			sent[tx]++
			times = sent[tx]
			mu.Unlock()
		}
		var answer []byte
		if times != 1 {
			if res, err := http.Post(demo.RPC, "application/json", bytes.NewReader(body)); err == nil {
				answer, _ = io.ReadAll(res.Body)
				_ = res.Body.Close()
			}
		}
		if times == 1 || times == 2 {
			kills.Add(1)
			demo.Signal(t, "origin-1", syscall.SIGKILL)
		}
		_, _ = w.Write(answer)
	}))
	t.Cleanup(provider.Close)
	demo.Configure(t, "origin-1", func(c harness.Settings) {
		c["chains"].([]any)[0].(harness.Settings)["rpc"] = []string{provider.URL}
	})
	demo.Signal(t, "origin-1", syscall.SIGKILL)
	return kills
}

// node/origin has the same for every write; here the process really dies.
func TestOrderIsClaimedRenewedAndCancelledAlthoughTheOriginIsKilled(t *testing.T) {
	tier.Slow(t)
	demo := harness.Demo(t)
	pass := demo.Passes(t, "create", "Monthly", "--lasts", "720h")
	demo.AwaitPasses(t, "Monthly +done", "list")
	link := demo.Passes(t, "link", pass, "1042", "--name", "Ada")
	kills := killer(t, demo)
	demo.AwaitPasses(t, "1042 +Ada +open", "orders", pass)

	// Each request is made once. Its answer may die with the origin.
	_ = demo.Claim(t, link, demo.Wallet(t, "bob").Address)
	demo.AwaitPasses(t, "1042 +Ada +claimed", "orders", pass)
	var list struct{ Holders []passes.Holder }
	if err := json.Unmarshal([]byte(demo.Passes(t, "holders", pass, "--json")), &list); err != nil || len(list.Holders) != 1 {
		t.Fatalf("%+v, %v", list, err)
	}
	_, _, _ = demo.CLI().Run(t.Context(), "passes", "renew", pass, list.Holders[0].Token)
	demo.AwaitPasses(t, "Ada +held +"+list.Holders[0].Expires.Add(720*time.Hour).Format(time.RFC3339), "holders", pass)
	_, _, _ = demo.CLI().Run(t.Context(), "passes", "cancel", pass, "1042")
	demo.AwaitPasses(t, "1042 +Ada +cancelled", "orders", pass)
	demo.AwaitPasses(t, `"holders": ?\[\]`, "holders", pass, "--json")
	if n := kills.Load(); n != 6 {
		t.Errorf("%d kills, want two for each of three transactions", n)
	}
}
