package rpc_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/streamgate/streamgate/origin/api/rpc"
	"github.com/streamgate/streamgate/origin/api/schema"
	apiv1 "github.com/streamgate/streamgate/proto/streamgate/api/v1"
)

// The libraries of some languages drop an answer with more headers, and then say nothing about the refusal.
func TestRefusalsFitIntoTheHeadersOfAllClients(t *testing.T) {
	const most, path = 8 << 10, "/streamgate.api.v1.ViewerService/OpenViewerSession"
	for _, rules := range []int{1, 10, 16, 64} {
		srv := refusing(t, rules)
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, srv.URL+path, bytes.NewReader(make([]byte, 5))) // an empty message
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Content-Type", "application/grpc")
		resp, err := srv.Client().Do(r)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.Copy(io.Discard, resp.Body); err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		for _, h := range []http.Header{resp.Header, resp.Trailer} {
			size := 0
			for name, values := range h {
				size += len(name) + len(values[0]) + 32 // RFC 9113, section 6.5.2
			}
			if size > most {
				t.Errorf("%d rules: %d bytes of headers", rules, size)
			}
		}

		_, err = connect.NewClient[emptypb.Empty, emptypb.Empty](srv.Client(), srv.URL+path, connect.WithGRPC()).CallUnary(t.Context(), connect.NewRequest(&emptypb.Empty{}))
		failed, _ := errors.AsType[*connect.Error](err)
		if failed == nil {
			t.Fatal(err)
		}
		whole := &apiv1.Problem{}
		for _, d := range failed.Details() {
			if m, err := d.Value(); err == nil {
				if p, is := m.(*apiv1.Problem); is {
					whole = p
				}
			}
		}
		if whole.GetReceipt() == nil || whole.GetLink() == nil || whole.GetSatisfy() == "" || len(whole.GetRules())+int(whole.GetRulesOmitted()) != rules {
			t.Errorf("%d rules: %v", rules, whole)
		}
	}
}

// refusing is an origin whose gates have that many rules and refuse everybody.
func refusing(t *testing.T, rules int) *httptest.Server {
	t.Helper()
	const contract, listed = "0x5FbDB2315678afecb367f032d93F642f64180aa3", 16
	var each []map[string]any
	for i := range min(rules, listed) {
		each = append(each, map[string]any{"rule": "erc721", "chain": 1, "contract": contract, "token_ids": []string{fmt.Sprint(i)}, "name": "Boat builders", "symbol": "BOAT", "held": "0", "needed": "1", "enough": false,
			"reason": "0x7099…79C8 does not hold token 1 of " + contract})
	}
	body, err := json.Marshal(map[string]any{
		"type": "https://streamgate.dev/problems/denied", "title": "Forbidden", "status": http.StatusForbidden, "request_id": "52fdfc072182654f", "rule": "erc721",
		"detail": strings.Repeat("0x7099…79C8 does not hold token 1 of "+contract+"; ", min(rules, 3)), "satisfy": strings.Repeat("hold token 1 of "+contract+" on chain 1 or ", rules),
		"rules": each, "rules_omitted": rules - len(each), "link": map[string]any{"url": "https://club.example/join", "host": "club.example"},
		"receipt": map[string]any{"decision": "denied", "certificate": strings.Repeat("A", 800), "signature": strings.Repeat("A", 96)},
	})
	if err != nil {
		t.Fatal(err)
	}
	calls, err := schema.Package("streamgate.api.v1")
	if err != nil {
		t.Fatal(err)
	}
	s, err := rpc.New(rpc.Config{Calls: calls, Known: func(*http.Request) bool { return true }, Ready: func() error { return nil }, Stopped: t.Context(), REST: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/problem+json")
		w.WriteHeader(http.StatusForbidden)
		_, _ = w.Write(body) // the caller may be gone
	})})
	if err != nil {
		t.Fatal(err)
	}
	srv := httptest.NewUnstartedServer(s.Or(http.NotFoundHandler()))
	srv.EnableHTTP2 = true
	srv.StartTLS()
	t.Cleanup(srv.Close)
	return srv
}
