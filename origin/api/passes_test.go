package api_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

// crew is a collection that every origin of these tests has, and also the address of its sale.
const (
	crew     = "0x0102030000000000000000000000000000000000"
	crewPath = "/v1/passes/" + crew
)

// undeployed is a collection whose deployment has failed. Every origin of these tests has it too.
const (
	undeployed     = "0x0405060000000000000000000000000000000000"
	undeployedPath = "/v1/passes/" + undeployed
)

// readOnlyChain is a passes.Payer for a service that is not run. Ada has all passes, and may grant roles.
type readOnlyChain struct{ passes.Payer }

func (readOnlyChain) Account() model.Address { return model.Address{0xaa} }

func (readOnlyChain) PassCode(string, string, model.PassProfile) []byte { return []byte{1} }

func (readOnlyChain) SaleCode(model.Address, passes.Terms, time.Time) ([]byte, error) {
	return wallet[:], nil
}

func (readOnlyChain) AddressOf(_ model.Hash, code []byte) (at model.Address) {
	copy(at[:], code)
	return at
}

func (readOnlyChain) IsAdmin(_ context.Context, _, who model.Address) (bool, error) {
	return !strings.EqualFold(who.String(), bob), nil
}

func (readOnlyChain) States(
	_ context.Context, _ model.Address, ids ...string,
) ([]model.PassState, model.BlockRef, error) {
	owner, err := evm.ParseAddress(ada)
	return slices.Repeat([]model.PassState{{Owner: owner, Expires: time.Unix(4e9, 0).UTC()}}, len(ids)), model.BlockRef{}, err
}

func (w *origin) passes(db *kv.DB, labels *label.Store) *passes.Service {
	row := `{"contract":"` + crew + `","chain":1,"name":"Crew","supply":10000,"state":"done","created_at":"2026-01-01T00:00:00Z"}`
	must(w.t, db.Bucket("passes").Put(wallet[:], []byte(row)))
	must(w.t, db.Bucket("pass_records").Put(append(wallet[:], 'c'), []byte(`{"lasts_seconds":3600}`)))
	failed := model.Address{4, 5, 6}
	row = `{"contract":"` + undeployed + `","chain":1,"name":"Guests","state":"failed","detail":"out of gas",
		"created_at":"2026-01-01T00:00:00Z"}`
	must(w.t, db.Bucket("passes").Put(failed[:], []byte(row)))
	clone := model.Address{7, 8, 9}
	row = `{"contract":"` + cloned + `","chain":1,"name":"Course","state":"done","created_at":"2025-01-01T00:00:00Z"}`
	must(w.t, db.Bucket("passes").Put(clone[:], []byte(row)))
	must(w.t, db.Bucket("pass_records").Put(append(clone[:], 'd'), []byte(`{"state":"done"}`)))
	s, err := passes.New(passes.Config{Payers: map[model.ChainID]passes.Payer{1: readOnlyChain{}},
		Chains: []model.ChainID{1}, Ledger: w.ledger(db), Store: db.Bucket("passes"), Labels: labels,
		Records: db.Bucket("pass_records"), Key: []byte("key"), Tell: w.events.Append, Log: zap.NewNop(),
		Limits: sponsor.NewLimits(2, 3)})
	must(w.t, err)
	return s
}

func TestSaleThatCouldNotMintIsNotPrepared(t *testing.T) {
	w := open(t, cluster{})
	for creator, status := range map[string]int{ada: 200, bob: 409} {
		w.want(status, nil, "POST", "/v1/sales:prepare", `{"chain":1,"pass":"`+crew+`","creator":"`+creator+`","number":5}`)
	}
}

func TestNearlyFullCollectionHasAWarning(t *testing.T) {
	w := open(t, cluster{})
	w.want(202, nil, "POST", clonedPath+"/sales", `{"price_wei":"0","number":79999}`)
	if a := w.want(200, nil, "GET", clonedPath, ""); strings.Contains(string(a.Bytes), "warning") {
		t.Errorf("%s", a.Bytes)
	}

	w.want(202, nil, "POST", clonedPath+":give", `{"wallets":["`+ada+`"]}`)
	w.wantProblem(200, `"warning":"80000 of at most 100000 passes`, "GET", clonedPath, "")
}

func TestPassesAreMadeAndGiven(t *testing.T) {
	w := open(t, cluster{})
	var made, given, list map[string]any
	a := w.want(202, &made, "POST", "/v1/passes", `{"name":"Yard Crew"}`)
	if made["name"] != "Yard Crew" || made["created_by"] != "admin" || made["contract"] != "0x0100000000000000000000000000000000000000" || made["salt"] != nil {
		t.Errorf("%s", a.Bytes)
	}
	w.want(202, nil, "POST", crewPath+":give", `{"wallets":["`+held+`"]}`)
	w.want(202, &given, "POST", crewPath+":give", `{"wallets":["`+held+`"," `+wallet.String()+` "]}`)
	if given["giving"] != 1.0 || given["had_one"] != 1.0 {
		t.Errorf("%v", given)
	}
	w.want(202, &given, "POST", crewPath+":give", `{"wallets":["`+held+`","`+held+`","`+ada+`","`+model.Address{}.String()+`"]}`)
	if given["giving"] != 1.0 || given["had_one"] != 1.0 || given["left_out"] != 2.0 {
		t.Errorf("with a duplicate and the zero address: %v", given)
	}
	w.want(200, &list, "GET", "/v1/passes", "")
	if all, _ := list["passes"].([]any); len(all) != 4 || len(list["chains"].([]any)) != 1 {
		t.Errorf("%v", list)
	}
	list = nil
	w.want(200, &list, "GET", crewPath+"/wallets", "")
	if all, _ := list["wallets"].([]any); len(all) != 3 || list["collection"] == nil {
		t.Errorf("%v", list)
	}
	if a := w.do("POST", crewPath+":give", `{"wallets":["0x12"]}`); a.StatusCode != 400 || a.Problem(t).Field != "/wallets/0" {
		t.Errorf("a bad address: %s", a.Status)
	}
}

func TestFailedCollectionIsRetried(t *testing.T) {
	w := open(t, cluster{})
	gift := `{"wallets":["` + ada + `"]}`
	refusal := w.want(409, nil, "POST", undeployedPath+":give", gift).Problem(t).Detail
	if !strings.Contains(refusal, "out of gas") || !strings.Contains(refusal, "streamgate passes retry "+undeployed) {
		t.Errorf("the refusal lacks the cause or the remedy: %s", refusal)
	}
	for _, c := range []struct{ name, contract, state string }{
		{"failed", undeployed, "waiting"},
		{"retried already", undeployed, "waiting"},
		{"deployed", crew, "done"},
	} {
		var got struct{ Contract, State, Detail, Salt string }
		a := w.want(202, &got, "POST", "/v1/passes/"+c.contract+":retry", "")
		if got.Contract != c.contract || got.State != c.state || got.Detail != "" || got.Salt != "" {
			t.Errorf("%s: %s", c.name, a.Bytes)
		}
	}
	w.want(202, nil, "POST", undeployedPath+":give", gift)
	audit := string(w.want(200, nil, "GET", "/v1/audit?action=passes.retry", "").Bytes)
	if !strings.Contains(audit, `"contract":"`+undeployed+`"`) {
		t.Errorf("the audit log does not name the collection: %s", audit)
	}
	w.want(404, nil, "POST", "/v1/passes/"+ada+":retry", "")
	w.want(400, nil, "POST", "/v1/passes/0x12:retry", "")
}
