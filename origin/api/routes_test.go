package api_test

import (
	"encoding/json"
	"net"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api"
)

func TestEveryRouteButHealthAndOpenAPINeedsTheToken(t *testing.T) {
	t.Parallel()
	w := open(t, cluster{})
	raw, err := os.ReadFile("openapi.json")
	must(t, err)
	var doc struct {
		Paths map[string]map[string]any `json:"paths"`
	}
	must(t, json.Unmarshal(raw, &doc))
	for path, methods := range doc.Paths {
		for method := range methods {
			path := strings.NewReplacer("{video}", "v1", "{upload}", "u1").Replace(path)
			for _, auth := range []string{"", "Bearer", "Bearer wrong", "Basic " + token, "Bearer " + token + "x", "Bearer " + token[1:]} {
				a := w.do(strings.ToUpper(method), path, "", "Authorization", auth)
				if path == "/healthz" || path == "/readyz" || path == "/openapi.json" || path == "/client.tgz" {
					if a.StatusCode != 200 {
						t.Errorf("%s: %s", path, a.Status)
					}
					continue
				}
				if path == "/v1/cards/webhook" { // Stripe signs instead
					if a.StatusCode != 403 {
						t.Errorf("%s without a signature: %s", path, a.Status)
					}
					continue
				}
				if path == "/v1/logout" || strings.HasPrefix(path, "/v1/login/") || strings.HasPrefix(path, "/v1/cancellations") ||
					strings.HasPrefix(path, "/v1/claims") || strings.HasPrefix(path, "/v1/checkouts") { // for people who are not signed in
					if a.StatusCode != 400 && a.StatusCode != 204 {
						t.Errorf("%s without a body: %s", path, a.Status)
					}
					continue
				}
				if path == "/" || path == "/claim" || path == "/recover" || path == "/buy" || strings.HasPrefix(path, "/pass/") ||
					slices.Contains([]string{"/terms", "/privacy", "/legal-notice", "/cancel", "/withdraw", "/sso"}, path) ||
					path == "/account" || strings.HasPrefix(path, "/v1/account:") ||
					strings.HasPrefix(path, "/studio/") || strings.HasPrefix(path, "/ipfs/") { // open to anybody if they are enabled
					if a.StatusCode != 404 {
						t.Errorf("%s without studio and gateway: %s", path, a.Status)
					}
					continue
				}
				if a.StatusCode != 401 || a.Header.Get("WWW-Authenticate") == "" {
					t.Errorf("%s %s with %q: %s", method, path, auth, a.Status)
				} else if method != "head" && a.Problem(t).Type != "unauthorized" {
					t.Errorf("%s %s: %s", method, path, a.Bytes)
				}
			}
		}
	}
	if a := w.do("GET", "/v1/videos", "", "Authorization", "bearer "+token); a.StatusCode != 200 {
		t.Errorf("lower-case scheme: %s", a.Status) // RFC 9110, 11.1
	}
}

