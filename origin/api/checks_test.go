package api_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node/checks"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/events/alert"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
)

// oldBackups is a site with one check, whose detail names a path.
type oldBackups struct{}

func (oldBackups) Look(context.Context) []alert.Finding {
	return []alert.Finding{{Check: check.Check{Name: check.Backups, State: check.Warning, Summary: "backups are old",
		Detail: "/mnt/secret is slow", Remedy: "replace /mnt/secret"}}}
}

func (oldBackups) Refresh(context.Context) {}

func (oldBackups) Retry() {}

func (w *origin) monitor(db *kv.DB, outbox *mail.Outbox) *alert.Monitor {
	m, err := alert.Open(alert.Config{Source: oldBackups{}, Rows: db.Bucket("alerts"), Tell: w.events.Append,
		MayRead: func(actor string) bool { return w.accounts.May(actor, account.NodesRead) },
		Mailer:  checks.Mailer{Outbox: outbox}, Address: relay.Address, SiteName: func() string { return "Yard" }, Log: zap.NewNop()})
	must(w.t, err)
	return m
}

func TestDetailsOfChecksAreForThoseWhoMaySeeNodes(t *testing.T) {
	w := open(t, cluster{})
	for scopes, want := range map[string]int{`"videos:read"`: 0, `"videos:read","nodes:read"`: 2} {
		_, key := w.key(`{"name":"monitor","scopes":[` + scopes + `]}`)
		answer := string(w.as(key, "GET", "/v1/checks", "").Bytes)
		if strings.Count(answer, "/mnt/secret") != want || !strings.Contains(answer, "backups are old") {
			t.Errorf("with %s: %s", scopes, answer)
		}
	}
}

func TestAddressesForAlertsAreSetAndTested(t *testing.T) {
	w := open(t, cluster{})
	w.want(409, nil, "POST", "/v1/alerts:test", "")
	w.want(200, nil, "PUT", "/v1/alerts", `{"addresses":["ida@yard.example"]}`)
	w.want(400, nil, "PUT", "/v1/alerts", `{}`)
	if p := w.want(400, nil, "PUT", "/v1/alerts", `{"addresses":["uwe@yard.example","uwe"]}`).Problem(t); p.Field != "/addresses/1" {
		t.Errorf("%+v", p)
	}

	var got check.Recipients
	w.want(202, &got, "POST", "/v1/alerts:test", "")
	if !slices.Equal(got.Addresses, []string{"ida@yard.example"}) || len(got.LastEmails) != 1 || got.LastEmails[0].State != check.Waiting {
		t.Errorf("%+v", got)
	}
	if log := w.want(200, nil, "GET", "/v1/audit?action=alerts.set", ""); !strings.Contains(string(log.Bytes), "ida@yard.example") {
		t.Errorf("audit log: %s", log.Bytes)
	}
}

func TestAddressForAlertsEndsWithTheMemberWhoEnteredIt(t *testing.T) {
	w, _, id, cookie := withOwners(t)
	wantEmailed := func(want ...string) {
		t.Helper()
		var got check.Recipients
		w.want(202, &got, "POST", "/v1/alerts:test", "")
		if !slices.Equal(got.Addresses, want) || len(got.LastEmails) != len(want) {
			t.Errorf("%+v, want %v", got, want)
		}
	}
	w.want(200, nil, "PUT", "/v1/alerts", `{"addresses":["bob@yard.example"]}`)
	w.by(cookie, 200, "PUT", "/v1/alerts", `{"addresses":["bob@yard.example","ada@yard.example","ops@yard.example"]}`)
	w.wantKinds("member:"+id, "alert_address alert_address studio_session")

	w.want(200, nil, "PATCH", "/v1/members/"+id, `{"role":"editor"}`)
	wantEmailed("bob@yard.example")
	w.want(200, nil, "PATCH", "/v1/members/"+id, `{"role":"operator"}`)
	wantEmailed("bob@yard.example", "ada@yard.example", "ops@yard.example")
	w.want(204, nil, "DELETE", "/v1/members/"+id, "")
	wantEmailed("bob@yard.example")

	w.want(200, nil, "POST", "/v1/grants/alert_address/ops@yard.example:adopt", "")
	w.want(200, nil, "POST", "/v1/grants:revoke", `{"created_by":"member:`+id+`"}`)
	wantEmailed("bob@yard.example", "ops@yard.example")
	w.wantKinds("member:"+id, "")
}
