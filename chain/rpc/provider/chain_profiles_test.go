package provider_test

import (
	"os"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// documented is the smallest budget in docs/chains.md, in calls per second.
func documented(t *testing.T) float64 {
	t.Helper()
	page, err := os.ReadFile("../../../docs/chains.md")
	if err != nil {
		t.Fatal(err)
	}
	var out []float64
	for _, m := range regexp.MustCompile(`\{.*per_second: ([\d.]+)`).FindAllSubmatch(page, -1) {
		n, err := strconv.ParseFloat(string(m[1]), 64)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, n)
	}
	if len(out) == 0 || slices.Min(out) <= 0 {
		t.Fatalf("budgets of docs/chains.md: %v", out)
	}
	return slices.Min(out)
}

// A watcher that has just started must admit the owner of a token whose contract it has not
// watched before. The test uses the budgets of docs/chains.md and each chain's window and block
// time.
func TestNewContractIsReadWithinTenSecondsOnEveryChain(t *testing.T) {
	const most = 10 * time.Second
	perSecond := documented(t)
	for _, id := range []model.ChainID{1, 137, 56, 42161, 10, 8453, 43114, 100, 59144, 534352, 424242} {
		facts, err := chains.New(chains.Config{ID: id})
		if err != nil {
			t.Fatal(err)
		}
		if wants := facts.CallsPerSecond(); perSecond < wants {
			t.Errorf("docs/chains.md suggests %v calls per second, %v needs %.1f", perSecond, facts, wants)
		}
		t.Run(facts.String(), func(t *testing.T) {
			h := newChainOnly(t, id, 1)
			h.mineEmpty(40)
			ended := make(chan struct{})
			defer func() { <-ended }()
			stop := make(chan struct{})
			defer close(stop)
			go func() { // blocks at the chain's pace until the test ends
				defer close(ended)
				tick := time.NewTicker(facts.BlockTime)
				defer tick.Stop()
				for {
					select {
					case <-stop:
						return
					case <-tick.C:
						_, _ = h.chain.Commit() // fails once the chain is closed
					}
				}
			}()
			began := time.Now()
			h.start(chains.Config{ID: id, RPC: []string{h.proxies[0].URL()}, Budgets: []model.CallBudget{{PerSecond: perSecond}}})
			h.expectAllowed(h.alice.Address(), true)
			tier.Within(t, "admitting the owner", time.Since(began), most)
		})
	}
}