var badInput = []struct {
	name, method, path, body string
	headers                  []string
	status                   int
	problem, field           string
}{
	{"unknown path", "GET", "/", "", nil, 404, "not-found", ""},
	{"traversal", "GET", "/v1/videos/..%2f..%2fetc", "", nil, 404, "not-found", ""},
	{"unknown video", "GET", "/v1/videos/none", "", nil, 404, "not-found", ""},
	{"id too long", "GET", "/v1/videos/" + strings.Repeat("a", 65), "", nil, 404, "not-found", ""},
	{"unknown verb", "POST", "/v1/videos/v1:destroy", "", nil, 404, "not-found", ""},
	{"no verb", "POST", "/v1/videos/v1", "", nil, 404, "not-found", ""},
	{"other method", "PUT", "/v1/videos", "{}", nil, 405, "method-not-allowed", ""},
	{"strange method", "BREW", "/v1/videos", "", nil, 405, "method-not-allowed", ""},
	{"empty body", "POST", "/v1/videos", "", nil, 400, "invalid", ""},
	{"not JSON", "POST", "/v1/videos", "title", nil, 400, "invalid", ""},
	{"an array", "POST", "/v1/videos", `["a"]`, nil, 400, "invalid", ""},
	{"two objects", "POST", "/v1/videos", `{"title":"a"}{"title":"b"}`, nil, 400, "invalid", ""},
	{"unknown field", "POST", "/v1/videos", `{"title":"a","admin/x":true}`, nil, 400, "invalid", "/admin~1x"},
	{"wrong type", "POST", "/v1/videos", `{"title":7}`, nil, 400, "invalid", "/title"},
	{"no title", "POST", "/v1/videos", `{}`, nil, 400, "invalid", "/title"},
	{"title too long", "POST", "/v1/videos", `{"title":"` + strings.Repeat("ü", 201) + `"}`, nil, 400, "invalid", "/title"},
	{"title with a line feed", "POST", "/v1/videos", `{"title":"a\nb"}`, nil, 400, "invalid", "/title"},
	{"bad gate in a video", "POST", "/v1/videos", `{"title":"a","gate":{"any":[{}]}}`, nil, 400, "invalid", "/gate/any/0"},
	{"bad gate", "PUT", "/v1/videos/v1/gate", `{"any":[{}]}`, nil, 400, "invalid", "/any/0"},
	{"form", "POST", "/v1/videos", `title=a`, []string{"Content-Type", "application/x-www-form-urlencoded"}, 415, "media-type", "Content-Type"},
	{"body too large", "POST", "/v1/videos", `{"title":"` + strings.Repeat("x", 1<<20) + `"}`, nil, 413, "too-large", ""},
	{"key too long", "POST", "/v1/videos", `{"title":"a"}`, []string{"Idempotency-Key", strings.Repeat("k", 256)}, 400, "invalid", "Idempotency-Key"},
	{"page size over the limit", "GET", "/v1/videos?page_size=201", "", nil, 400, "invalid", "page_size"},
	{"page size that is not a number", "GET", "/v1/nodes?page_size=x", "", nil, 400, "invalid", "page_size"},
	{"foreign page token", "GET", "/v1/videos?page_token=***", "", nil, 400, "invalid", "page_token"},
	{"unknown node", "GET", "/v1/nodes/nobody", "", nil, 404, "not-found", ""},
	{"finish the key rotation with nodes missing", "POST", "/v1/cluster:rotateGossipKey", `{"finish":true}`, nil, 409, "conflict", ""},
	{"force without finish", "POST", "/v1/cluster:rotateGossipKey", `{"force":true}`, nil, 400, "invalid", "/force"},
	{"remove an unknown node", "DELETE", "/v1/nodes/nobody", "", nil, 404, "not-found", ""},
	{"force that is not a boolean", "DELETE", "/v1/nodes/nobody?force=maybe", "", nil, 400, "invalid", "force"},
	{"drain an unknown node", "POST", "/v1/nodes/nobody:drain", "", nil, 404, "not-found", ""},
	{"replace the certificate of an unknown node", "POST", "/v1/nodes/nobody:replaceCertificate", "", nil, 404, "not-found", ""},
	{"foreign page token of a short list", "GET", "/v1/nodes?page_token=***", "", nil, 400, "invalid", "page_token"},
	{"unknown parameter", "GET", "/v1/videos?page=2", "", nil, 400, "invalid", "page"},
	{"unknown state", "GET", "/v1/videos?state=done", "", nil, 400, "invalid", "state"},
	{"video without a gate", "GET", "/v1/videos/v1/gate", "", nil, 404, "not-found", ""},
	{"decide without wallets", "POST", "/v1/gates:decide", `{"gate":{"public":true},"wallets":[]}`, nil, 400, "invalid", "/wallets"},
	{"decide for a bad wallet", "POST", "/v1/gates:decide", `{"gate":{"public":true},"wallets":["0x0000000000000000000000000000000000000001","bob"]}`, nil, 400, "invalid", "/wallets/1"},
	{"decide without a gate", "POST", "/v1/gates:decide", `{"wallets":["0x0000000000000000000000000000000000000001"]}`, nil, 400, "invalid", "/gate"},
	{"decide at a block that is neither a number nor a hash", "POST", "/v1/gates:decide", `{"gate":{"public":true},"wallets":["0x0000000000000000000000000000000000000001"],"block":true}`, nil, 400, "invalid", "/block"},
	{"explain without a gate", "POST", "/v1/gates:explain", `{"wallet":"0x0000000000000000000000000000000000000001"}`, nil, 400, "invalid", "/gate"},
	{"explain for a bad wallet", "POST", "/v1/gates:explain", `{"gate":{"public":true},"wallet":"bob"}`, nil, 400, "invalid", "/wallet"},
	{"explain with a bad checksum", "POST", "/v1/gates:explain", `{"gate":{"public":true},"wallet":"0x5fbDB2315678afecb367f032d93F642f64180aa3"}`, nil, 400, "invalid", "/wallet"},
	{"explain a bad gate", "POST", "/v1/gates:explain", `{"gate":{},"wallet":"0x0000000000000000000000000000000000000001"}`, nil, 400, "invalid", "/gate/any/0"},
	{"explain at a block that is neither a number nor a hash", "POST", "/v1/gates:explain", `{"gate":{"public":true},"wallet":"0x0000000000000000000000000000000000000001","block":"yesterday"}`, nil, 400, "invalid", "/block"},
	{"explain at a negative block", "POST", "/v1/gates:explain", `{"gate":{"public":true},"wallet":"0x0000000000000000000000000000000000000001","block":-1}`, nil, 400, "invalid", "/block"},
	{"explain at a block of a bad chain id", "POST", "/v1/gates:explain", `{"gate":{"public":true},"wallet":"0x0000000000000000000000000000000000000001","blocks":{"eth":1}}`, nil, 400, "invalid", "/blocks"},
	{"explain at a short hash", "POST", "/v1/gates:explain", `{"gate":{"public":true},"wallet":"0x0000000000000000000000000000000000000001","blocks":{"1":"0x12"}}`, nil, 400, "invalid", "/blocks/1"},
	{"explain with block and blocks", "POST", "/v1/gates:explain", `{"gate":{"public":true},"wallet":"0x0000000000000000000000000000000000000001","block":1,"blocks":{"1":1}}`, nil, 400, "invalid", "/block"},
	{"tokens without a chain", "GET", "/v1/tokens", "", nil, 400, "invalid", "chain"},
	{"holders of an unknown contract", "GET", "/v1/contracts/0x5FbDB2315678afecb367f032d93F642f64180aa3/holders?chain=5", "", nil, 404, "not-found", ""},
	{"holders at a block that is not indexed yet", "GET", "/v1/contracts/0x5FbDB2315678afecb367f032d93F642f64180aa3/holders?chain=1&block=101", "", nil, 503, "unavailable", ""},
	{"holders at a negative block", "GET", "/v1/contracts/0x5FbDB2315678afecb367f032d93F642f64180aa3/holders?chain=1&block=-1", "", nil, 400, "invalid", "block"},
	{"holders of a bad token id", "GET", "/v1/contracts/0x5FbDB2315678afecb367f032d93F642f64180aa3/holders?chain=1&token_id=x", "", nil, 400, "invalid", "token_id"},
	{"holders with a bad checksum", "GET", "/v1/contracts/0x5fbDB2315678afecb367f032d93F642f64180aa3/holders?chain=1", "", nil, 400, "invalid", "contract"},
	{"transfers without a chain", "GET", "/v1/contracts/0x5FbDB2315678afecb367f032d93F642f64180aa3/transfers", "", nil, 400, "invalid", "chain"},
	{"history of the zero address", "GET", "/v1/contracts/0x5FbDB2315678afecb367f032d93F642f64180aa3/holders/0x0000000000000000000000000000000000000000/history?chain=1", "", nil, 400, "invalid", "wallet"},
	{"history of a bad token id", "GET", "/v1/tokens/1e3/history?chain=1&contract=0x5FbDB2315678afecb367f032d93F642f64180aa3", "", nil, 400, "invalid", "token"},
	{"foreign page token of the index", "GET", "/v1/tokens?chain=1&contract=0x5FbDB2315678afecb367f032d93F642f64180aa3&page_token=***", "", nil, 400, "invalid", "page_token"},
	{"estimate without wallets", "POST", "/v1/gates:estimate", `{"gate":{"public":true},"wallets":[]}`, nil, 400, "invalid", "/wallets"},
	{"estimate for a bad wallet", "POST", "/v1/gates:estimate", `{"gate":{"public":true},"wallets":["bob"]}`, nil, 400, "invalid", "/wallets/0"},
	{"estimate without a gate", "POST", "/v1/gates:estimate", `{"wallets":["0x0000000000000000000000000000000000000001"]}`, nil, 400, "invalid", "/gate"},
	{"estimate a bad gate", "POST", "/v1/gates:estimate", `{"gate":{},"wallets":["0x0000000000000000000000000000000000000001"]}`, nil, 400, "invalid", "/gate/any/0"},
	{"tokens of a bad contract", "GET", "/v1/tokens?chain=1&contract=0x1", "", nil, 400, "invalid", "contract"},
	{"internal error", "GET", "/v1/jobs", "", nil, 500, "internal", ""},
}

