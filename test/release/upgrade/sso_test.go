package upgrade

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/account/oidc/oidctest"
	"github.com/streamgate/streamgate/test/harness"
)

func cookieNamed(t *testing.T, h http.Header, name string) [2]string {
	t.Helper()
	for _, c := range (&http.Response{Header: h}).Cookies() {
		if c.Name == name {
			return [2]string{"Cookie", c.Name + "=" + c.Value}
		}
	}
	t.Fatalf("no cookie %s", name)
	return [2]string{}
}

// codeIn returns the code of an invitation, a recovery link or a login link.
func codeIn(url string) string {
	_, code, _ := strings.Cut(url, "=")
	return code
}

// bySSO signs a subject in, and returns the session's cookie.
func (m *team) bySSO(t *testing.T, idp *oidctest.Provider, subject, invitation string) [2]string {
	t.Helper()
	var to struct{ URL string }
	h, err := m.post(t, "/v1/login/sso/begin", map[string]string{"invitation": invitation}, &to)
	if err != nil {
		t.Fatal(err)
	}

	answer := idp.Authorize(to.URL, oidctest.Claims{"sub": subject})
	if h, err = m.post(t, "/v1/login/sso/finish", answer, new(any), cookieNamed(t, h, "__Host-studio-sso")); err != nil {
		t.Fatal(err)
	}
	return cookieNamed(t, h, "__Host-studio")
}

func TestOlderOriginGrantsNothingToSingleSignOn(t *testing.T) {
	was, now := builds(t)
	if was.name == firstRelease {
		t.Skip("the first release has no members")
	}
	m, idp := &team{site: start(t, was, now)}, oidctest.Start(t)
	call := func(method, path string, in, out any) {
		t.Helper()
		if err := m.Creator(t).Call(t.Context(), method, path, in, out); err != nil {
			t.Fatal(err)
		}
	}
	whoIs := func(cookie [2]string) (who struct{ ID, Role string }, status int) {
		a, _ := m.send(t, http.MethodGet, m.Origin+"/v1/whoami", nil, cookie) // the status tells
		_ = json.Unmarshal(a.Body, &who)
		return who, a.Status
	}
	upgrade := func() {
		m.Configure(t, "origin-1", func(c harness.Settings) { c.Section("origin")["sso"] = idp.Settings() })
		m.run(t, "origin-1", now)
	}
	join := func(subject, role string) [2]string {
		var invited struct{ URL string }
		call(http.MethodPost, "/v1/invitations", map[string]string{"name": subject, "role": role}, &invited)
		return m.bySSO(t, idp, subject, codeIn(invited.URL))
	}

	upgrade()
	owner, demoted, removed := join("owner", "owner"), join("demoted", "editor"), join("removed", "editor")

	// A member with a wallet switches, through a recovery link.
	wallet := newWallet(t, "linked")
	var invited, recovery struct{ URL string }
	call(http.MethodPost, "/v1/invitations", map[string]string{"name": "linked", "role": "editor"}, &invited)
	session, err := m.signIn(t, wallet, codeIn(invited.URL))
	if err != nil {
		t.Fatal(err)
	}
	linked, _ := whoIs([2]string{"Cookie", session})
	call(http.MethodPost, "/v1/members/"+linked.ID+":recover", struct{}{}, &recovery)
	m.bySSO(t, idp, "linked", codeIn(recovery.URL))

	toDemote, _ := whoIs(demoted)
	toRemove, _ := whoIs(removed)
	var link struct{ URL string }
	if _, err := m.post(t, "/v1/login_links", struct{}{}, &link, owner); err != nil {
		t.Fatal(err)
	}

	// It would renew a session for 30 days, and must not take one without a member for the operator's.
	m.Configure(t, "origin-1", func(c harness.Settings) { delete(c.Section("origin"), "sso") })
	m.run(t, "origin-1", was)
	if _, status := whoIs(owner); status != http.StatusUnauthorized {
		t.Errorf("a session at the older origin: %d", status)
	}
	if _, err := m.signIn(t, wallet, ""); err == nil || !strings.Contains(err.Error(), "403") {
		t.Errorf("a linked member's wallet at the older origin: %v", err)
	}
	code := codeIn(link.URL)
	if _, err := m.post(t, "/v1/login/link", map[string]string{"code": code}, new(any)); err == nil || !strings.Contains(err.Error(), "403") {
		t.Errorf("a login link at the older origin: %v", err)
	}

	var listed struct{ Members, Keys, Invitations []any }
	for _, path := range []string{"/v1/members", "/v1/keys", "/v1/invitations"} {
		call(http.MethodGet, path, nil, &listed)
	}
	if len(listed.Members) != 4 || len(listed.Keys)+len(listed.Invitations) > 0 {
		t.Errorf("the older origin lists %+v", listed)
	}
	call(http.MethodPatch, "/v1/members/"+toDemote.ID, map[string]string{"role": "analyst"}, nil)
	call(http.MethodDelete, "/v1/members/"+toRemove.ID, nil, nil)

	upgrade()
	for subject, role := range map[string]string{"owner": "owner", "demoted": "analyst"} {
		if who, _ := whoIs(m.bySSO(t, idp, subject, "")); who.Role != role {
			t.Errorf("after the next upgrade, %s is %+v", subject, who)
		}
	}
	if _, status := whoIs(removed); status != http.StatusUnauthorized {
		t.Errorf("a member whom the older origin has removed: %d", status)
	}
}
