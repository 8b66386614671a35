package upgrade

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
)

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

	s.run(t, "origin-1", was) // it ignores the new records
	give(s.nobody, 3)

	s.run(t, "origin-1", now)
	if err := s.Claim(t, link, s.guest.Address); err != nil {
		t.Fatal(err)
	}
	s.AwaitPasses(t, `^.*\n1 .* held.*\n3 .* held.*\n\d{12} .* held .*1042.*\n$`, "holders", pass)
	s.AwaitPasses(t, `"left": ?3\b`, "list", "--json")
}
