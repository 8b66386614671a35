package api_test

import (
	"context"
	"encoding/json"
	"errors"
	"net/netip"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/access/siteviewer"
	"github.com/streamgate/streamgate/origin/api/schema"
	apiv1 "github.com/streamgate/streamgate/proto/streamgate/api/v1"
)

// fakeSite stands for everything that a siteviewer.Viewers needs. Its messages are "site account", and held's wallet signs
// them.
type fakeSite struct{ *origin }

func (fakeSite) Issue(w siteviewer.LinkRequest) (siteviewer.Challenge, error) {
	return siteviewer.Challenge{Message: w.Site.Host() + " " + w.Account, ExpiresAt: w.Until}, nil
}

func (fakeSite) Verify(_ context.Context, host, message, signature, _ string) (siteviewer.Signed, error) {
	at, account, _ := strings.Cut(message, " ")
	if at != host || signature != "signed" {
		return siteviewer.Signed{}, fault.New("test", fault.Unauthorized, "not signed for %s", host)
	}
	return siteviewer.Signed{Account: account, Wallet: wallet, Until: time.Now().Add(48 * time.Hour), ID: model.LoginIDOf([]byte(message)), Login: "login"}, nil
}

func (fakeSite) Visit(l model.Login, _ model.VideoID, _ time.Time) (model.Login, error) {
	return l, nil
}

func (c fakeSite) Facts(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	v, err := c.catalog.Get(ctx, id)
	if err != nil {
		return model.PublicVideo{}, err
	}
	common, err := c.catalog.CommonSites(ctx, v.Creator)
	return model.PublicVideo{ID: v.ID, Gate: v.Gate, Offer: v.Offer, Sites: append(common, v.Sites...)}, err
}

func (fakeSite) Decide(_ context.Context, gate json.RawMessage, w model.Wallet, _ []model.BlockRef) (model.Verdict, error) {
	return model.Verdict{Allowed: strings.Contains(string(gate), "open"), Rule: "allow", Reason: "is not on the list", Satisfy: "ask the creator"}, nil
}

func (c fakeSite) DecideVouched(ctx context.Context, gate json.RawMessage, v model.Voucher, at []model.BlockRef) (model.Verdict, error) {
	return c.Decide(ctx, gate, v.Wallet, at)
}

func (fakeSite) Describe(context.Context, json.RawMessage, model.Wallet, []model.BlockRef, []model.SaleRef) (model.RefusalDetails, error) {
	return model.RefusalDetails{Rules: []model.Requirement{{Rule: "allow"}}, Omitted: 2}, nil
}

func (fakeSite) Seal(ticket.Claims) (model.Ticket, error) { return "ticket", nil }

func (fakeSite) Sign(r model.Receipt) (model.Receipt, error) { return r, nil }

func (w *origin) viewers() *siteviewer.Viewers {
	db, err := kv.Open(kv.Config{})
	must(w.t, err)
	w.t.Cleanup(func() { _ = db.Close() })
	c := fakeSite{w}
	v, err := siteviewer.New(siteviewer.Config{DB: db, Messages: c, Videos: c, Watchers: c, Catalog: w.catalog, Tickets: c, Receipts: c, Denied: func(model.Event) {},
		Edges: func(_ context.Context, at netip.Addr) []model.EdgeChoice {
			return []model.EdgeChoice{{URL: "https://edge-for-" + at.String()}}
		}})
	must(w.t, err)
	return v
}

