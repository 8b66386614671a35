package upgrade

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// deployDollar deploys the stand-in for USDC, which the dev chain of release 0.4 lacks.
func (s *site) deployDollar(t *testing.T) string {
	t.Helper()
	k, err := operator.KeyFromHex(s.Wallet(t, "alice").Key)
	if err != nil {
		t.Fatal(err)
	}
	op, err := operator.New(t.Context(), s.RPC, k)
	if err != nil {
		t.Fatal(err)
	}
	defer op.Close()
	made, err := op.Create(t.Context(), common.FromHex(bindings.DollarMetaData.Bin))
	if err != nil {
		t.Fatal(err)
	}
	return evm.Checksum(made.Contract)
}

// runOrigin restarts the origin with a build. Releases before 0.5 do not get the setting that lists the dollar.
func (s *site) runOrigin(t *testing.T, b build, dollar string) {
	t.Helper()
	s.Configure(t, "origin-1", func(c harness.Settings) {
		chain := c["chains"].([]any)[0].(harness.Settings)
		delete(chain, "currencies")
		if b == s.now || !fromBefore(t, "0.5") {
			chain["currencies"] = []model.ListedCurrency{{Symbol: "USDC", Token: dollar, Decimals: 6}}
		}
	})
	s.run(t, "origin-1", b)
}

// useCollection gives, sells, renews and burns a pass of a collection whose passes expire.
func (s *site) useCollection(t *testing.T, pass string, to harness.Wallet) {
	t.Helper()
	in := map[string]any{"wallets": []string{to.Address}}
	if err := s.Creator(t).Call(t.Context(), http.MethodPost, "/v1/passes/"+pass+":give", in, nil); err != nil {
		t.Fatal(err)
	}
	s.AwaitPasses(t, `(?im) `+to.Address+` +done`, "wallets", pass)
	var gifts struct {
		Wallets []struct {
			ID json.Number `json:"token_id"`
		}
	}
	if err := json.Unmarshal([]byte(s.Passes(t, "wallets", pass, "--json")), &gifts); err != nil || len(gifts.Wallets) != 1 {
		t.Fatalf("%+v, %v", gifts, err)
	}
	id := gifts.Wallets[0].ID.String()
	endOf := func(ctx context.Context) (end string, err error) {
		var list struct {
			Holders []struct {
				Expires string `json:"expires_at"`
			}
		}
		err = s.Creator(t).Call(ctx, http.MethodGet, "/v1/passes/"+pass+"/holders", nil, &list)
		if err != nil || len(list.Holders) != 1 || list.Holders[0].Expires == "" {
			return "", fmt.Errorf("holders %+v: %w", list, err)
		}
		return list.Holders[0].Expires, nil
	}
	var firstEnd string
	wait.Eventually(t, "the gift is held", func(ctx context.Context) (err error) {
		firstEnd, err = endOf(ctx)
		return err
	})
	s.Passes(t, "renew", pass, id)
	wait.Eventually(t, "the renewal", func(ctx context.Context) error {
		if end, err := endOf(ctx); err != nil || end <= firstEnd {
			return fmt.Errorf("it ends at %q: %w", end, err)
		}
		return nil
	})
	s.Passes(t, "take-back", pass, id)
	s.AwaitPasses(t, `"left": ?9\b`, "list", "--json")
	s.Passes(t, "sell", pass, "--number", "2", "--price", "0.02", "--creator", to.Address)
}

