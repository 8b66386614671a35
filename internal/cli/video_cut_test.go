package cli

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
)

// tracedVideo answers for a traced video of 2:10 with an earlier file, and records the body of a change.
func tracedVideo(sent *string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			body, _ := io.ReadAll(r.Body)
			*sent = "POST " + string(body)
		}
		if strings.HasSuffix(r.URL.Path, "/earlier_files") {
			fmt.Fprint(w, `{"files":[{"file":1,"duration_seconds":200,"traced":true,"deleted_by_next_change":true,`+
				`"undo_default":true,"gate_changed":true,"undo_warnings":["the gate has changed"]}]}`)
			return
		}
		fmt.Fprint(w, `{"id":"v1","traced":true,"manifest":{"traced":true,"duration":130000000000},"previous":[{}],"replaced":{}}`)
	}
}

func TestAnAmbiguousTimeIsRefusedAlsoInAScript(t *testing.T) {
	for args, want := range map[string]string{
		"trim v1 --to 1.30 --yes":    "write 1:30 for minutes and seconds, or 1.3s for seconds",
		"clip v1 --from 1,30":        "write 1:30 for minutes and seconds, or 1.3s for seconds",
		"trailer v1 --first 2.00":    "write 2:00 for minutes and seconds, or 2s for seconds",
		"trim v1 --to 10:00":         "the end is outside the video, which is 2:10 long",
		"clip v1 --from 0.00":        "",
		"clip v1 --to 1.5":           "",
		"clip v1 --to 1.75":          "",
		"clip v1 --to 12.345":        "",
		"clip v1 --to 1.30s":         "",
		"trim v1 --to 1:02.30 --yes": "",
	} {
		var sent string
		_, _, errs := callWith(t, nil, tracedVideo(&sent), strings.Fields("video "+args)...)
		if isRefused := sent == ""; isRefused != (want != "") || !strings.Contains(errs, want) {
			t.Errorf("%s: sent %q: %s", args, sent, errs)
		}
	}
}

func TestChangesOfATracedFileAskAtATerminalAndWarnScripts(t *testing.T) {
	for args, want := range map[string]string{
		"trim v1 --to 1.3s":                                        "This keeps 0:01 of 2:10",
		"trim v1 --from 10":                                        "The old file is kept for 400 days",
		"trim v1 --from 10 --drop-previous":                        "cannot be undone, and their copies cannot be traced",
		"trim v1 --from 10 --keep-previous":                        "This deletes file 1 (3:20). It cannot be brought back, and its copies cannot be traced",
		"replace v1 https://films.example/new.mp4 --keep-previous": "video keep-previous v1 --file 1",
		"drop-previous v1":                                         "file 1 (3:20). It cannot be brought back, and its copies cannot be traced",
		"undo v1":                                                  "the gate has changed",
	} {
		for _, keyboard := range []io.Reader{strings.NewReader("n\n"), nil} {
			var sent string
			refuse := func(w http.ResponseWriter, r *http.Request) { // so that no command waits for progress
				if r.Method == http.MethodPost {
					w.WriteHeader(http.StatusForbidden)
				}
				tracedVideo(&sent)(w, r)
			}
			_, _, errs := callWith(t, keyboard, refuse, strings.Fields("video "+args)...)
			isScript := keyboard == nil
			if (sent != "") != isScript || !strings.Contains(errs, want) || strings.Contains(sent, "use_current_gate") {
				t.Errorf("%s, in a script %v: sent %q: %s", args, isScript, sent, errs)
			}
		}
	}
}

func TestTheOriginDecidesAboutKeepingUnlessTheFlagIsGiven(t *testing.T) {
	for flag, want := range map[string]string{"": "", "--keep-previous": `"keep_previous":true`, "--keep-previous=false": `"keep_previous":false`} {
		for _, command := range []string{"trim v1 --from 10", "undo v1", "replace v1 https://films.example/new.mp4"} {
			var sent string
			refuse := func(w http.ResponseWriter, r *http.Request) { // so that no command waits for progress
				if r.Method == http.MethodPost {
					w.WriteHeader(http.StatusForbidden)
				}
				tracedVideo(&sent)(w, r)
			}
			callWith(t, nil, refuse, strings.Fields("video "+command+" "+flag)...)
			if sent == "" || !strings.Contains(sent, want) || strings.Contains(sent, "keep_previous") != (flag != "") {
				t.Errorf("%s %s: sent %q", command, flag, sent)
			}
		}
	}
}