func TestBackendOpensSessionsForItsOwnLinkedViewers(t *testing.T) {
	w := open(t, cluster{})
	_, key := w.key(`{"name":"club","scopes":["viewers:write"],"site":"https://club.example/welcome"}`)
	_, other := w.key(`{"name":"shop","scopes":["viewers:write"],"site":"https://shop.example"}`)
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"Ribs"}`)
	if _, err := w.videos.change(t.Context(), v.ID, func(m *model.Video) {
		m.Gate, m.Sites = json.RawMessage(`{"open":true}`), []model.Site{"https://club.example", "https://shop.example"}
	}); err != nil {
		t.Fatal(err)
	}
	visit := `{"external_id":"ada","video":"` + string(v.ID) + `","viewer_address":"[::ffff:192.0.2.7]:4711"}`
	if a := w.as(key, "POST", "/v1/viewer_sessions", visit); a.StatusCode != 403 || a.Problem(t).Type != "not-linked" {
		t.Errorf("before linking: %s %s", a.Status, a.Bytes)
	}
	var asked siteviewer.Challenge
	a := w.as(key, "POST", "/v1/viewer_links:prepare", `{"external_id":"ada","address":"`+ada+`","chain_id":1,"expires_in":"48h"}`)
	must(t, json.Unmarshal(a.Bytes, &asked))
	if asked.Message != "club.example ada" {
		t.Fatalf("%s %s", a.Status, a.Bytes)
	}
	signed := `{"external_id":"ada","message":"` + asked.Message + `","signature":"signed"}`
	if a := w.as(other, "POST", "/v1/viewer_links", signed); a.StatusCode != 401 {
		t.Errorf("the key of another site: %s %s", a.Status, a.Bytes)
	}
	var made struct{ ID, Wallet, Site string }
	a = w.as(key, "POST", "/v1/viewer_links", signed)
	must(t, json.Unmarshal(a.Bytes, &made))
	if a.StatusCode != 201 || made.Site != "https://club.example" {
		t.Fatalf("%s %s", a.Status, a.Bytes)
	}
	var opened siteviewer.Session
	a = w.as(key, "POST", "/v1/viewer_sessions", visit)
	must(t, json.Unmarshal(a.Bytes, &opened))
	if a.StatusCode != 201 || opened.HLS != "https://edge-for-192.0.2.7/play/ticket/master.m3u8" {
		t.Errorf("%s %s", a.Status, a.Bytes)
	}
	if a := w.as(other, "POST", "/v1/viewer_sessions", visit); a.StatusCode != 403 {
		t.Errorf("another site uses the link: %s %s", a.Status, a.Bytes)
	}
	if a := w.as(other, "POST", "/v1/viewer_sessions", strings.Replace(visit, "{", `{"site":"https://club.example",`, 1)); a.StatusCode != 403 || a.Problem(t).Field != "/site" {
		t.Errorf("another site names the site: %s %s", a.Status, a.Bytes)
	}
	var page struct{ Links []struct{ ID string } }
	must(t, json.Unmarshal(w.as(other, "GET", "/v1/viewer_links", "").Bytes, &page))
	if len(page.Links) != 0 {
		t.Errorf("another site lists %+v", page)
	}
	w.want(200, &page, "GET", "/v1/viewer_links", "")
	if len(page.Links) != 1 || page.Links[0].ID != made.ID {
		t.Errorf("an owner lists %+v", page)
	}
	var log struct {
		Lines []struct{ Detail map[string]string }
	}
	w.want(200, &log, "GET", "/v1/audit?action=viewerSession.open&video="+string(v.ID), "")
	if len(log.Lines) != 1 || log.Lines[0].Detail["external_id"] != "ada" || log.Lines[0].Detail["session"] != string(opened.Session) {
		t.Errorf("audit %+v", log)
	}
	if a := w.as(other, "DELETE", "/v1/viewer_links/"+made.ID, ""); a.StatusCode != 404 {
		t.Errorf("another site ends the link: %s", a.Status)
	}
	if a := w.as(key, "DELETE", "/v1/viewer_links/"+made.ID, ""); a.StatusCode != 204 {
		t.Errorf("%s %s", a.Status, a.Bytes)
	}
	if a := w.as(key, "POST", "/v1/viewer_sessions", visit); a.StatusCode != 403 || a.Problem(t).Type != "not-linked" {
		t.Errorf("after the end: %s %s", a.Status, a.Bytes)
	}
}

func TestRefusedViewersLearnTheRule(t *testing.T) {
	w := open(t, cluster{})
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"Ribs"}`)
	_, err := w.videos.change(t.Context(), v.ID, func(m *model.Video) {
		m.Gate, m.Sites = json.RawMessage(`{"allow":[]}`), []model.Site{"https://club.example"}
	})
	must(t, err)
	w.want(201, nil, "POST", "/v1/viewer_links", `{"external_id":"ada","message":"club.example ada","signature":"signed","site":"https://club.example"}`)
	var p struct{ Type, Rule, Satisfy, Detail string }
	w.want(403, &p, "POST", "/v1/viewer_sessions", `{"external_id":"ada","video":"`+string(v.ID)+`","site":"https://club.example"}`)
	if p.Rule != "allow" || p.Satisfy != "ask the creator" || p.Detail != "is not on the list" || !strings.HasSuffix(p.Type, "/denied") {
		t.Errorf("%+v", p)
	}
	for _, bad := range []string{`{"external_id":"ada","video":"v"}`, `{"external_id":"","video":"v","site":"https://club.example"}`,
		`{"external_id":"ada","video":"v","site":"https://club.example","viewer_address":"home"}`, `{"external_id":"ada","video":"v","site":"https://club.example","expires_in":"1000h"}`} {
		if a := w.do("POST", "/v1/viewer_sessions", bad); a.StatusCode != 400 || a.Problem(t).Field == "" {
			t.Errorf("%s: %s %s", bad, a.Status, a.Bytes)
		}
	}
	for _, bad := range []string{`{"name":"x","scopes":["viewers:write"]}`, `{"name":"x","scopes":["videos:read"],"site":"https://club.example"}`, `{"name":"x","scopes":["viewers:write"],"site":"club"}`} {
		if a := w.do("POST", "/v1/keys", bad); a.StatusCode != 400 || a.Problem(t).Field != "/site" {
			t.Errorf("%s: %s %s", bad, a.Status, a.Bytes)
		}
	}
}

