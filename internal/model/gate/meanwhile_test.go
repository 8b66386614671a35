package gate_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

func TestOnlyTheRestrictionsOfAChangeCountMeanwhile(t *testing.T) {
	expand := strings.NewReplacer(
		"$A", `"erc721":{"chain":1,"contract":"0x1111111111111111111111111111111111111111"}`,
		"$B", `"erc721":{"chain":1,"contract":"0x2222222222222222222222222222222222222222"}`).Replace
	parse := func(raw json.RawMessage) (model.Gate, error) {
		return gate.Parse(raw, gate.Known{Chains: map[model.ChainID]uint64{1: 1}})
	}

	for name, c := range map[string]struct{ old, next, want string }{
		"the first gate":               {``, `{$A}`, ``},
		"to everybody":                 {`{$A}`, model.PublicGate, `{$A}`},
		"from everybody":               {model.PublicGate, `{$A}`, `{$A}`},
		"a further pass":               {`{$A}`, `{"any":[{$A},{$B}]}`, `{$A}`},
		"fewer passes":                 {`{"any":[{$A},{$B}]}`, `{$B}`, `{$B}`},
		"another pass":                 {`{$A}`, `{$B}`, `{"all":[{$A},{$B}]}`},
		"more seats":                   {`{$A,"seats_per_token":1}`, `{$A}`, `{$A,"seats_per_token":1}`},
		"another pass and fewer seats": {`{$A}`, `{$B,"seats_per_token":3}`, `{"all":[{$A},{$B}],"seats_per_token":3}`},
		"another pass and more seats":  {`{$A,"seats_per_token":1}`, `{$B,"seats_per_token":3}`, `{"all":[{$A},{$B}],"seats_per_token":1}`},
		"an unreadable gate":           {`{"later":1}`, model.PublicGate, `{"later":1}`},
	} {
		if got := gate.Meanwhile([]byte(expand(c.old)), []byte(expand(c.next)), parse); string(got) != expand(c.want) {
			t.Errorf("%s: %s", name, got)
		}
	}
}
