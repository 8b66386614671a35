package locale_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model/locale"
)

var headers = map[string]locale.Language{
	"de-AT,de;q=0.9,en;q=0.8": "de",
	"it-IT, fr;q=0.5":         "fr",
	"pt_BR":                   "pt",
	"ZH-Hant-TW":              "zh",
	"it":                      "en",
	"":                        "",
	"*":                       "",
	"german":                  "",
	"de\r\nBcc: x":            "",
}

func TestTheFirstSupportedLanguageIsChosen(t *testing.T) {
	for header, want := range headers {
		if got := locale.Of(header); got != want {
			t.Errorf("%q is %q, want %q", header, got, want)
		}
	}
}

func FuzzOf(f *testing.F) {
	for header := range headers {
		f.Add(header)
	}
	f.Fuzz(func(t *testing.T, header string) {
		if l := locale.Of(header); l != "" && (!l.IsSupported() || locale.Of(string(l)) != l) {
			t.Errorf("%q is %q", header, l)
		}
	})
}

func TestEachLanguageWritesTimesAndAmounts(t *testing.T) {
	at := time.Date(2027, 3, 1, 10, 5, 0, 0, time.FixedZone("CET", 3600))
	want := map[locale.Language]string{
		"en": "1 March 2027 at 09:05 UTC; 1,200.50 EUR",
		"de": "1. März 2027 um 09:05 Uhr (UTC); 1.200,50 EUR",
		"es": "1 de marzo de 2027 a las 09:05 UTC; 1200,50 EUR",
		"fr": "1er mars 2027 à 09:05 UTC; 1\u202f200,50 EUR",
		"ja": "2027年3月1日 09:05（UTC）; 1,200.50 EUR",
		"pt": "1 de março de 2027 às 09:05 UTC; 1.200,50 EUR",
		"zh": "2027年3月1日 09:05（UTC）; 1,200.50 EUR",
	}
	for _, l := range locale.All() {
		if got := l.Time(at) + "; " + l.Amount("1200.50 EUR"); got != want[l] {
			t.Errorf("%s: %q, want %q", l, got, want[l])
		}
	}
}
