package gate_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// named has chains with names.
var named = gate.Known{Chains: map[model.ChainID]uint64{1: 2, 137: 8, 31337: 0}, Registries: known.Registries,
	Names: map[model.ChainID]string{1: "Ethereum", 137: "Polygon", 31337: "Dev chain"}}

func TestReadNormalizesWhatPeopleWrite(t *testing.T) {
	token := func(chain, more string) string {
		return `{"erc721":{"chain":` + chain + `,"contract":"` + contract + `"` + more + `}}`
	}
	for in, want := range map[string]string{
		token(`"31337"`, ""):                              token(`31337`, ""),
		token(`" 0x7a69 "`, ""):                           token(`31337`, ""),
		token(`31337.0`, `,"token_ids":[7.0],"min":1.00`): token(`31337`, `,"min":1,"token_ids":["7"]`),
		token(`"eip155:137"`, ""):                         token(`137`, ""),
		token(`"ethereum"`, ""):                           token(`1`, ""),
		token(`"dev chain"`, ""):                          token(`31337`, ""),
		token(`1`, `,"token_ids":[1,"0x07"," 9 "]`):       token(`1`, `,"token_ids":["1","7","9"]`),
		token(`1`, `,"token_ids":["007"]`):                token(`1`, `,"token_ids":["7"]`),
		token(`1`, `,"min":"2"`):                          token(`1`, `,"min":2`),
		"\ufeff\n" + token(`1`, "") + "\r\n":              token(`1`, ""),
		`{"ERC721":{"Chain":1,"Contract":" ` + strings.Replace(strings.ToLower(contract), "0x", "0X", 1) + `\n","tokenIds":[5]}}`:                          `{"erc721":{"chain":1,"contract":"` + strings.ToLower(contract) + `","token_ids":["5"]}}`,
		`{"erc20":{"chain":1,"contract":"` + contract + `","min":1000000}}`:                                                                                `{"erc20":{"chain":1,"contract":"` + contract + `","min":"1000000"}}`,
		`{"erc1155":{"chain":1,"contract":"` + contract + `","token_id":5}}`:                                                                               `{"erc1155":{"chain":1,"contract":"` + contract + `","token_id":"5"}}`,
		`{"allow":["","` + contract + `"," "]}`:                                                                                                            `{"allow":["` + contract + `"]}`,
		`{"any":[{"all":[` + token(`"1"`, "") + `]}],"confirmations":{"Ethereum":"3"},"seats_per_token":"2","delegates":"yes","token_bound":"No"}`:         `{"any":[{"all":[` + token(`1`, "") + `]}],"confirmations":{"1":3},"delegates":true,"seats_per_token":2,"token_bound":false}`,
		`{"any":[` + token("1", "") + `],"token_bound":[{"chain":"1","contract":"` + contract + `","implementation":"` + contract + `","token_ids":[1]}]}`: `{"any":[` + token("1", "") + `],"token_bound":[{"chain":1,"contract":"` + contract + `","implementation":"` + contract + `","token_ids":["1"]}]}`,
	} {
		got, err := gate.Read([]byte(in), named)
		if err != nil || string(got) != want {
			t.Errorf("%s\nbecame %s, %v\n  want %s", in, got, err, want)
		}
	}
}

func TestReadKeepsNormalGatesUnchanged(t *testing.T) {
	for name, tc := range good {
		got, err := gate.Read([]byte(tc.json), known)
		if err != nil || string(got) != tc.json {
			t.Errorf("%s: %s became %s, %v", name, tc.json, got, err)
		}
	}
}

