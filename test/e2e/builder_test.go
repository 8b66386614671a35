package e2e

import (
	"context"
	"fmt"
	"net/url"
	"testing"

	"github.com/streamgate/streamgate/test/harness/wait"
)

// A creator without a pass or coins makes passes, gives one to bob, and sees who would pass.
func TestCreatorMakesPassesAndCountsWhoWouldPass(t *testing.T) {
	demo := shared(t)
	bob := demo.bob
	c := demo.Creator(t)
	var made struct{ Contract, State string }
	if err := c.Call(t.Context(), "POST", "/v1/passes", map[string]any{"name": "Yard Crew", "supply": 5}, &made); err != nil {
		t.Fatal(err)
	}
	if err := c.Call(t.Context(), "POST", "/v1/passes/"+made.Contract+":give", map[string]any{"wallets": []string{bob.Address}}, nil); err != nil {
		t.Fatal(err)
	}
	wait.Eventually(t, "bob has his pass", func(ctx context.Context) error {
		var list struct {
			Wallets []struct{ Wallet, State, Detail string }
		}
		if err := c.Call(ctx, "GET", "/v1/passes/"+made.Contract+"/wallets", nil, &list); err != nil {
			return err
		}
		if len(list.Wallets) != 1 || list.Wallets[0].State != "done" {
			return fmt.Errorf("%+v", list.Wallets)
		}
		return nil
	})

	var found struct{ Found []struct{ Name, Kind string } }
	if err := c.Call(t.Context(), "GET", "/v1/contracts:lookup?"+url.Values{"q": {"https://opensea.io/assets/" + made.Contract + "/1"}}.Encode(), nil, &found); err != nil {
		t.Fatal(err)
	}
	if len(found.Found) != 1 || found.Found[0].Name != "Yard Crew" || found.Found[0].Kind != "erc721" {
		t.Errorf("%+v", found)
	}
	gate := map[string]any{"erc721": map[string]any{"chain": 31337, "contract": made.Contract}}
	wait.Eventually(t, "bob is counted", func(ctx context.Context) error {
		var n struct {
			Wallets         int
			Exact, Counting bool
			Sentence        string
		}
		if err := c.Call(ctx, "POST", "/v1/gates:count", map[string]any{"gate": gate}, &n); err != nil {
			return err
		}
		if n.Counting || n.Wallets != 1 || !n.Exact || n.Sentence != "A wallet may watch if it holds at least 1 Yard Crew." {
			return fmt.Errorf("%+v", n)
		}
		return nil
	})
}
