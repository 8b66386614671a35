package pairing

import (
	"strings"
	"testing"
)

func TestTypedCodesAreRead(t *testing.T) {
	for typed, want := range map[string]string{
		"KTR482": "KTR482", "ktr 482": "KTR482", " ktr-482 ": "KTR482", "KTR\u00a0482": "KTR482",
		"8TR4B2": "BTR482", "5Z6OIS": "SZG015", "": "", "KTR48": "", "KTR4823": "", "ATR482": "", "KTR48K": "", "KTŘ482": "", "KTR4?2": "",
	} {
		if got := readCode(typed); got != want {
			t.Errorf("%q: %q, want %q", typed, got, want)
		}
	}
}

func TestCodesDiffer(t *testing.T) {
	seen := map[string]bool{}
	for range 1000 {
		code := newCode()
		if readCode(code) != code {
			t.Fatalf("%q is not a code", code)
		}
		seen[code] = true
	}
	if len(seen) < 990 {
		t.Errorf("%d of 1000 codes differ", len(seen))
	}
}

func FuzzReadCode(f *testing.F) {
	for _, typed := range []string{"KTR482", "ktr 482", "8TR4B2", "K\u017ftr482"} {
		f.Add(typed)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		code := readCode(typed)
		if code != "" && (len(code) != codeLength || readCode(code) != code || readCode(strings.ToLower(code)) != code) {
			t.Errorf("%q is read as %q", typed, code)
		}
	})
}
