package gatebuilder_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/access/gatebuilder"
)

const punk = "0xb47e3cd837dDF8e4c57F05d70Ab865de6e193BBB"

func TestPeopleCanPasteWhatTheyHave(t *testing.T) {
	at, err := evm.ParseAddress(punk)
	if err != nil {
		t.Fatal(err)
	}
	lower, upper := strings.ToLower(punk), "0X"+strings.ToUpper(punk[2:])
	for text, want := range map[string]gatebuilder.Target{
		punk:                                 {Contract: at},
		"  " + lower + "\n":                  {Contract: at},
		upper:                                {Contract: at},
		"\u200b" + punk + "\u00a0":           {Contract: at},
		"eth:" + punk:                        {Contract: at, Chain: 1},
		"eip155:137:" + punk:                 {Contract: at, Chain: 137},
		"eip155:8453/erc721:" + punk + "/12": {Contract: at, Chain: 8453, Token: "12"},
		"https://opensea.io/assets/ethereum/" + lower + "/7804":      {Contract: at, Chain: 1, Token: "7804"},
		"https://opensea.io/de-DE/item/matic/" + lower + "/007":      {Contract: at, Chain: 137, Token: "7"},
		"opensea.io/assets/base/" + lower + "/0?tab=details":         {Contract: at, Chain: 8453, Token: "0"},
		"https://etherscan.io/token/" + lower:                        {Contract: at, Chain: 1},
		"https://etherscan.io/token/" + lower + "?a=5":               {Contract: at, Chain: 1, Token: "5"},
		"https://etherscan.io/token/" + lower + "#code":              {Contract: at, Chain: 1},
		"https://basescan.org/address/" + lower:                      {Contract: at, Chain: 8453},
		"https://base.blockscout.com/token/" + lower + "/instance/3": {Contract: at, Chain: 8453},
		"https://rarible.com/token/polygon/" + lower + ":44":         {Contract: at, Chain: 137, Token: "44"},
		"https://rarible.com/token/" + lower + ":44":                 {Contract: at, Token: "44"},
		"https://blur.io/collection/" + lower:                        {Contract: at},
		"Skarv Crew":                                                 {Name: "Skarv Crew"},
	} {
		if got, err := gatebuilder.Read(text); err != nil || got != want {
			t.Errorf("%q: %+v, %v, want %+v", text, got, err, want)
		}
	}
}

func TestMistakesSayWhatToPasteInstead(t *testing.T) {
	for text, want := range map[string]string{
		"": "paste an address", punk[:41]: "this has 39", punk + "0": "this has 41",
		"https://opensea.io/collection/cryptopunks":             "no address",
		"https://etherscan.io/tx/0x" + strings.Repeat("ab", 32): "no address",
		strings.Replace(punk, "dDF", "DdF", 1):                  "typing mistake",
	} {
		if got, err := gatebuilder.Read(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %+v, %v, want %q", text, got, err, want)
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, s := range []string{punk, "https://opensea.io/assets/ethereum/" + punk + "/1", "a/b", "0x", "%zz://"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, err := gatebuilder.Read(text)
		if err == nil && got.Name != "" && !got.Contract.IsZero() {
			t.Errorf("%q: a name and an address: %+v", text, got)
		}
		if again, failed := gatebuilder.Read(evm.Checksum(got.Contract)); err == nil && got.Name == "" && (failed != nil || again.Contract != got.Contract) {
			t.Errorf("%q: %+v is read as %+v, %v", text, got, again, failed)
		}
	})
}
