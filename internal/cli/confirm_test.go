package cli

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
)

func TestGivingVideosOrMoneyAwayAsksOnlyAtATerminal(t *testing.T) {
	changes := 0
	answer := func(w http.ResponseWriter, r *http.Request) {
		switch {
		case strings.HasSuffix(r.URL.Path, ":compare"):
			fmt.Fprint(w, `{"opened":10,"published":10,"everybody":true}`)
		case strings.HasSuffix(r.URL.Path, ":countLoss"):
			fmt.Fprint(w, `{"exact":true}`)
		case r.Method == http.MethodGet:
			fmt.Fprint(w, `{"chain":8453,"video_count":10,"gate":{"public":true}}`)
		default:
			changes++
			fmt.Fprint(w, `{"state":"open"}`)
		}
	}
	public := saved(t, "gate.json", `{"public":true}`)
	const opens = "This opens 10 gated videos to everybody."
	for typed, want := range map[string]string{
		"gate set v " + public:                                           "opens 10 gated videos",
		"series set s --gate " + public:                                  opens + " For one free episode",
		"video set v --series s":                                         opens,
		"video set v --free":                                             opens,
		"passes sell " + one + " --number 50":                            "anybody can take one of 50 passes and watch 10 gated videos",
		"passes sell " + one + " --number 5 --price 49 --creator " + one: "costs 49 in the coin of chain 8453, and the money goes to " + one,
	} {
		for _, c := range []struct {
			keyboard      io.Reader
			flags         string
			asks, changes bool
		}{
			{strings.NewReader("\n"), "", true, false},
			{strings.NewReader(""), "", true, false},
			{strings.NewReader("Y\n"), "", true, true},
			{strings.NewReader(""), " --yes", false, true},
			{strings.NewReader(""), " --json", false, true},
			{nil, "", false, true},
		} {
			changes = 0
			code, _, errs := callWith(t, c.keyboard, answer, strings.Fields(typed+c.flags)...)
			if strings.Contains(errs, want) != c.asks || (changes > 0) != c.changes || (code == ExitDone) != c.changes {
				t.Errorf("%s with %+v: exit %d, %d changes, %q", typed, c, code, changes, errs)
			}
			if warns := strings.Contains(errs, "address at an exchange"); warns != strings.Contains(typed, "--creator") {
				t.Errorf("%s with %+v: %q", typed, c, errs)
			}
		}
	}
}

func TestNarrowerGateThatKeepsAllCustomersIsSetWithoutAQuestion(t *testing.T) {
	answer := func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, `{"opened":0,"exact":true}`) }
	gate := saved(t, "gate.json", `{"allow":["`+one+`"]}`)
	if code, _, errs := callWith(t, strings.NewReader(""), answer, "gate", "set", "v", gate); code != ExitDone || errs != "" {
		t.Errorf("%d %q", code, errs)
	}
}
