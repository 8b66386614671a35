package upgrade

import (
	"fmt"
	"math/big"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Each build finishes a claim, a move and a burn that the other has begun, and pays for none of them twice.
func TestPaymentsUnderWayAreFinishedByTheOtherRelease(t *testing.T) {
	if fromBefore(t, "0.4") {
		t.Skip("claim links came with release 0.4")
	}
	was, now := builds(t)
	s := start(t, was, now)
	chain, payer := s.payThroughPool(t, was), s.payer(t)
	pass := s.Passes(t, "create", "Monthly", "--lasts", "720h")
	s.AwaitPasses(t, "Monthly +done", "list")
	claim := func(link string, to harness.Wallet) {
		t.Helper()
		if err := s.Claim(t, link, to.Address); err != nil {
			t.Fatal(err)
		}
	}
	await := func(order, state string) {
		t.Helper()
		s.AwaitPasses(t, order+" +- +"+state, "orders", pass)
	}

	for i, finisher := range []build{now, was} {
		bought, moved, refunded := fmt.Sprint("bought", i), fmt.Sprint("moved", i), fmt.Sprint("refunded", i)
		claim(s.Passes(t, "link", pass, moved), s.season)
		claim(s.Passes(t, "link", pass, refunded), s.season)
		await(moved, "claimed")
		await(refunded, "claimed")
		chain.Pause() // the demo's chain goes on with empty blocks
		before := len(chain.Mined(payer))

		claim(s.Passes(t, "link", pass, bought), s.guest)
		var replaced struct{ URL string }
		in := map[string]string{"order_id": moved}
		if err := s.Creator(t).Call(t.Context(), http.MethodPost, "/v1/passes/"+pass+"/claim_links:replace", in, &replaced); err != nil {
			t.Fatal(err)
		}
		claim(replaced.URL, s.guest)
		s.Passes(t, "cancel", pass, refunded)
		// Release 0.4 holds the move back until the claim is mined.
		wait.Until(t, "the claim and the burn are pending", func() bool { return len(chain.Pending(payer)) >= 2 })

		s.run(t, "origin-1", finisher)
		chain.Resume()
		await(bought, "claimed")
		await(moved, "claimed")
		await(refunded, "cancelled")
		s.AwaitPasses(t, fmt.Sprintf(`(?i)^.*(\n\d+ +%s .*held .*){%d}\n$`, s.guest.Address, 2*(i+1)), "holders", pass)
		if n := len(chain.Mined(payer)) - before; n != 4 {
			t.Errorf("%s: %d transactions for two mintings and two burns", finisher.name, n)
		}
	}
}

// The previous release deploys the collection, and finishes a batch whose passes it does not know.
func TestBatchesMintInAnOlderCollectionAndSurviveGoingBack(t *testing.T) {
	if fromBefore(t, "0.4") {
		t.Skip("payments are recorded in this way since release 0.4")
	}
	was, now := builds(t)
	s := start(t, was, now)
	chain, account := s.payThroughPool(t, was), s.payer(t)
	pass := s.Passes(t, "create", "Crew")
	s.AwaitPasses(t, "Crew +done", "list")
	give := func(round byte) {
		t.Helper()
		var wallets []common.Address
		for i := range byte(20) {
			wallets = append(wallets, common.Address{1, round, i})
		}
		if err := s.Creator(t).Call(t.Context(), http.MethodPost, "/v1/passes/"+pass+":give", map[string]any{"wallets": wallets}, nil); err != nil {
			t.Fatal(err)
		}
	}
	awaitHolders := func(n int) {
		t.Helper()
		s.AwaitPasses(t, fmt.Sprintf(`^.*(\n\d\d? +0x01.* held .*){%d}\n$`, n), "holders", pass)
	}

	s.run(t, "origin-1", now)
	give(1)
	awaitHolders(20)
	if n := len(chain.Mined(account)); n >= 10 {
		t.Errorf("%d transactions for a collection and 20 gifts", n)
	}
	chain.Pause()
	give(2)
	wait.Until(t, "a batch is pending", func() bool { return len(chain.Pending(account)) > 0 })
	s.run(t, "origin-1", was)
	chain.Resume()
	awaitHolders(40)
	s.run(t, "origin-1", now)
	give(3)
	awaitHolders(60)
}

// payThroughPool restarts the origin with a chain whose transactions wait for blocks.
func (s *site) payThroughPool(t *testing.T, with build) *rpctest.Chain {
	chain := rpctest.NewChain(t, rpctest.ChainConfig{Node: s.RPC, BlockTime: time.Second})
	chain.SetTip(big.NewInt(1))
	s.Configure(t, "origin-1", func(c harness.Settings) {
		c["chains"].([]any)[0].(harness.Settings)["rpc"] = []string{chain.URL()}
	})
	s.run(t, "origin-1", with)
	return chain
}

// payer returns the account with which the demo's origin pays.
func (s *site) payer(t *testing.T) common.Address {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join(filepath.Dir(s.CA), "claims.key"))
	if err != nil {
		t.Fatal(err)
	}
	key, err := operator.KeyFromHex(string(raw))
	if err != nil {
		t.Fatal(err)
	}
	return common.Address(key.Address())
}
