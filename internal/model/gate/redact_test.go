package gate_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/streamgate/streamgate/internal/model/gate"
)

func TestPublicGateHidesListedWallets(t *testing.T) {
	const ana, ben = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8", "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC"
	const zero = "0x0000000000000000000000000000000000000000"
	for name, c := range map[string]struct{ gate, want, words string }{
		"list":   {`{"allow":["` + ana + `","` + ben + `"],"seats_per_token":2}`, `{"allow":["` + zero + `","` + zero + `"],"seats_per_token":2}`, "be one of 2 listed wallets"},
		"one":    {`{"allow":["` + strings.ToLower(ana) + `"]}`, `{"allow":["` + zero + `"]}`, "be the one listed wallet"},
		"inside": {`{"any":[` + one("") + `,{"all":[{"allow":["` + ben + `"]},` + one("") + `]}]}`, `{"any":[` + one("") + `,{"all":[{"allow":["` + zero + `"]},` + one("") + `]}]}`, "be the one listed wallet"},
		"none":   {one(`,"token_ids":["7"]`), one(`,"token_ids":["7"]`), "token 7"},
		"public": {`{"public":true}`, `{"public":true}`, "open to all"},
	} {
		t.Run(name, func(t *testing.T) {
			g, err := gate.Parse([]byte(c.gate), known)
			if err != nil {
				t.Fatal(err)
			}
			got, err := gate.Redact([]byte(c.gate))
			if err != nil {
				t.Fatal(err)
			}
			var is, want any
			if err := json.Unmarshal(got, &is); err != nil {
				t.Fatal(err)
			}
			if err := json.Unmarshal([]byte(c.want), &want); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want, is); diff != "" {
				t.Error(diff)
			}
			words := gate.Describe(g)
			if text := strings.ToLower(words + string(got)); !strings.Contains(words, c.words) || strings.Contains(text, strings.ToLower(ana[2:])) || strings.Contains(text, strings.ToLower(ben[2:])) {
				t.Errorf("words %q, JSON %s", words, got)
			}
		})
	}
}
