package gate_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

func TestWidensFindsEveryNewWayIn(t *testing.T) {
	const ada, bo = `"0x70997970C51812dc3A010C7d01b50e0d17dc79C8"`, `"0x5FbDB2315678afecb367f032d93F642f64180aa3"`
	expand := strings.NewReplacer("A", `"chain":1,"contract":`+ada, "B", `"chain":1,"contract":`+bo, "X", ada, "Y", bo)
	parse := func(text string) model.Gate {
		g, err := gate.Parse([]byte(expand.Replace(text)), known)
		if err != nil {
			t.Fatal(err)
		}
		return g
	}
	// The second of each pair admits all that the first does, and more.
	for _, pair := range [][2]string{
		{`{"erc721":{A}}`, `{"public":true}`},
		{`{"erc721":{A}}`, `{"any":[{"erc721":{B}},{"erc721":{A}}]}`},
		{`{"all":[{"erc721":{B}},{"erc721":{A}}]}`, `{"erc721":{A}}`},
		{`{"all":[{"allow":[X]},{"erc721":{A}}]}`, `{"all":[{"any":[{"erc721":{B}},{"erc721":{A}}]},{"allow":[X]}]}`},
		{`{"allow":[X]}`, `{"allow":[Y,X]}`},
		{`{"erc5643":{A}}`, `{"erc721":{A}}`},
		{`{"erc721":{A,"token_ids":["1"]}}`, `{"erc721":{A}}`},
		{`{"erc721":{A,"min":2}}`, `{"erc721":{A}}`},
		{`{"erc1155":{A,"token_id":"1","min":2}}`, `{"erc1155":{A,"token_id":"1"}}`},
		{`{"erc20":{A,"min":"10"}}`, `{"erc20":{A,"min":"9"}}`},
		{`{"erc721":{A},"seats_per_token":1}`, `{"erc721":{A}}`},
		{`{"erc721":{A}}`, `{"erc721":{A},"delegates":true}`},
	} {
		narrow, wide := parse(pair[0]), parse(pair[1])
		if !gate.Widens(narrow, wide) || gate.Widens(wide, narrow) || gate.Widens(narrow, narrow) || gate.Widens(wide, wide) {
			t.Errorf("%s and %s", pair[0], pair[1])
		}
	}
	if a, b := parse(`{"erc721":{A}}`), parse(`{"erc721":{B}}`); !gate.Widens(a, b) || !gate.Widens(b, a) {
		t.Error("another pass is no new way in")
	}
}
