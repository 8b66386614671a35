package api_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/events/webhook"
)

func TestInvitationCanBeCheckedBeforeSigning(t *testing.T) {
	w := open(t, cluster{})
	code := w.invite("Ada", "editor")
	check := `{"invitation":"` + code + `"}`
	w.by(nil, 204, "POST", "/v1/login/invitation", check)
	w.signIn(ada, code)
	for path, body := range map[string]string{"invitation": check, "verify": `{"message":"` + bob + `","signature":"signed",` + check[1:]} {
		if a := w.as(nil, "POST", "/v1/login/"+path, body); a.StatusCode != 403 || a.Problem(t).Field != "/invitation" {
			t.Errorf("%s: %s %s", path, a.Status, a.Bytes)
		}
	}
}

func TestUnknownCreatorIsNotFoundUnlessItHasGrants(t *testing.T) {
	w := open(t, cluster{})
	const list, revoke = "/v1/grants?kind=key&created_by=member:forgotten", `{"created_by":"member:forgotten"}`
	w.want(404, nil, "GET", list, "")
	w.want(404, nil, "POST", "/v1/grants:revoke", revoke)
	url := "https://127.0.0.1:1/hook"
	_, _, err := w.webhooks.Create(webhook.Change{URL: &url, By: webhook.Author{Actor: "member:forgotten"}})
	must(t, err)
	w.want(200, nil, "GET", list, "")
	w.want(200, nil, "POST", "/v1/grants:revoke", revoke)
	if left := w.grants("kind=webhook"); len(left) != 0 {
		t.Errorf("%+v", left)
	}
}

func TestGrantsShowThatTheirCreatorHasLeft(t *testing.T) {
	w, _, id, cookie := withOwners(t)
	key := w.makeAll(cookie)["key"].bearer()
	w.by(key, 201, "POST", "/v1/videos/film/previews", `{}`)
	for _, g := range w.grants("created_by=member:" + id) {
		if g.CreatorName == "" || g.CreatorStatus != "" || g.ExpiresAt.Nanosecond() != 0 {
			t.Errorf("before the removal: %+v", g)
		}
	}
	w.want(204, nil, "DELETE", "/v1/members/"+id, "")
	var got []string
	for _, g := range w.grants("created_by=member:" + id) {
		got = append(got, g.Kind+" "+g.CreatorName+" "+g.CreatorStatus)
	}
	if want := "key Ada ended, webhook Ada ended"; strings.Join(got, ", ") != want {
		t.Errorf("%q, want %s", got, want)
	}
	_, editor := w.key(`{"name":"cms","scopes":["videos:write"]}`)
	w.by(editor, 201, "POST", "/v1/videos/film/previews", `{}`)
	if a := w.as(editor, "GET", "/v1/grants", ""); !strings.Contains(string(a.Bytes), "preview") || strings.Contains(string(a.Bytes), "creator_") {
		t.Errorf("without people:read: %s", a.Bytes)
	}
}

func TestRotationCanExpireThePreviousSecrets(t *testing.T) {
	w := open(t, cluster{})
	var hook made
	w.want(201, &hook, "POST", "/v1/webhooks", hookBody)
	for _, body := range []string{"", `{"expire_previous":true}`} {
		a := w.want(200, nil, "POST", "/v1/webhooks/"+hook.ID+":rotateSecret", body)
		if strings.Contains(string(a.Bytes), "previous_secret_expires_at") != (body == "") {
			t.Errorf("with %q: %s", body, a.Bytes)
		}
	}
}

func TestOwnerAdoptsWhatAMemberLeftBehind(t *testing.T) {
	w, _, id, cookie := withOwners(t)
	key := w.by(cookie, 201, "POST", "/v1/keys", fullKey(""))
	hook := w.by(key.bearer(), 201, "POST", "/v1/webhooks", hookBody)
	w.want(204, nil, "DELETE", "/v1/members/"+id, "")
	w.wantProblem(200, `"suspended":true`, "GET", "/v1/keys", "")
	w.wantProblem(200, "suspended", "POST", "/v1/webhooks/"+hook.ID+":test", "")

	_, program := w.key(fullKey(""))
	w.by(program, 403, "POST", "/v1/grants/key/"+key.ID+":adopt", "")
	owner := w.signIn(bob, "")
	w.by(owner, 400, "POST", "/v1/grants/preview/none:adopt", "")

	adopted := w.by(owner, 200, "POST", "/v1/grants/key/"+key.ID+":adopt", "")
	w.by(adopted.bearer(), 200, "GET", "/v1/members", "")
	w.by(key.bearer(), 401, "GET", "/v1/members", "")
	w.wantKinds("member:"+id, "webhook")

	if got := w.by(owner, 200, "POST", "/v1/grants/webhook/"+hook.ID+":adopt", ""); got.Secret == "" || got.Secret == hook.Secret {
		t.Errorf("the webhook's secret is %q", got.Secret)
	}
	if got := w.by(owner, 200, "GET", "/v1/webhooks/"+hook.ID, ""); got.Suspended {
		t.Errorf("%+v", got)
	}
	w.wantKinds("member:"+id, "")
}

func TestWebhookOutlastsItsKeyAndFollowsTheRoleOfItsMember(t *testing.T) {
	w, _, id, cookie := withOwners(t)
	key := w.by(cookie, 201, "POST", "/v1/keys", fullKey(""))
	ofViewers := w.by(key.bearer(), 201, "POST", "/v1/webhooks", hookBody)
	ofVideos := w.by(key.bearer(), 201, "POST", "/v1/webhooks", `{"url":"https://127.0.0.1:1/hook","types":["video.ready"]}`)
	w.want(204, nil, "DELETE", "/v1/keys/"+key.ID, "")

	for _, role := range []string{"analyst", "operator", "owner"} {
		w.want(200, nil, "PATCH", "/v1/members/"+id, `{"role":"`+role+`"}`)
		for hook, want := range map[string]bool{ofViewers.ID: role == "operator", ofVideos.ID: false} {
			var got made
			if w.want(200, &got, "GET", "/v1/webhooks/"+hook, ""); got.Suspended != want {
				t.Errorf("%s: %+v", role, got)
			}
		}
	}
}
