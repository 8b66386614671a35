package e2e

import (
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/proto/schematest"
)

// The tests of origin/api compare the answers of fakes with the schema. Here, all parts are real.
func TestAnswersOfARunningClusterFitTheSchema(t *testing.T) {
	demo := shared(t)
	alice, bob := demo.alice, demo.bob
	demo.Watch(t, demo.Edges[0], alice)
	demo.transfer(t, alice, bob)
	demo.transfer(t, bob, alice)
	creator := demo.Creator(t)
	var made struct{ ID string }
	if err := creator.Call(t.Context(), "POST", "/v1/series", map[string]any{"title": "A course", "description": "Two lessons"}, &made); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = creator.Call(t.Context(), "DELETE", "/v1/series/"+made.ID, nil, nil) })
	var nodes struct{ Nodes []struct{ Name string } }
	if err := creator.Call(t.Context(), "GET", "/v1/nodes", nil, &nodes); err != nil {
		t.Fatal(err)
	}
	in := map[string]string{"video": demo.Video, "series": made.ID, "node": nodes.Nodes[0].Name, "contract": demo.Contract, "wallet": alice.Address, "token": demo.TokenID}
	query := url.Values{"chain": {strconv.FormatUint(demo.ChainID, 10)}}
	needs := map[string]url.Values{
		"/v1/contracts:lookup": {"q": {demo.Contract}}, "/v1/dns:explain": {"client": {"192.0.2.1"}}, "/v1/sales/{contract}": query,
		"/v1/contracts/{contract}/holders": query, "/v1/contracts/{contract}/holders/{wallet}/history": query, "/v1/contracts/{contract}/transfers": query,
		"/v1/tokens": {"chain": query["chain"], "contract": {demo.Contract}}, "/v1/tokens/{token}/history": {"chain": query["chain"], "contract": {demo.Contract}},
	}
	good := 0
	for route := range schematest.Calls() {
		path, get := strings.CutPrefix(route, "GET ")
		if !get {
			continue
		}
		to := regexp.MustCompile(`\{(\w+)\}`).ReplaceAllStringFunc(path, func(name string) string {
			if value := in[strings.Trim(name, "{}")]; value != "" {
				return value
			}
			return "none"
		})
		if demo.check(t, http.MethodGet, to, needs[path], "") {
			good++
		}
	}
	of := `{"video":"` + demo.Video + `"`
	for path, more := range map[string]string{"explain": `,"wallet":"` + alice.Address + `"}`, "decide": `,"wallets":["` + alice.Address + `","` + bob.Address + `"]}`,
		"estimate": `,"wallets":["` + alice.Address + `"]}`, "count": "}", "describe": "}"} {
		if !demo.check(t, http.MethodPost, "/v1/gates:"+path, nil, of+more) {
			t.Errorf("gates:%s failed", path)
		}
	}
	if good < 35 {
		t.Errorf("only %d routes answered without an error", good)
	}
}

// check compares an answer with the schema, and reports whether it is no error.
func (d *site) check(t *testing.T, method, path string, query url.Values, body string) bool {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), method, d.Origin+path+"?"+query.Encode(), strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+d.AdminToken)
	resp, err := d.HTTP().Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	raw, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	if err := schematest.Check(method, path, resp.StatusCode, resp.Header.Get("Content-Type"), raw); err != nil {
		t.Errorf("%v\n%.2000s", err, raw)
	}
	if resp.StatusCode >= http.StatusBadRequest {
		t.Logf("%s %s: %d %.300s", method, path, resp.StatusCode, raw)
	}
	return resp.StatusCode < http.StatusBadRequest
}
