package api_test

import (
	"context"
	"encoding/csv"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/viewing"
	"github.com/streamgate/streamgate/origin/shop/customers"
)

// customers builds a list that is never complete, as if no watcher answered.
func (w *origin) customers(db *kv.DB, cfg customers.Config) *customers.Directory {
	var err error
	w.viewings, err = viewing.Open(db, w.events, w.catalog, nil)
	must(w.t, err)

	cfg.Viewings, cfg.Events = w.viewings, w.events
	cfg.Gated = func(context.Context) ([]model.TokenRef, bool) { return nil, false }
	cfg.Title, cfg.Log = w.catalog.Title, zap.NewNop()
	d, err := customers.New(cfg)
	must(w.t, err)
	return d
}

// play reports that a wallet plays a new video.
func (w *origin) play(who model.Wallet, title string) model.VideoID {
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"`+title+`"}`)
	played := model.Event{Key: title, Type: model.AccessGranted, Time: time.Now(), Video: v.ID, Wallet: who, Session: "session"}
	_, err := w.events.Report(w.t.Context(), "edge-1", []model.Event{played})
	must(w.t, err)
	must(w.t, w.viewings.CatchUp(w.t.Context()))
	return v.ID
}

func TestErasingAWalletCoversTheCustomers(t *testing.T) {
	w := open(t, cluster{})
	w.want(202, nil, "POST", crewPath+":give", `{"wallets":["`+wallet.String()+`"],"names":{"`+wallet.String()+`":"Ada"}}`)
	w.play(wallet, "Ribs")
	paths := []string{"/v1/customers", "/v1/customers/" + strings.ToUpper(wallet.String()), "/v1/customers:export?partial=true"}
	for _, path := range paths {
		if body := string(w.want(200, nil, "GET", path, "").Bytes); !strings.Contains(body, "Ada") || !strings.Contains(body, "Ribs") {
			t.Errorf("before, %s: %s", path, body)
		}
	}
	w.want(200, nil, "DELETE", "/v1/events?wallet="+wallet.String(), "")
	must(t, w.viewings.CatchUp(t.Context()))
	for _, path := range paths {
		if body := string(w.want(200, nil, "GET", path, "").Bytes); strings.Contains(body, "Ada") || strings.Contains(body, "Ribs") {
			t.Errorf("after, %s: %s", path, body)
		}
	}
}

func TestExportFollowsTheFiltersAndKeepsFormulasText(t *testing.T) {
	w := open(t, cluster{})
	for _, order := range []string{
		`{"order_id":"=1+1","name":"=HYPERLINK(\"https://evil.example\",\"Zoë\")","email":"+zoe@yard.example"}`,
		`{"order_id":"007","name":"Zoe, the \"other\""}`,
		`{"order_id":"bob@yard.example"}`,
	} {
		w.want(200, nil, "POST", crewPath+"/claim_links", order)
	}
	w.want(503, nil, "GET", "/v1/customers:export", "")
	a := w.want(200, nil, "GET", "/v1/customers:export?partial=true&q=ZOE&state=unclaimed", "")
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(string(a.Bytes), "\ufeff"))).ReadAll()
	must(t, err)
	var got []string
	for _, row := range rows[1:] {
		got = append(got, strings.Join([]string{row[0], row[1], row[2], row[3], row[9]}, "|"))
	}
	want := `'=HYPERLINK("https://evil.example","Zoë")|'+zoe@yard.example|Crew|unclaimed|'=1+1` + "\n" + `Zoe, the "other"||Crew|unclaimed|'007`
	if strings.Join(got, "\n") != want {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), want)
	}
	if audit := string(w.want(200, nil, "GET", "/v1/audit?action=customers.export", "").Bytes); !strings.Contains(audit, `"customers":"2"`) {
		t.Errorf("audit log: %s", audit)
	}
	for _, query := range []string{"state=gone", "watched=1", "order=age", "pass=crew", "name=zoe", "payment=late"} {
		w.want(400, nil, "GET", "/v1/customers?"+query, "")
	}
}

func TestPlaysInTheLibraryNeedSessionsRead(t *testing.T) {
	w := open(t, cluster{})
	played := w.play(wallet, "Ribs")
	w.want(201, nil, "POST", "/v1/videos", `{"title":"Keel"}`)
	var page struct{ Plays map[model.VideoID]int }
	if w.want(200, &page, "GET", "/v1/videos?plays_days=28", ""); len(page.Plays) != 2 || page.Plays[played] != 1 {
		t.Errorf("%v", page.Plays)
	}
	_, key := w.key(`{"name":"site","scopes":["videos:read"]}`)
	w.by(key, 403, "GET", "/v1/videos?plays_days=28", "")
	w.by(key, 403, "GET", "/v1/customers", "")
}

func TestHistoryHasDevicesAndRefusalsUntilTheCustomerIsErased(t *testing.T) {
	w := openWithEmailLogin(t)
	w.link(`{"order_id":"1","mail":"` + ida + `","deliver":"email"}`)
	w.enterCode([]string{"User-Agent", "Mozilla/5.0 (iPhone) Safari/604.1"}, ida)

	var list struct {
		Customers []struct{ Wallets []model.Wallet }
	}
	w.want(200, &list, "GET", "/v1/customers", "")
	account := list.Customers[0].Wallets[0]
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"Ribs"}`)
	refusal := model.Event{Key: "refusal", Type: model.AccessDenied, Time: time.Now(), Video: v.ID, Wallet: account}
	_, err := w.events.Report(t.Context(), "edge-1", []model.Event{refusal})
	must(t, err)

	want := func(isThere bool) {
		t.Helper()
		body := string(w.want(200, nil, "GET", "/v1/customers/"+account.String(), "").Bytes)
		for _, part := range []string{`"kind":"signed_in"`, `"system":"iPhone"`, `"kind":"refused"`, `"title":"Ribs"`} {
			if strings.Contains(body, part) != isThere {
				t.Errorf("%s should be there: %v\n%s", part, isThere, body)
			}
		}
	}
	want(true)
	w.want(200, nil, "DELETE", "/v1/events?wallet="+account.String(), "")
	want(false)
}
