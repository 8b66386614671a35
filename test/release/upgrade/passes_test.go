package upgrade

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// A watcher from before release 0.4 asks the contract, and leaves the login out of the proofs of a batch.
func TestPasskeyWatchesWithAnOlderWatcherAndEdge(t *testing.T) {
	was, now := builds(t)
	if was.name == firstRelease {
		t.Skip("release 0.1 makes no passes")
	}
	s, key := start(t, was, now), harness.NewPasskey()
	s.run(t, "origin-1", now)
	s.run(t, "edge-2", now)
	pass := s.Passes(t, "create", "School")
	_, secret, _ := strings.Cut(s.Passes(t, "link", pass, "1"), "#")
	in := map[string]any{"secret": secret, "passkey": key.Passkey}
	if err := s.Creator(t).Call(t.Context(), http.MethodPost, "/v1/claims", in, nil); err != nil {
		t.Fatal(err)
	}
	s.AwaitPasses(t, "claimed", "orders", pass)
	wait.Eventually(t, "the watcher sees the pass", func(ctx context.Context) error {
		gate := fmt.Appendf(nil, `{"erc721":{"chain":%d,"contract":%q},"recheck":"2s"}`, s.ChainID, pass)
		return s.SetGate(ctx, model.VideoID(s.gated), gate)
	})
	loginEdge := s.Edges[0]
	if fromBefore(t, "0.4") { // the older edge does not offer passkeys, but accepts their logins
		loginEdge = s.Edges[1]
	}
	token := s.LoginAs(t, loginEdge, key)
	for _, node := range []string{"edge-1", "edge-2"} {
		var session harness.Session
		wait.Eventually(t, node+" admits the passkey", func(context.Context) (err error) {
			session, err = s.Open(t, s.url(node), token, s.gated)
			return err
		})
		s.AwaitRechecks(t, node, 4)
		if err := s.PlayFirst(t.Context(), session); err != nil {
			t.Errorf("%s: %v", node, err)
		}
	}
}

func TestPassesAndGiftsOpenWholeInBothReleases(t *testing.T) {
	was, now := builds(t)
	if was.name == firstRelease {
		t.Skip("release 0.1 makes no passes")
	}
	s := start(t, was, now)
	pass := s.Passes(t, "create", "Yard Crew", "--supply", "9")
	give := func(w harness.Wallet, id int) {
		t.Helper()
		in := map[string]any{"wallets": []string{w.Address}}
		if err := s.Creator(t).Call(t.Context(), http.MethodPost, "/v1/passes/"+pass+":give", in, nil); err != nil {
			t.Fatal(err)
		}
		s.AwaitPasses(t, fmt.Sprintf(`(?im)^%d +%s +done`, id, w.Address), "wallets", pass)
	}
	give(s.season, 1)
	give(s.guest, 2)
	before := s.Passes(t, "wallets", pass, "--json")

	s.run(t, "origin-1", now)
	if after := s.Passes(t, "wallets", pass, "--json"); after != before {
		t.Errorf("the gifts were\n%s\nand are\n%s", before, after)
	}
	s.Passes(t, "take-back", pass, "2")
	s.Passes(t, "sell", pass, "--number", "3")
	link := s.Passes(t, "link", pass, "1042")
	s.AwaitPasses(t, `"left": ?4\b`, "list", "--json")

	claim := func() {
		t.Helper()
		if err := s.Claim(t, link, s.guest.Address); err != nil {
			t.Fatal(err)
		}
	}
	checkHolders := func() {
		t.Helper()
		s.AwaitPasses(t, `^.*\n1 .* held.*\n3 .* held.*\n\d{12} .* held .*1042.*\n$`, "holders", pass)
		s.AwaitPasses(t, `"left": ?3\b`, "list", "--json")
	}
	s.run(t, "origin-1", was)
	give(s.nobody, 3)
	if fromBefore(t, "0.4") { // it ignores the new records, so the link works only after the next upgrade
		s.run(t, "origin-1", now)
		claim()
	} else {
		claim()
		checkHolders()
		s.run(t, "origin-1", now)
	}
	checkHolders()
}