func TestBadInputIsRefusedWithItsReason(t *testing.T) {
	w := open(t, cluster{})
	_, err := w.catalog.Create(t.Context(), model.Video{ID: "v1", Title: "one"})
	must(t, err)
	for _, c := range badInput {
		t.Run(c.name, func(t *testing.T) {
			a := w.do(c.method, c.path, c.body, c.headers...)
			p := a.Problem(t)
			if a.StatusCode != c.status || p.Status != c.status || p.Type != c.problem || p.Field != c.field {
				t.Errorf("%s %s", a.Status, a.Bytes)
			}
			if p.Request == "" || p.Request != a.Header.Get("X-Request-Id") {
				t.Errorf("request id %q, header %q", p.Request, a.Header.Get("X-Request-Id"))
			}
			if c.status == 405 && a.Header.Get("Allow") == "" {
				t.Error("no Allow header")
			}
			if c.status == 500 && strings.Contains(string(a.Bytes), "secret") {
				t.Errorf("the answer reveals the cause: %s", a.Bytes)
			}
		})
	}
}

func TestIDsNeverReachAnotherRoute(t *testing.T) {
	w := open(t, cluster{nodes: []model.Node{{Name: "edge-1"}}})
	c, err := client.New(client.Config{Base: w.url, Token: token, CAFile: w.ca.CAFile()})
	must(t, err)
	defer c.CloseIdle()
	var v model.Video
	must(t, c.Call(t.Context(), "POST", "/v1/videos", map[string]any{"title": "A film", "gate": map[string]any{"public": true}}, &v))
	for _, call := range [][2]string{{"GET", "/v1/videos/%s"}, {"GET", "/v1/videos/%s/gate"}, {"DELETE", "/v1/videos/%s"}, {"POST", "/v1/videos/%s:publish"}} {
		for _, id := range []string{"a/../../nodes", "../nodes", "..", ".", "a/" + string(v.ID), string(v.ID) + "/gate", string(v.ID) + "?x=", "%2e%2e", string(v.ID) + ":unpublish"} {
			err := c.Call(t.Context(), call[0], client.Path(call[1], id), nil, nil)
			if fault.KindOf(err) != fault.NotFound || !strings.Contains(err.Error(), "no such video") {
				t.Errorf("%s %s of %q: %v", call[0], call[1], id, err)
			}
		}
	}
	must(t, c.Call(t.Context(), "GET", client.Path("/v1/videos/%s", string(v.ID)), nil, &v))
	if v.Publish {
		t.Error("an id with a slash published another video")
	}
}

func TestSafeRequestIDIsKept(t *testing.T) {
	w := open(t, cluster{})
	if a := w.do("GET", "/healthz", "", "X-Request-Id", "abc-123"); a.Header.Get("X-Request-Id") != "abc-123" {
		t.Errorf("%v", a.Header)
	}
	a := w.do("GET", "/healthz", "", "X-Request-Id", "a b<script>")
	if id := a.Header.Get("X-Request-Id"); id == "" || strings.Contains(id, "script") {
		t.Errorf("%q", id)
	}
	for name, want := range map[string]string{"X-Content-Type-Options": "nosniff", "Cache-Control": "no-store", "Referrer-Policy": "no-referrer",
		"Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'"} {
		if got := a.Header.Get(name); got != want {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestIncompleteConfigIsRefused(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer l.Close()
	for name, cfg := range map[string]api.Config{"empty": {}, "short token": {Listener: l, Token: "short", ReadGate: readGate}} {
		if _, err := api.New(cfg, api.Parts{}); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}
}
