package api_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/api"
)

// nodeCodes are the node invitations of a fake cluster.
type nodeCodes struct {
	mu  sync.Mutex // guards all
	all []api.NodeInvitation
}

func (n *nodeCodes) add(v api.NodeInvite) api.NodeInvitation {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.all = append(n.all, api.NodeInvitation{ID: strconv.Itoa(len(n.all)), State: "open", Roles: v.Roles, CreatedBy: v.By, Epoch: v.Epoch, ExpiresAt: v.NotAfter})
	return n.all[len(n.all)-1]
}

func (n *nodeCodes) list() []api.NodeInvitation {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Clone(n.all)
}

func (n *nodeCodes) revoke(id string) api.NodeInvitation {
	n.mu.Lock()
	defer n.mu.Unlock()
	i, _ := strconv.Atoi(id)
	n.all[i].State = "revoked"
	return n.all[i]
}

const (
	clubSite = `"site":"https://club.example"`
	hookBody = `{"url":"https://127.0.0.1:1/hook?token=hidden","types":["access.granted"]}`
)

// made is what the tests read from an answer that makes a grant.
type made struct {
	Kind, ID, URL, Secret, Session string
	CreatedBy                      string    `json:"created_by"`
	ExpiresAt                      time.Time `json:"expires_at"`
	CreatorName                    string    `json:"creator_name"`
	CreatorStatus                  string    `json:"creator_status"`
	Suspended                      bool
}

func (m made) bearer() []string { return []string{"Authorization", "Bearer " + m.Secret} }

// by sends a request as somebody, and fails the test unless the answer has this status.
func (w *origin) by(who []string, status int, method, path, body string) (out made) {
	w.t.Helper()
	a := w.as(who, method, path, body)
	if a.StatusCode != status {
		w.t.Fatalf("%s %s %s: %s %s, want %d", method, path, body, a.Status, a.Bytes, status)
	}
	if status < 204 {
		must(w.t, json.Unmarshal(a.Bytes, &out))
	}
	return out
}

func fullKey(more string) string {
	return `{"name":"full","scopes":["` + strings.Join(account.Scopes(), `","`) + `"],` + clubSite + more + `}`
}

// withOwners opens an origin with two owners and the public video "film". It returns Ada's id and cookie.
func withOwners(t *testing.T) (w *origin, codes *nodeCodes, id string, cookie []string) {
	codes = &nodeCodes{}
	w = open(t, cluster{codes: codes})
	_, err := w.catalog.Create(t.Context(), model.Video{ID: "film", Title: "Film", Gate: []byte(`{"public":true}`), Manifest: &model.Manifest{}, Sites: []model.Site{"https://club.example"}})
	must(t, err)
	w.signIn(bob, w.invite("Bob", "owner"))
	cookie = w.signIn(ada, w.invite("Ada", "owner"))
	return w, codes, w.by(cookie, 200, "GET", "/v1/whoami", "").ID, cookie
}

// makeAll makes a grant of each kind that members and keys can both make.
func (w *origin) makeAll(who []string) map[string]made {
	w.t.Helper()
	return map[string]made{
		"invitation":      w.by(who, 201, "POST", "/v1/invitations", `{"name":"Eve","role":"owner"}`),
		"key":             w.by(who, 201, "POST", "/v1/keys", fullKey("")),
		"node_invitation": w.by(who, 201, "POST", "/v1/node_invitations", `{"roles":["worker"],"reusable":true}`),
		"preview":         w.by(who, 201, "POST", "/v1/videos/film/previews", `{}`),
		"upload_link":     w.by(who, 201, "POST", "/v1/upload_links", `{"title":"From a fan"}`),
		"viewer_session":  w.by(who, 201, "POST", "/v1/viewer_sessions", `{"external_id":"u","video":"film",`+clubSite+`}`),
		"webhook":         w.by(who, 201, "POST", "/v1/webhooks", hookBody),
	}
}

