package walletlist_test

import (
	"fmt"
	"testing"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/walletlist"
)

var orderLists = []struct {
	name, text, column, want string
	notes                    int
}{
	{"mail addresses", "ada@a.example\r\nADA@a.example\r\n\r\nbo@a.example", "", "[{ada@a.example } {bo@a.example }]", 1},
	{"from a mail", `Ada L <ada@a.example>; "Bo" <bo@a.example>`, "", "[{ada@a.example Ada L} {bo@a.example Bo}]", 0},
	{"names beside them", "Ada,ada@a.example\nbo@a.example,Bo", "", "[{ada@a.example Ada} {bo@a.example Bo}]", 0},
	{"names alone", "Smith, Ann\nSmith, Bob", "", "[{Smith, Ann } {Smith, Bob }]", 0},
	{"numbers with a mark", "#1001\n# old\n#1002", "", "[{#1001 } {#1002 }]", 1},
	{"a shop's table", "Export\nEMAIL;Order ID;Name\na@a.example;7;\"L; Ada\"\nb@a.example;;Bo", "", "[{7 L; Ada}]", 2},
	{"a chosen column", "Name,Email,Billing Name\n#1001,a@a.example,Ada", "name", "[{#1001 Ada}]", 0},
	{"a column's number", "7\tx\n8\ty", "2", "[{x } {y }]", 0},
	{"two parts of a name", "Vorname;Name\nAnn;Ek\nAnn;Oz", "", "[{Ann Ek Ann Ek} {Ann Oz Ann Oz}]", 0},
	{"unknown headings", "Wer,Kontakt\nAda,a@a.example", "", "[{a@a.example Ada}]", 1},
	{"a rounded id", "order_id\n1.23457E+15\n8", "", "[{8 }]", 1},
	{"formatted numbers", "order;name\n1.042;A\n1043.0;B\n#N/A;C\n9;D", "", "[{9 D}]", 3},
	{"a control character in an address", "Quantity,Wohin\n1,a@a.example\n1,b\x7fo@a.example\n1,c@a.example", "",
		"[{a@a.example } {c@a.example }]", 1},
	{"Windows-1252", "order,name\n1,Ren\xe9e", "", "[{1 Renée}]", 1},
}

func idsAndNames(orders []walletlist.Order) string {
	var all []struct{ id, name string }
	for _, o := range orders {
		all = append(all, struct{ id, name string }{o.ID, o.Name})
	}
	return fmt.Sprint(all)
}

func TestOrdersAreReadAsPeopleBringThem(t *testing.T) {
	for _, c := range orderLists {
		got, err := walletlist.ReadOrders([]byte(c.text), walletlist.OrderOptions{Column: c.column, Limit: 10})
		if err != nil || idsAndNames(got.Orders) != c.want || len(got.Notes) != c.notes {
			t.Errorf("%s: %v, want %s; %+v, %v", c.name, got.Orders, c.want, got.Notes, err)
		}
	}
	if _, err := walletlist.ReadOrders([]byte("1\n2\n3"), walletlist.OrderOptions{Limit: 2}); fault.KindOf(err) != fault.TooLarge {
		t.Errorf("past the limit: %v", err)
	}
}

func FuzzReadOrders(f *testing.F) {
	for _, c := range orderLists {
		f.Add([]byte(c.text), c.column)
	}
	for _, c := range exports {
		f.Add(readExport(f, c.file), "")
	}
	f.Fuzz(func(t *testing.T, file []byte, column string) {
		options := walletlist.OrderOptions{Column: column, EveryItem: len(file)%2 == 0, Now: today, Limit: 50}
		got, _ := walletlist.ReadOrders(file, options)
		seen := map[string]bool{"": true}
		for _, o := range got.Orders {
			if seen[o.ID] || o.ID != walletlist.Plain(o.ID) || utf8.RuneCountInString(o.Name) > walletlist.MaxName {
				t.Errorf("%+v", o)
			}
			seen[o.ID] = true
		}
	})
}

func TestNamesBesideWalletsAreKept(t *testing.T) {
	for text, want := range map[string]string{
		"%s":                                  "",
		"%s,12":                               "",
		"Ada L, %s":                           "Ada L",
		"1. Ada L: %s":                        "Ada L",
		"%s # Ada":                            "Ada",
		"https://explorer.example/address/%s": "",
		"Tier;Wallet;NAME\ngold;%s;Ada":       "Ada",
		"Tier,Wallet\ngold,%s":                "",
		"First name,Last name,Wallet\nA,L,%s": "A L",
	} {
		got, err := walletlist.Read(fmt.Sprintf(text, "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"), "", 10)
		if err != nil || len(got.Wallets) != 1 || got.Wallets[0].Name != want {
			t.Errorf("%q: %+v, %v; want %q", text, got.Wallets, err, want)
		}
	}
}
