package gate_test

import (
	"testing"

	"github.com/streamgate/streamgate/internal/model/gate"
)

func TestBothMakesAValidGateWithTheCommonSettings(t *testing.T) {
	read := func(id string) []byte {
		raw, err := gate.Read([]byte(`{"erc721":{"chain":1,"contract":"0x70997970C51812dc3A010C7d01b50e0d17dc79C8","token_ids":["`+id+`"]},"seats_per_token":2,"confirmations":{"1":5}}`), known)
		if err != nil {
			t.Fatal(err)
		}
		return raw
	}
	raw, ok := gate.Both(read("1"), read("2"))
	g, err := gate.Parse(raw, known)
	if !ok || err != nil || len(g.Rule.All) != 2 || g.SeatsPerToken != 2 || g.Confirmations[1] != 5 {
		t.Errorf("%s: %+v, %v", raw, g, err)
	}
}
