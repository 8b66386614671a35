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
	if want := "key Ada ended, preview full restricted, webhook Ada ended"; strings.Join(got, ", ") != want {
		t.Errorf("%q, want %s", got, want)
	}
	_, editor := w.key(`{"name":"cms","scopes":["videos:write"]}`)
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