func TestReadRejectsAmbiguousValues(t *testing.T) {
	in := func(more string) string { return `{"erc721":{"contract":"` + contract + `",` + more + `}}` }
	for text, want := range map[string][2]string{
		in(`"chain":"solana"`):                                   {"/erc721/chain", `found "solana", want the id of a configured chain: 1 (Ethereum), 137 (Polygon), 31337 (Dev chain)`},
		in(`"chain":5`):                                          {"/erc721/chain", "chain 5 is not configured, want one of 1 (Ethereum)"},
		in(`"chain":1,"token_ids":[1e3]`):                        {"/erc721/token_ids/0", `found 1e3, want a whole number as text, such as "7"`},
		in(`"chain":1,"token_ids":["1.234"]`):                    {"/erc721/token_ids/0", `found "1.234"`},
		in(`"chain":1,"token_ids":["1,234"]`):                    {"/erc721/token_ids/0", `found "1,234"`},
		in(`"chain":1,"token_ids":[9007199254740993]`):           {"/erc721/token_ids/0", `write it as text, "9007199254740993"`},
		in(`"chain":1,"token_ids":[7,"7"]`):                      {"/erc721/token_ids/1", "listed twice"},
		in(`"chain":1,"token_ids":"7"`):                          {"/erc721/token_ids", `found "7", want a list`},
		in(`"chain":1,"Chain":1`):                                {"/erc721/chain", "is repeated"},
		in(`"chain":1,"min":"many"`):                             {"/erc721/min", `found "many", want a whole number`},
		`{"allow":[5]}`:                                          {"/allow/0", "found 5, want an address"},
		`{"allow":["", " "]}`:                                    {"/allow/0", `address ""`},
		"{\"allow\": [\n  \"" + contract + "\",\n]}":             {"", "line 2, column 47: there is a comma before the closing ]"},
		`{"any":[` + one("") + `],"max_staleness":30}`:           {"/max_staleness", `found 30, want text, such as "30s"`},
		`{"any":[` + one("") + `],"confirmations":2}`:            {"/confirmations", `found 2, want a JSON object, such as {"1": 2}`},
		in(`"chain":1,"token_id":"7"`):                           {"/erc721/token_id", `unknown key "token_id", want one of chain, contract, `},
		`{"allow":"x"}`:                                          {"/allow", `found "x", want a list, such as ["0x5aAeb`},
		`{"erc721":{"contract":"` + contract + `"}}`:             {"/erc721/chain", `is missing, want for example "chain": 1`},
		`{"erc721":{"chain":1}}`:                                 {"/erc721/contract", `is missing, want for example "contract": "0x5aAeb`},
		`{"allow":["` + contract + `"],"any":[` + one("") + `]}`: {"", "has the rules allow and any, want exactly one of"},
		`{"max_staleness":"30s"}`:                                {"", "has no rule, want exactly one of"},
		`{"any":[` + one("") + `],"confirmations":{"moon": 1}}`:  {"/confirmations/moon", `"moon" is not a chain id`},
	} {
		_, err := gate.Read([]byte(text), named)
		if fault.KindOf(err) != fault.Invalid || fault.FieldOf(err) != want[0] || !strings.Contains(fault.Detail(err), want[1]) {
			t.Errorf("%s\n%q: %v\nwant %q: %s", text, fault.FieldOf(err), err, want[0], want[1])
		}
	}
	for name, tc := range bad {
		if _, err := gate.Read([]byte(tc.json), named); err == nil && !strings.Contains("id as number, id with zero, 1155 min text, 20 min number, delegates text", name) {
			t.Errorf("%s: %s was accepted", name, tc.json)
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, tc := range good {
		f.Add([]byte(tc.json))
	}
	f.Add([]byte(`{"Any":[{"erc721":{"chain":"ethereum","contract":"` + contract + `","token_ids":[1]}}]}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		out, err := gate.Read(b, named)
		if err != nil {
			return
		}
		if _, err := gate.Parse(out, named); err != nil {
			t.Fatalf("%q became %s, which is rejected: %v", b, out, err)
		}
		if again, err := gate.Read(out, named); err != nil || string(again) != string(out) {
			t.Fatalf("%s became %s, %v", out, again, err)
		}
	})
}
