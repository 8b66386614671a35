package api_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/walletlist"
)

func TestListsOfWalletsAreReadAndReported(t *testing.T) {
	w := open(t, cluster{})
	const ann, bob = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed", "0xfB6916095ca1df60bB79Ce92cE3Ea74c37c5d359"
	read := func(query, body string) (list walletlist.List) {
		w.want(200, &list, "POST", "/v1/wallets:read"+query, body, "Content-Type", "application/octet-stream")
		return list
	}
	for kind, file := range map[string]string{
		"numbered rows":        "Pass,Wallet\n#1,ANN\n#2,BOB",
		"a name first":         "cal.eth\nANN\nBOB",
		"a chain's prefix":     "eth:ANN\nBOB",
		"tags with #":          "Day,Tag,Wallet\n2/3/2027,ann#4711,ANN\n2/4/2027,bob,BOB",
		"a nickname with 0x":   "Handle,Wallet\n0xAnn,ANN\nbob,BOB",
		"a heading with 0x":    "Who,Address (0x…)\nAnn,ANN\nBob,BOB",
		"a cell of two lines":  "Wallet,Why\nANN,\"Oars.\nAlso sails\"\nBOB,Knots",
		"a title and headings": "Members;\n;\nWho;Wallet\nAnn;ANN\nBob;BOB",
		"the zero address":     "Holder,Count\n0x" + strings.Repeat("0", 40) + ",1\nANN,1\nBOB,2",
	} {
		got := read("", strings.NewReplacer("ANN", ann, "BOB", bob).Replace(file))
		if len(got.Wallets) != 2 || got.Wallets[0].Address != ann || got.Wallets[1].Address != bob || len(got.Notes) == 0 {
			t.Errorf("%s: %+v", kind, got)
		}
	}
	form := "Crew;;\r\nName;Geldb\xf6rse;Friend\r\nAnn;" + strings.ToLower(ann) + ";" + bob + "\r\nCal;cal.eth;\r\n#3;eth:" + ann + ";\r\n"
	if got := read("", form); !got.NeedsColumn || len(got.Wallets) > 0 || len(got.Columns) != 2 || got.Columns[0] != (walletlist.Column{Number: 2, Name: "Geldbörse", Addresses: 2, First: strings.ToLower(ann)}) {
		t.Errorf("without a column: %+v", got)
	}
	got := read("?column=2", form)
	if got.Summary() != "1 wallet, 1 duplicate, 1 left out" || got.Wallets[0] != (walletlist.Wallet{Address: ann, Line: 3, Name: "Ann"}) ||
		len(got.Notes) != 5 || got.Notes[3].Line != 4 {
		t.Errorf("with a column: %+v", got)
	}
	for _, c := range []struct {
		query, body string
		status      int
	}{{"?column=Wallet", form, 400}, {"", "PK\x03\x04", 400}, {"", strings.Repeat("a", 4<<20+1), 413}} {
		if a := w.do("POST", "/v1/wallets:read"+c.query, c.body, "Content-Type", "application/octet-stream"); a.StatusCode != c.status {
			t.Errorf("%s %.20q: %s, want %d", c.query, c.body, a.Status, c.status)
		}
	}
}