// grants reads a list in pages of two.
func (w *origin) grants(query string) (all []made) {
	w.t.Helper()
	for token := ""; ; {
		var page struct {
			Grants []made
			Next   string `json:"next_page_token"`
		}
		w.want(200, &page, "GET", "/v1/grants?page_size=2&page_token="+token+"&"+query, "")
		if all, token = append(all, page.Grants...), page.Next; token == "" {
			return all
		}
	}
}

func (w *origin) wantKinds(actor, want string) {
	w.t.Helper()
	var got []string
	for _, g := range w.grants("created_by=" + actor) {
		got = append(got, g.Kind)
	}
	if strings.Join(got, " ") != want {
		w.t.Errorf("%s has made %v, want %s", actor, got, want)
	}
}

func (w *origin) closed(session string) bool {
	closed, err := w.catalog.Closed(model.SessionID(session))
	must(w.t, err)
	return closed
}

func TestRemovalEndsWhatIsUnusedAndListsWhatGoesOn(t *testing.T) {
	w, codes, id, cookie := withOwners(t)
	all, actor := w.makeAll(cookie), "member:"+id
	w.by(cookie, 201, "POST", "/v1/login_links", `{}`)
	link, tus := strings.TrimPrefix(all["upload_link"].URL, w.url), []string{"Tus-Resumable", "1.0.0", "Upload-Length", "5"}
	started := w.as(tus, "POST", link, "")
	upload, _, _ := strings.Cut(started.Header.Get("Location"), "?")
	if started.StatusCode != 201 {
		t.Fatalf("%s %s", started.Status, started.Bytes)
	}
	w.wantKinds(actor, "invitation key login_link node_invitation preview studio_session upload_link viewer_session webhook")

	if a := w.want(204, nil, "DELETE", "/v1/members/"+id, ""); !strings.Contains(a.Header.Get("Link"), "/v1/grants?created_by=member%3A"+id) {
		t.Errorf("Link %q", a.Header.Get("Link"))
	}
	w.wantKinds(actor, "key webhook")
	_, code, _ := strings.Cut(all["invitation"].URL, "#invitation=")
	w.by(nil, 403, "POST", "/v1/login/verify", `{"message":"`+ada+`","signature":"signed","invitation":"`+code+`"}`)
	w.by(tus, 401, "POST", link, "")
	w.want(404, nil, "DELETE", upload, "", "Tus-Resumable", "1.0.0") // 204 while it exists
	previewClosed, err := w.catalog.SignedOut(model.LoginIDOf([]byte(all["preview"].ID)))
	if state, session := codes.list()[0].State, w.closed(all["viewer_session"].Session); state != "revoked" || !session || !previewClosed || err != nil {
		t.Errorf("node code %s, viewer session closed %v, preview closed %v, %v", state, session, previewClosed, err)
	}

	key := all["key"].bearer()
	for _, call := range [][2]string{{"GET", "/v1/customers:export"}, {"DELETE", "/v1/videos/film"}, {"GET", "/v1/whoami"}} {
		w.by(key, 401, call[0], call[1], "")
	}
	for _, g := range w.grants("created_by=" + actor) {
		if !g.Suspended {
			t.Errorf("not suspended: %+v", g)
		}
	}

	var revoked struct{ Ended []made }
	w.want(200, &revoked, "POST", "/v1/grants:revoke", `{"created_by":"`+actor+`"}`)
	if len(revoked.Ended) != 2 {
		t.Errorf("ended %+v, want the key and the webhook", revoked.Ended)
	}
	w.wantKinds(actor, "")
}

func TestDemotionEndsWhatTheNewRoleCouldNotMake(t *testing.T) {
	for role, want := range map[string]string{"editor": "key preview studio_session upload_link webhook", "operator": "key node_invitation studio_session webhook"} {
		w, _, id, cookie := withOwners(t)
		w.makeAll(cookie)
		w.by(cookie, 201, "POST", "/v1/node_invitations", `{"roles":["origin"]}`)
		for _, next := range []string{role, "owner"} {
			w.want(200, nil, "PATCH", "/v1/members/"+id, `{"role":"`+next+`"}`)
			w.wantKinds("member:"+id, want)
		}
	}
}