func TestCollectionsOfEachReleaseWorkInTheOther(t *testing.T) {
	was, now := builds(t)
	if fromBefore(t, "0.4") {
		t.Skip("sales and renewals came with release 0.4")
	}
	s := start(t, was, now)
	dollar := s.deployDollar(t)
	older := s.Passes(t, "create", "Older", "--supply", "9", "--lasts", "720h")
	s.AwaitPasses(t, `Older +done`, "list")
	s.run(t, watcherName, now) // an older one cannot read a sale for a token
	s.runOrigin(t, now, dollar)
	s.useCollection(t, older, s.guest)
	s.Passes(t, "sell", older, "--number", "2", "--price", "9 USDC", "--creator", s.guest.Address)

	newer := s.Passes(t, "create", `The "Newer"`, "--supply", "9", "--lasts", "720h", "--description", "With a profile")
	s.AwaitPasses(t, `With a profile",\s*"state": ?"done"`, "list", "--json")
	s.runOrigin(t, was, dollar)
	s.useCollection(t, newer, s.guest)
	s.runOrigin(t, now, dollar)
	s.AwaitPasses(t, `With a profile`, "list", "--json")
}

func TestOlderNodesNeverReadATokensPriceAsWei(t *testing.T) {
	was, now := builds(t)
	if fromBefore(t, "0.4") {
		t.Skip("sales of managed passes came with release 0.4")
	}
	s := start(t, was, now)
	dollar := s.deployDollar(t)
	s.runOrigin(t, now, dollar)
	s.run(t, watcherName, now)
	s.run(t, "edge-2", now)
	pass := s.Passes(t, "create", "Course")
	wait.Eventually(t, "the watcher sees the pass", func(ctx context.Context) error {
		return s.SetGate(ctx, model.VideoID(s.gated), fmt.Appendf(nil, `{"erc721":{"chain":%d,"contract":%q}}`, s.ChainID, pass))
	})
	s.Passes(t, "sell", pass, "--number", "2", "--price", "9 USDC", "--creator", s.guest.Address)
	s.Passes(t, "sell", pass, "--number", "3", "--price", "0.02", "--creator", s.guest.Address)
	awaitOffer := func(node string, tokenSales int) {
		t.Helper()
		wait.Eventually(t, node+" offers what it understands", func(ctx context.Context) error {
			var facts struct {
				Offer struct {
					Sales      []model.Sale
					TokenSales []model.Sale `json:"token_sales"`
				}
			}
			answer, err := s.Get(ctx, fmt.Sprintf("%s/v1/videos/%s?wait=names", s.url(node), s.gated))
			if err == nil {
				err = json.Unmarshal(answer.Body, &facts)
			}
			o := facts.Offer
			if err != nil || len(o.Sales) != 1 || o.Sales[0].Price != "20000000000000000" || len(o.TokenSales) != tokenSales {
				return fmt.Errorf("%+v: %w", o, err)
			}
			return nil
		})
	}
	// Older nodes know the sale for a token since release 0.5.
	olderTokenSales := 1
	if fromBefore(t, "0.5") {
		olderTokenSales = 0
	}
	awaitOffer("edge-1", olderTokenSales)
	awaitOffer("edge-2", 1)

	// It waits for the creator's wallet, so an older origin would still find it undeployed.
	waiting := map[string]any{"number": 4, "creator": s.guest.Address, "by_wallet": true,
		"price": map[string]string{"amount": "7000000", "symbol": "USDC"}}
	if err := s.Creator(t).Call(t.Context(), http.MethodPost, "/v1/passes/"+pass+"/sales", waiting, nil); err != nil {
		t.Fatal(err)
	}
	s.runOrigin(t, was, dollar)
	s.run(t, watcherName, was)
	const tokenSales = `awaiting_wallet.* 7 USDC.*\n.* open .* 9 USDC`
	if fromBefore(t, "0.5") {
		sales := s.Passes(t, "sales", pass)
		if strings.Count(sales, "\n0x") != 1 || !strings.Contains(sales, "20000000000000000") {
			t.Errorf("the older origin has\n%s", sales)
		}
	} else {
		s.AwaitPasses(t, tokenSales, "sales", pass)
	}
	awaitOffer("edge-2", olderTokenSales)

	s.runOrigin(t, now, dollar)
	s.run(t, watcherName, now)
	s.AwaitPasses(t, tokenSales, "sales", pass)
}