func TestAuditLogHasNoWalletForPublicVideos(t *testing.T) {
	w := open(t, cluster{})
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"Ribs","gate":{"public":true}}`)
	w.want(200, nil, "PUT", "/v1/videos/"+string(v.ID)+"/sites", `{"sites":["https://club.example"]}`)
	w.want(201, nil, "POST", "/v1/viewer_sessions", `{"external_id":"ada","video":"`+string(v.ID)+`","site":"https://club.example"}`)
	var log struct {
		Lines []struct{ Detail map[string]string }
	}
	w.want(200, &log, "GET", "/v1/audit?action=viewerSession.open", "")
	if len(log.Lines) != 1 || log.Lines[0].Detail["external_id"] != "ada" || log.Lines[0].Detail["wallet"] != "" {
		t.Errorf("%+v", log)
	}
}

func TestRefusalsSayTheSameOverGRPC(t *testing.T) {
	w := open(t, cluster{})
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"Ribs"}`)
	_, err := w.videos.change(t.Context(), v.ID, func(m *model.Video) {
		m.Gate, m.Sites, m.Offer = json.RawMessage(`{"allow":[]}`), []model.Site{"https://club.example"}, &model.Offer{URL: "https://club.example/join", Words: "Join"}
	})
	must(t, err)
	w.want(201, nil, "POST", "/v1/viewer_links", `{"external_id":"ada","message":"club.example ada","signature":"signed","site":"https://club.example"}`)
	visit := `{"external_id":"ada","video":"` + string(v.ID) + `","site":"https://club.example"}`
	var want map[string]any
	w.want(403, &want, "POST", "/v1/viewer_sessions", visit)
	for _, member := range []string{"rules", "rules_omitted", "link", "receipt", "wallet"} {
		if want[member] == nil {
			t.Errorf("REST has no %s: %v", member, want)
		}
	}
	c := apiCalls(t)["ViewerService.OpenViewerSession"]
	_, err = w.rpcClient(c, connect.WithGRPC()).CallUnary(t.Context(), rpcRequest(t, c, visit, token))
	failed, _ := errors.AsType[*connect.Error](err)
	if failed == nil {
		t.Fatal(err)
	}
	for _, d := range failed.Details() {
		m, err := d.Value()
		must(t, err)
		if p, is := m.(*apiv1.Problem); is {
			got, err := schema.Object(p)
			must(t, err)
			if text := differ("", tidied(t, want), tidied(t, got)); text != "" {
				t.Error(text)
			}
			return
		}
	}
	t.Errorf("the status has no Problem: %v", err)
}

// tidied returns an object as JSON has it, without what differs between two calls.
func tidied(t *testing.T, object map[string]any) (out map[string]any) {
	t.Helper()
	delete(object, "request_id")
	delete(object["receipt"].(map[string]any), "decided_at")
	raw, err := json.Marshal(object)
	must(t, err)
	must(t, json.Unmarshal(raw, &out))
	return out
}
