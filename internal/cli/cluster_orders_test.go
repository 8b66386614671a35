package cli

import (
	"io"
	"net/http"
	"strings"
	"testing"
)

func alwaysJSON(body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, body)
	}
}

func TestClusterCommandsSayWhatHappenedToANode(t *testing.T) {
	const away = `{"name":"edge-1","roles":["edge"],"error":"away","away_since":"2026-01-02T03:04:05Z","orders":{"drain":true,"weight":0}}`
	const removed = `{"node":"n","gossip_key_replaced":true,"cluster_secret":{"replaced":true},`
	for _, c := range []struct {
		command, answer string
		code            int
		want, not       string
	}{
		{"drain edge-1 --wait 1m", away, 0, "edge-1 is away; it drains when it returns", "is draining"},
		{"weight edge-1 0", away, 0, "edge-1 is away; it gets the weight 0 % when it returns", "has the weight"},
		{"drain edge-1 --wait 1m", `{"name":"edge-1","status":{"draining":true},"drain":{"players":2,"done":true,"reason":"no other edge can take its viewers"}}`,
			0, "2 players still returning, 0 requests in progress; no other edge can take its viewers", "away"},
		{"drain edge-1 --wait 1m", `{"name":"edge-1","status":{}}`, 1, "edge-1 has stopped draining", "is draining"},
		{"undrain edge-1", `{"name":"edge-1","status":{"draining":true}}`, 0, "keeps draining for another reason", "accepts"},
		{"members", `{"nodes":[` + away + `]}`, 0, "edge-1 edge no answer: away draining 0", "warning"},
		{"members", `{"nodes":[{"name":"edge-1","roles":["edge"],"busy":37,"trial":"passed","clock_offset_ns":1000000000,"steering":{"state":"up","weight":10},
			"status":{"ready":true,"load1":15.89,"sessions":4,"version":"v2"}}]}`, 0, "edge-1 edge ready 37% 4 up, 10 % v2 10 passed", "warning"},
		{"members", `{"nodes":[{"name":"edge-1","trial":"waiting","status":{"draining":true,"load1":15.89}}]}`, 0, "edge-1 on trial", "15.89"},
		{"members", `{"nodes":[{"name":"edge-1","clock_offset_ns":-7200000000000,"status":{}}]}`, 0, "the clock of edge-1 is 2h0m0s behind this origin's", "ahead"},
		{"remove n", removed + `"was_worker":true}`, 0, "none was changed", "replaced"},
		{"remove n", removed + `"stale_records":["z. NS n.z.","n.z. A 203.0.113.5"]}`, 0, "parent zone: z. NS n.z. n.z. A 203.0.113.5", "worker"},
	} {
		code, out, errs := call(t, alwaysJSON(c.answer), strings.Fields("cluster "+c.command)...)
		if got := strings.Join(strings.Fields(out+errs), " "); code != c.code || !strings.Contains(got, c.want) || strings.Contains(got, c.not) {
			t.Errorf("%s: exit code %d and %q, want %d and %q", c.command, code, got, c.code, c.want)
		}
	}
}