func TestWhatAKeyMakesEndsWithItAtTheLatest(t *testing.T) {
	w, _, _, cookie := withOwners(t)
	key := w.by(cookie, 201, "POST", "/v1/keys", fullKey(`,"expires_in":"5m"`))
	all := w.makeAll(key.bearer())
	for kind, m := range all {
		if !m.ExpiresAt.Equal(key.ExpiresAt) {
			t.Errorf("%s expires at %v, its key at %v", kind, m.ExpiresAt, key.ExpiresAt)
		}
	}
	// As if another origin had ended the key: no request here ends its grants.
	_, err := w.accounts.Remove(t.Context(), account.AdminCaller(), account.Key, key.ID)
	must(t, err)
	w.wantKinds("key:"+key.ID, "key webhook")
	w.await("the end of the viewer session", func() bool { return w.closed(all["viewer_session"].Session) })
}

func TestEachGrantCanBeEndedSinglyWithItsScope(t *testing.T) {
	w, _, id, cookie := withOwners(t)
	w.makeAll(cookie)
	w.by(cookie, 201, "POST", "/v1/login_links", `{}`)
	w.by(cookie, 201, "POST", "/v1/viewer_links", `{"external_id":"u","message":"club.example u","signature":"signed",`+clubSite+`}`)
	_, reader := w.key(`{"name":"reader","scopes":["videos:read"]}`)
	_, shop := w.key(`{"name":"shop","scopes":["viewers:write"],"site":"https://shop.example"}`)
	for _, who := range [][]string{reader, shop} {
		if a := w.as(who, "GET", "/v1/grants", ""); strings.TrimSpace(string(a.Bytes)) != `{"grants":[]}` {
			t.Errorf("beyond its scopes or site: %s", a.Bytes)
		}
	}
	w.by(reader, 403, "GET", "/v1/grants?kind=key", "")
	all := w.grants("created_by=member:" + id)
	if len(all) != 10 {
		t.Errorf("%+v", all)
	}
	for _, g := range all {
		path := "/v1/grants/" + g.Kind + "/" + g.ID
		w.by(reader, 403, "DELETE", path, "")
		if strings.HasPrefix(g.Kind, "viewer_") {
			w.by(shop, 404, "DELETE", path, "")
		}
		w.want(204, nil, "DELETE", path, "")
		w.want(404, nil, "DELETE", path, "")
	}
	w.by(cookie, 401, "GET", "/v1/whoami", "")
	w.want(400, nil, "DELETE", "/v1/grants/member/"+id, "")
	w.want(400, nil, "GET", "/v1/grants?kind=keys", "")
	w.want(400, nil, "GET", "/v1/grants?created_by="+id, "")
	w.want(400, nil, "POST", "/v1/grants:revoke", `{}`)
	_, auditor := w.key(`{"name":"auditor","scopes":["audit:read"]}`)
	for _, g := range all {
		if named := strings.Contains(string(w.as(auditor, "GET", "/v1/audit", "").Bytes), g.ID); named && strings.HasPrefix(g.Kind, "viewer_") {
			t.Errorf("the audit log shows the %s without sessions:read", g.Kind)
		}
	}
}

func TestSuccessorOfAKeyKeepsItsOwnGrantsWhenItCleansUp(t *testing.T) {
	w, _, _, cookie := withOwners(t)
	old := w.by(cookie, 201, "POST", "/v1/keys", fullKey(""))
	next := w.makeAll(old.bearer())["key"]
	w.makeAll(next.bearer())
	w.by(next.bearer(), 204, "DELETE", "/v1/keys/"+old.ID, "")
	w.by(next.bearer(), 200, "POST", "/v1/grants:revoke", `{"created_by":"key:`+old.ID+`"}`)
	w.wantKinds("key:"+old.ID, "invitation key key node_invitation preview upload_link viewer_session webhook")
}

