package cli

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
)

func TestProgressPrintsEachStageOnItsOwnLine(t *testing.T) {
	answers := []string{`{"state":"uploaded","stage":"probe","percent":10}`, "", `{"state":"transcoding","stage":"transcode","percent":12,"eta_seconds":90}`,
		`{"state":"packaged","stage":"done","percent":100}`}
	n := 0
	code, out, errs := call(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/videos/v1" {
			fmt.Fprint(w, `{"id":"v1"}`)
			return
		}
		answer := answers[min(n, len(answers)-1)]
		if n++; answer == "" { // the origin restarts
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprint(w, answer)
	}, "video", "progress", "v1")
	want := "probe         10.0 %\ntranscode     12.0 %  about 1m30s left\ndone         100.0 %\n"
	if code != ExitDone || out != want {
		t.Errorf("exit %d, %q, %q; want %q", code, out, errs, want)
	}
}

func TestProgressOfAReplacementEndsWithItsOutcome(t *testing.T) {
	const pending, replaced = `{"replacement":"r1"}`, `{"replaced":{"at":"2026-01-01T00:00:00Z"}}`
	for _, tc := range []struct {
		args, before, after string // the video before and after the record r1 is deleted
		ok                  bool
		want                string
	}{
		{"r1", pending, replaced, true, "Video v1 has its new file."},
		{"v1 --new-file", pending, replaced, true, "Video v1 has its new file."},
		{"v1 --new-file", replaced, replaced, true, "Video v1 has its new file."},
		{"r1", pending, pending, false, "video v1 was canceled"},
		{"v1 --new-file", pending, `{"replacement":"r2"}`, false, "superseded"},
		{"v1 --new-file", `{}`, `{}`, false, "video v1 has no new file"},
	} {
		video := tc.before
		code, out, errs := call(t, func(w http.ResponseWriter, r *http.Request) {
			switch r.URL.Path {
			case "/v1/videos/v1":
				fmt.Fprint(w, video)
			case "/v1/videos/r1":
				fmt.Fprint(w, `{"replaces":{"video":"v1"}}`)
			default:
				video = tc.after
				w.WriteHeader(http.StatusNotFound)
			}
		}, strings.Fields("video progress "+tc.args)...)
		if (code == ExitDone) != tc.ok || !strings.Contains(out+errs, tc.want) {
			t.Errorf("%+v: exit %d: %s%s", tc, code, out, errs)
		}
	}
}
