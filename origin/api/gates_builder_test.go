package api_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/gatebuilder"
)

// finder is an api.Builder that finds one contract on every chain.
type finder struct{}

func (finder) Find(_ context.Context, text string, chain model.ChainID) (gatebuilder.Answer, error) {
	return gatebuilder.Answer{Found: []gatebuilder.Found{{Chain: chain, Address: text, Kind: "erc721", Name: "Pass"}}}, nil
}

func (finder) Names(_ context.Context, chain model.ChainID, contracts []model.Address) (out []gatebuilder.Found, err error) {
	for _, c := range contracts {
		out = append(out, gatebuilder.Found{Chain: chain, Address: c.String(), Kind: "erc721", Name: "Pass"})
	}
	return out, nil
}

func (finder) Describe(context.Context, json.RawMessage) (gatebuilder.Description, error) {
	return gatebuilder.Description{Sentence: "A wallet may watch.", Parts: []gatebuilder.Part{{Pointer: "/allow"}}}, nil
}

func (finder) Count(context.Context, json.RawMessage) (model.GateCount, error) {
	return model.GateCount{Wallets: 1204, Exact: true, Progress: 1, Blocks: []model.BlockRef{{Chain: 1, Number: 9}}, Rules: []model.RuleCount{{Pointer: "/allow", Wallets: 1204}}}, nil
}

func (finder) Widens(old, next json.RawMessage) bool { return string(old) != string(next) }

func TestBuildersOfGatesGetWordsAndNumbers(t *testing.T) {
	w := open(t, cluster{})
	var found struct{ Found []map[string]any }
	both := "/v1/contracts:lookup?chain=5&contract=" + held + "&contract="
	if w.want(200, &found, "GET", both+model.Address{9}.String(), ""); len(found.Found) != 2 || found.Found[1]["address"] != (model.Address{9}).String() {
		t.Errorf("the names of two contracts: %v", found)
	}
	if a := w.do("GET", both+"nothing", ""); a.StatusCode != 400 || a.Problem(t).Field != "contract" {
		t.Errorf("a contract that is no address: %s", a.Status)
	}
	w.want(200, &found, "GET", "/v1/contracts:lookup?q="+held+"&chain=5", "")
	if len(found.Found) != 1 || found.Found[0]["chain"] != 5.0 || found.Found[0]["address"] != held {
		t.Errorf("%v", found)
	}
	for _, query := range []string{"", "?q=", "?q=" + strings.Repeat("a", 2001), "?q=a&chain=base"} {
		if a := w.do("GET", "/v1/contracts:lookup"+query, ""); a.StatusCode != 400 {
			t.Errorf("%.40s: %s", query, a.Status)
		}
	}
	var count map[string]any
	w.want(200, &count, "POST", "/v1/gates:count", `{"gate":{"public":true}}`)
	if count["wallets"] != 1204.0 || count["sentence"] != "A wallet may watch." || count["exact"] != true || count["counting"] != false || len(count["rules"].([]any)) != 1 {
		t.Errorf("%v", count)
	}
	var said gatebuilder.Description
	w.want(200, &said, "POST", "/v1/gates:describe", `{"gate":{"public":true}}`)
	if said.Sentence != "A wallet may watch." || len(said.Parts) != 1 {
		t.Errorf("%+v", said)
	}
	if a := w.do("POST", "/v1/gates:describe", `{}`); a.StatusCode != 400 || a.Problem(t).Field != "/gate" {
		t.Errorf("without a gate: %s", a.Status)
	}
}