func TestWhatTheAdminTokenMadeIsRevokedInOneCall(t *testing.T) {
	w, _, _, cookie := withOwners(t)
	id, key := w.key(fullKey(""))
	w.makeAll(key)
	w.invite("Eve", "owner")
	w.by(cookie, 200, "POST", "/v1/grants:revoke", `{"created_by":"admin"}`)
	w.wantKinds("admin", "member member")
	w.wantKinds("key:"+id, "")
}

func TestWebhooksNeedTheScopesOfTheirEvents(t *testing.T) {
	w := open(t, cluster{})
	_, people := w.key(`{"name":"hr","scopes":["people:write"]}`)
	id, videos := w.key(`{"name":"cms","scopes":["people:write","videos:read"]}`)
	_, sessions := w.key(`{"name":"crm","scopes":["people:write","sessions:read"]}`)
	const ofVideos = `{"url":"https://127.0.0.1:1/hook","types":["video.ready"]}`
	w.by(people, 403, "POST", "/v1/webhooks", ofVideos)
	w.by(videos, 403, "POST", "/v1/webhooks", hookBody)
	w.by(videos, 403, "POST", "/v1/webhooks", `{"url":"https://127.0.0.1:1/hook"}`)
	own := "/v1/webhooks/" + w.by(videos, 201, "POST", "/v1/webhooks", ofVideos).ID
	w.by(videos, 403, "PATCH", own, `{"types":["viewing.ended"]}`)
	_, brief := w.key(`{"name":"ci","scopes":["people:write","sessions:read"],"expires_in":"1h"}`)
	w.by(brief, 403, "PATCH", own, `{"types":[]}`)
	if h := w.by(sessions, 200, "PATCH", own, `{"types":[]}`); h.CreatedBy != "key:"+id {
		t.Errorf("after another key added types it belongs to %q", h.CreatedBy)
	}
	for _, c := range [][3]string{{"PATCH", "", ofVideos}, {"POST", ":test"}, {"POST", ":rotateSecret"}, {"GET", "/deliveries"}, {"POST", "/deliveries/d:resend"}} {
		w.by(videos, 403, c[0], own+c[1], c[2])
	}
	if h := w.by(sessions, 200, "POST", own+":rotateSecret", ""); !strings.HasPrefix(h.Secret, "whsec_") {
		t.Errorf("%+v", h)
	}
	w.by(people, 204, "DELETE", own, "")
}

func TestInvitingAnOriginTakesAllScopes(t *testing.T) {
	w := open(t, cluster{})
	_, some := w.key(`{"name":"fleet","scopes":["nodes:write","people:write"]}`)
	_, all := w.key(fullKey(""))
	w.by(some, 403, "POST", "/v1/node_invitations", `{"roles":["origin"]}`)
	w.by(all, 201, "POST", "/v1/node_invitations", `{"roles":["origin"]}`)
}

func TestAuditLinesNameTheGrant(t *testing.T) {
	w, _, _, cookie := withOwners(t)
	all := w.makeAll(cookie)
	for action, want := range map[string][]string{"webhook.create": {all["webhook"].ID, `"https://127.0.0.1:1/hook"`, "access.granted"},
		"node.invite": {`"invitation":"0"`, `"roles":"worker"`}, "uploadLink.create": {all["upload_link"].ID}, "preview.start": {all["preview"].ID}} {
		line := string(w.want(200, nil, "GET", "/v1/audit?action="+action, "").Bytes)
		if slices.ContainsFunc(want, func(s string) bool { return !strings.Contains(line, s) }) || strings.Contains(line, "hidden") {
			t.Errorf("%s, want %v", line, want)
		}
	}
}
