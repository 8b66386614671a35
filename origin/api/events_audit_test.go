package api_test

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/api"
)

// unaudited are routes that change nothing, only add bytes to an upload, or are only audited when
// somebody has signed in, or may watch.
var unaudited = []string{"POST /v1/login/nonce", "POST /v1/login/verify", "POST /v1/login/invitation", "POST /v1/login/link", "POST /v1/logout",
	"POST /v1/login/passkey/challenge", "POST /v1/login/passkey/verify", "POST /v1/login/passkey/join",
	"POST /v1/login/sso/begin", "POST /v1/login/sso/finish",
	"POST /v1/gates:compare", "POST /v1/videos:countLoss", "POST /v1/claims:resend", "POST /v1/claims:readRecovery",
	"POST /v1/gates:explain", "POST /v1/gates:decide", "POST /v1/gates:estimate", "POST /v1/gates:count", "POST /v1/gates:describe", "POST /v1/uploads:check", "POST /v1/sales:prepare", "POST /v1/viewer_links:prepare", "POST /v1/viewer_sessions",
	"POST /v1/videos/{video}/captions:read", "POST /v1/videos/{video}/chapters:read", "POST /v1/wallets:read",
	"POST /v1/wallets:getNames", "POST /v1/claims:read", "POST /v1/claims", "POST /v1/claims:move",
	"POST /v1/claims:readFree", "POST /v1/claims:free", "POST /v1/claims:recover", // events record these
	"POST /v1/account:sendCode", "POST /v1/account:readLink", "POST /v1/account:verify", "POST /v1/account:read",
	"POST /v1/account:readPayments", "POST /v1/account:signIn", "POST /v1/account:signOut", "POST /v1/account:signOutAll",
	"POST /v1/account:move", "POST /v1/account:recover",
	"POST /v1/checkouts:readSale", "POST /v1/checkouts", "POST /v1/checkouts:read", "POST /v1/cards/webhook",
	"POST /v1/cancellations", "POST /v1/cancellations:read", "POST /v1/cancellations:confirm", "POST /v1/cancellations:undo",
	"POST /v1/cancellations:rejoin",
	"PATCH /v1/uploads/{upload}", "POST /v1/uploads/{upload}", "PUT /v1/videos/{video}/traces/{trace}/copy"}

func TestEveryWriteIsAuditedUnderItsName(t *testing.T) {
	w, auditActions := open(t, cluster{}), api.AuditActions(t)
	raw, err := os.ReadFile("openapi.json")
	must(t, err)
	var doc struct {
		Paths map[string]map[string]any `json:"paths"`
	}
	must(t, json.Unmarshal(raw, &doc))
	found := 0
	for path, methods := range doc.Paths {
		for method := range methods {
			method = strings.ToUpper(method)
			route := method + " " + path
			want := auditActions[route]
			if want == "" {
				if !slices.Contains([]string{"GET", "HEAD", "OPTIONS"}, method) && !slices.Contains(unaudited, route) {
					t.Errorf("%s is not audited: give it an Action and run 'make generate', or add it to unaudited", route)
				}
				continue
			}
			found++
			w.do(method, strings.NewReplacer("{video}", "v1", "{node}", "n1", "{upload}", "u1", "{archive}", "a1", "{member}", "m1", "{invitation}", "i1", "{key}", "k1", "{webhook}", "w1", "{delivery}", "d1").Replace(path), "")
			var page struct{ Lines []struct{ Action string } }
			w.want(200, &page, "GET", "/v1/audit?page_size=1", "")
			if len(page.Lines) != 1 || page.Lines[0].Action != want {
				t.Errorf("%s: newest audit line %+v, want %s", route, page.Lines, want)
			}
		}
	}
	if found != len(auditActions) {
		t.Errorf("%d of %d audited routes are in openapi.json", found, len(auditActions))
	}
}
