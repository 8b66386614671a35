package api_test

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
)

const signedLink = `{"external_id":"ada-at-club","message":"club.example ada-at-club","signature":"signed","site":"https://club.example"}`

// watched gives the wallet a link, an event and a released key.
func (w *origin) watched() {
	w.want(201, nil, "POST", "/v1/videos", `{"title":"Ribs"}`)
	w.want(201, nil, "POST", "/v1/viewer_links", signedLink, "Idempotency-Key", "link")
	must(w.t, w.events.Append(w.t.Context(), model.Event{Key: "g", Type: model.AccessGranted, Time: time.Now(), Video: "made1", Session: "s1", Wallet: wallet}))
	must(w.t, w.catalog.Append(w.t.Context(), catalog.Line{Actor: "node/edge", Action: "key.release", Outcome: "done", Session: "s1", Wallet: wallet.String()}))
}

func names(body []byte) bool {
	return strings.Contains(strings.ToLower(string(body)), wallet.String())
}

func TestErasedWalletIsInNoAnswer(t *testing.T) {
	w := open(t, cluster{})
	echo := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) { _, _ = io.Copy(out, r.Body) }))
	defer echo.Close()
	var hook struct{ ID string }
	w.want(201, &hook, "POST", "/v1/webhooks", `{"url":"`+echo.URL+`","types":["access.granted"]}`)
	w.watched()
	paths := []string{"/v1/events", "/v1/audit", "/v1/audit?wallet=" + wallet.String(), "/v1/activity?video=made1", "/v1/viewer_links", "/v1/webhooks/" + hook.ID + "/deliveries"}
	for _, path := range paths {
		w.await("the wallet in "+path, func() bool { return names(w.want(200, nil, "GET", path, "").Bytes) })
	}
	a := w.want(200, nil, "DELETE", "/v1/events?wallet="+strings.ToUpper(wallet.String()), "")
	if got := strings.TrimSpace(string(a.Bytes)); got != `{"deleted":1,"audit_lines":2,"viewer_links":1}` {
		t.Error(got)
	}
	for _, path := range paths {
		if body := w.want(200, nil, "GET", path, "").Bytes; names(body) || strings.Contains(string(body), "ada-at-club") {
			t.Errorf("%s: %s", path, body)
		}
	}
	if body := w.want(201, nil, "POST", "/v1/viewer_links", signedLink, "Idempotency-Key", "link").Bytes; names(body) {
		t.Errorf("the stored reply: %s", body)
	}
}

func TestWalletsInTheAuditLogNeedSessionsRead(t *testing.T) {
	w := open(t, cluster{})
	w.watched()
	_, without := w.key(`{"name":"a","scopes":["audit:read","people:write"]}`)
	_, with := w.key(`{"name":"b","scopes":["audit:read","people:write","sessions:read"]}`)
	a := w.as(without, "GET", "/v1/audit", "")
	var page struct{ Lines []catalog.Line }
	must(t, json.Unmarshal(a.Bytes, &page))
	if len(page.Lines) != 5 || names(a.Bytes) || strings.Contains(string(a.Bytes), "ada-at-club") || !names(w.as(with, "GET", "/v1/audit", "").Bytes) {
		t.Errorf("%s", a.Bytes)
	}
	query := "?wallet=" + wallet.String()
	if refused, allowed := w.as(without, "GET", "/v1/audit"+query, ""), w.as(with, "GET", "/v1/audit"+query, ""); refused.StatusCode != 403 || allowed.StatusCode != 200 {
		t.Errorf("the filter by wallet: %s without the scope, %s with it", refused.Status, allowed.Status)
	}
	if erased := w.as(without, "DELETE", "/v1/events"+query, ""); erased.StatusCode != 200 || names(erased.Bytes) {
		t.Errorf("erasing with people:write alone: %s %s", erased.Status, erased.Bytes)
	}
}
