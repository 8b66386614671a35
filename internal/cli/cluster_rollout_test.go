package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
)

const stagedReleases = `{"releases":[
	{"node":"edge-1","roles":["edge"],"staged_upgrades":true,"running":"1.2","committed":"1.2","staged":[
		{"version":"1.4","staged_at":"2030-01-01T00:00:00Z","problem":"it exits\u001b"},{"version":"1.3","staged_at":"2030-01-01T00:00:00Z"},{"version":"1.1"}]},
	{"node":"edge-2","roles":["edge"],"error":"away"},
	{"node":"origin","roles":["origin","dns"],"running":"1.2","committed":"1.2"}]}`

// rolloutOrigin answers the requests about a rollout with one state after the other. It fails a request for "restart".
func rolloutOrigin(first *string, states ...string) http.HandlerFunc {
	var calls atomic.Int32
	return func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/releases" {
			fmt.Fprint(w, stagedReleases)
			return
		}
		i := int(calls.Add(1)) - 1
		if body, _ := io.ReadAll(r.Body); i == 0 {
			*first = strings.TrimSpace(r.Method + " " + r.URL.Path + " " + string(body))
		}
		switch state, reason, _ := strings.Cut(states[min(i, len(states)-1)], ":"); state {
		case "restart":
			panic(http.ErrAbortHandler)
		case "none":
			w.WriteHeader(http.StatusNotFound)
		default:
			fmt.Fprintf(w, `{"id":"7","version":"1.3","strategy":"canary","state":%q,"reason":%q,"nodes":[{"name":"edge-1","step":1,"state":"trial"}]}`, state, reason)
		}
	}
}

func TestRolloutCommandsFollowTheRolloutToItsEnd(t *testing.T) {
	const start = `POST /v1/rollouts {"strategy":"canary","soak":"30s"}`
	for _, tc := range []struct {
		args, states, request string
		code                  int
		out, errs             string
	}{
		{"start", "running restart restart done", start, 0, "keep it with 'streamgate cluster rollout commit'", "waiting for the origin"},
		{"start", "paused:away undone:exits", start, 1, "is undone: exits", "streamgate: the canary rollout of 1.3 is undone: exits"},
		{"start --no-wait --strategy blue-green --version 1.3 --soak 1m", "running", `POST /v1/rollouts {"strategy":"blue-green","version":"1.3","soak":"1m0s"}`, 0, "is running", ""},
		{"start --strategy rolling", "", "", 2, "", "want canary or blue-green"},
		{"start --version=", "", "", 2, "", "--version is empty"},
		{"start --soak -1s", "", "", 2, "", "want 0s to 24h"},
		{"undo", "undoing undone", "POST /v1/rollouts/latest:undo", 0, "is undone", "is undoing"},
		{"commit", "committing committed", "POST /v1/rollouts/latest:commit", 0, "is committed", ""},
		{"commit", "committing undone:exits", "POST /v1/rollouts/latest:commit", 1, "", "is undone: exits"},
		{"status", "paused:away", "GET /v1/rollouts/latest", 0, "is paused: away", ""},
		{"status", "undone:exits", "GET /v1/rollouts/latest", 0, "is undone: exits\n\nNODE", ""},
		{"status --wait", "undone:exits", "GET /v1/rollouts/latest", 1, "", "is undone: exits"},
	} {
		var request string
		code, out, errs := call(t, rolloutOrigin(&request, strings.Fields(tc.states)...), strings.Fields("cluster rollout "+tc.args)...)
		if code != tc.code || request != tc.request || !strings.Contains(out, tc.out) || !strings.Contains(errs, tc.errs) {
			t.Errorf("%s through %s: exit code %d after %s\n%s%s", tc.args, tc.states, code, request, out, errs)
		}
	}
}

func TestUndoAndCommitPrintOnlyChanges(t *testing.T) {
	for order, states := range map[string][]string{"undo": {"undoing", "undone"}, "commit": {"committing", "committed"}} {
		var calls atomic.Int32
		origin := func(w http.ResponseWriter, _ *http.Request) {
			i := min(int(calls.Add(1))-1, 2)
			fmt.Fprintf(w, `{"id":"7","state":%q,"nodes":[{"name":"edge-1","state":%q},{"name":"edge-2","state":"pending"}]}`,
				states[i/2], []string{"done", states[0], states[1]}[i])
		}
		_, out, errs := call(t, origin, "cluster", "rollout", order)
		if strings.Contains(errs, "edge-1: done") || !strings.Contains(errs, "edge-1: "+states[0]) || strings.Contains(out, "unchanged") != (order == "undo") {
			t.Errorf("%s:\n%s%s", order, errs, out)
		}
		if _, out, _ = call(t, origin, "cluster", "rollout", order, "--json"); !strings.Contains(out, `"pending"`) {
			t.Errorf("%s --json: %s", order, out)
		}
	}
}

func TestRolloutStatusListsTheStagedReleases(t *testing.T) {
	_, out, _ := call(t, rolloutOrigin(new(string), "none"), "cluster", "rollout", "status")
	if want := `no rollout has run on this origin

NODE    ROLES       RUNNING  STAGED
edge-1  edge        1.2      1.4 (refused: it exits` + "\ufffd" + `), 1.3, 1.1 (previous)
edge-2  edge        -        no answer: away
origin  origin,dns  1.2      node.staged_upgrades is off
`; out != want {
		t.Errorf("got\n%swant\n%s", out, want)
	}
	for state, want := range map[string]string{"none": "", "running": "running"} {
		var got struct {
			State    string
			Releases []nodeReleases
		}
		_, out, _ := call(t, rolloutOrigin(new(string), state), "cluster", "rollout", "status", "--json")
		if err := json.Unmarshal([]byte(out), &got); err != nil || got.State != want || len(got.Releases) != 3 {
			t.Errorf("%s: %v\n%s", state, err, out)
		}
	}
}
