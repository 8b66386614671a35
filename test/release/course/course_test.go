package course

import (
	"encoding/json"
	"math/big"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/test/harness"
)

// The chain is like Base, and the provider sells its entry-level plan.
const (
	blockTime      = 2 * time.Second
	confirmations  = 1
	poolSlots      = 16
	callsPerSecond = 25
	providerDelay  = 60 * time.Millisecond
)

func TestACourseIsSoldWatchedAndProtected(t *testing.T) {
	if os.Getenv("GECKODRIVER") == "" {
		t.Skip("run it with make test-course")
	}
	demo := harness.Demo(t, harness.TinyFilm(t))
	chain := rpctest.NewChain(t, rpctest.ChainConfig{Node: demo.RPC, BlockTime: blockTime, MaxPending: poolSlots})
	// Wallets send through the pool too. They take their tip from eth_fillTransaction, which the dev chain answers.
	demo.RPC = chain.URL()
	chain.SetTip(big.NewInt(1))
	provider := rpctest.New(t, chain.URL())
	provider.Set(rpctest.Fault{PerSecond: callsPerSecond, Delay: providerDelay})
	for _, node := range []string{"origin-1", "edge-1", "edge-2"} {
		demo.Reconfigure(t, node, func(s harness.Settings) {
			c := s["chains"].([]any)[0].(harness.Settings)
			c["rpc"] = []string{provider.URL(), strings.Replace(provider.URL(), "http", "ws", 1)}
			c["block_time"] = blockTime.String()
			c["confirmations"] = confirmations
			c["budgets"] = []harness.Settings{{"per_second": callsPerSecond}}
			delete(s.Section("edge"), "demo_file") // which offers alice and bob to every viewer
		})
	}

	facts, err := json.Marshal(demo)
	if err != nil {
		t.Fatal(err)
	}
	story := exec.CommandContext(t.Context(), "node", "--test-reporter=spec", "story.mjs")
	story.Env = append(os.Environ(), "ENGINE=firefox", "STREAMGATE_TEST_DEMO="+string(facts))
	story.Stdout, story.Stderr = os.Stdout, os.Stderr
	if err := story.Run(); err != nil {
		t.Error(err)
	}
}
