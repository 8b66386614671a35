package cli

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
)

const revokedEvent = `{"id":"e1","type":"access.revoked","time":"2026-01-31T12:00:00Z","title":"Oars","wallet":"0x0000000000000000000000000000000000000001","data":{"sentence":"the pass was sold"}}`

func TestEventsAreListedAndFollowed(t *testing.T) {
	for verb, answer := range map[string]string{"list": `{"events":[` + revokedEvent + `]}`, "follow": "event: ping\ndata: {}\n\nid: e1\ndata: " + revokedEvent + "\n\n"} {
		code, out, errs := call(t, func(w http.ResponseWriter, r *http.Request) {
			if live := r.Header.Get("Accept") == "text/event-stream"; live != (verb == "follow") || r.URL.Query().Get("type") != "access.revoked" {
				t.Errorf("%s: %s %v", verb, r.URL, r.Header)
			}
			fmt.Fprint(w, answer)
		}, "event", verb, "--type", "access.revoked")
		if code != ExitDone || strings.Count(out, "\n") != 1 || !strings.Contains(out, "Oars  "+two+"  the pass was sold") {
			t.Errorf("%s: %d %q %q", verb, code, out, errs)
		}
	}
}

func TestSecretOfAWebhookIsShownOnce(t *testing.T) {
	code, out, errs := call(t, func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusCreated)
		fmt.Fprint(w, `{"id":"w1","secret":"whsec_x"}`)
	}, "webhook", "create", "https://example.com/")
	if code != ExitDone || !strings.Contains(out, "whsec_x") {
		t.Errorf("%d %q %q", code, out, errs)
	}
}

func TestErasingContinuesUntilItIsFinished(t *testing.T) {
	calls := 0
	code, out, errs := call(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodDelete || r.URL.Query().Get("wallet") != two {
			t.Errorf("%s %s", r.Method, r.URL)
		}
		if calls++; calls == 1 {
			w.Header().Set("Content-Type", "application/problem+json")
			w.WriteHeader(http.StatusServiceUnavailable)
			fmt.Fprint(w, `{"type":"/problems/unavailable","status":503,"detail":"the erasure is not finished: repeat the request to continue it"}`)
			return
		}
		fmt.Fprint(w, `{"deleted":3,"audit_lines":11,"viewer_links":1}`)
	}, "event", "erase", two)
	if code != ExitDone || out != "events deleted: 3, audit lines changed: 11, links ended: 1\n" {
		t.Errorf("%d %q %q", code, out, errs)
	}
}
