package entitlement

import (
	"math/big"
	"slices"
	"strings"
	"testing"
)

func TestNamesOfContractsArePrintableAndShort(t *testing.T) {
	number := func(n int) []byte { return big.NewInt(int64(n)).FillBytes(make([]byte, word)) }
	for name, want := range map[string]string{
		" Workshop\r\n\tPass ":            "Workshop Pass",
		"\x1b\x00Pa\x07ss\xff":            "Pass",
		"\u202ePass\u2066\u200b\u3164":    "Pass",
		"<b>工房</b>":                       "<b>工房</b>", // pages escape it
		strings.Repeat("é", 1000):         strings.Repeat("é", maxNameRunes-1) + "…",
		strings.Repeat("é", maxNameRunes): strings.Repeat("é", maxNameRunes),

		"Z" + strings.Repeat("\u0301", 50) + "e\u0301": "Z\u0301\u0301\u0301\u0301e\u0301",
		"\u2800\u200d\ufe0f\u2800":                     "",
		"👩\u200d\u200d💻 Pa\u200dss":                    "👩\u200d💻 Pass",
		"\u0645\u06cc\u200c\u0631\u0648\u0645":         "\u0645\u06cc\u200c\u0631\u0648\u0645",
	} {
		padding := make([]byte, (word-len(name)%word)%word)
		if got := shownText(slices.Concat(number(word), number(len(name)), []byte(name), padding)); got != want {
			t.Errorf("%.40q: %q, want %q", name, got, want)
		}
	}
}
