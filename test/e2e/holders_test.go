package e2e

import (
	"context"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/wait"
)

// The demo minted alice's pass before any gate named the contract.
func TestIndexListsHoldersAndHistory(t *testing.T) {
	demo := shared(t)
	alice, bob := demo.alice, demo.bob
	c := demo.Creator(t)
	ctx := t.Context()
	ask := func(path string) (out struct {
		Holders   []struct{ Wallet, Amount string }
		History   []struct{ What, To, Balance string }
		Contracts []struct {
			Contract string
			Index    struct{ State, Kind string }
		}
		At    map[string]any
		Index map[string]any
	}) {
		if err := c.Call(ctx, "GET", path, nil, &out); err != nil {
			t.Fatal(path, err)
		}
		return out
	}
	wait.Eventually(t, "the pass's contract is indexed", func(context.Context) error {
		all := ask("/v1/contracts").Contracts
		for _, one := range all {
			if strings.EqualFold(one.Contract, demo.Contract) && one.Index.State == "complete" && one.Index.Kind == "erc721" {
				return nil
			}
		}
		return fmt.Errorf("%+v", all)
	})
	q := "?" + url.Values{"chain": {"31337"}}.Encode()
	at := "/v1/contracts/" + demo.Contract + "/holders"
	wait.Eventually(t, "the index has the latest transfer", func(context.Context) error {
		held := map[string]string{}
		for _, h := range ask(at + q).Holders {
			held[strings.ToLower(h.Wallet)] = h.Amount
		}
		if held[strings.ToLower(alice.Address)] == "" || held[strings.ToLower(bob.Address)] != "" {
			return fmt.Errorf("holders are %v", held)
		}
		return nil
	})
	h := ask(at + "/" + alice.Address + "/history" + q)
	if n := len(h.History); n == 0 || h.History[n-1].What != "mint" && h.History[n-1].What != "transfer" || h.At["block_hash"] == nil {
		t.Errorf("alice's history: %+v", h)
	}
	var guesses struct{ Guesses []struct{ Guess string } }
	gate := map[string]any{"erc721": map[string]any{"chain": 31337, "contract": demo.Contract}}
	if err := c.Call(ctx, "POST", "/v1/gates:estimate", map[string]any{"gate": gate, "wallets": []string{alice.Address, bob.Address}}, &guesses); err != nil {
		t.Fatal(err)
	}
	if len(guesses.Guesses) != 2 || guesses.Guesses[0].Guess != "likely" || guesses.Guesses[1].Guess != "unlikely" {
		t.Errorf("%+v", guesses)
	}
}
