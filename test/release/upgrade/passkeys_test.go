package upgrade

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/account/webauthn"
	"github.com/streamgate/streamgate/origin/account/webauthn/webauthntest"
)

// passkeyMember has no wallet.
type passkeyMember struct {
	ID     string
	key    *webauthntest.Passkey
	cookie [2]string
}

func (m *team) challenge(t *testing.T) webauthn.Bytes {
	t.Helper()
	var out struct{ Challenge webauthn.Bytes }
	if _, err := m.post(t, "/v1/login/passkey/challenge", struct{}{}, &out); err != nil {
		t.Fatal(err)
	}
	return out.Challenge
}

func (m *team) joinByPasskey(t *testing.T, role string) passkeyMember {
	t.Helper()
	var invited struct{ URL string }
	if err := m.Creator(t).Call(t.Context(), http.MethodPost, "/v1/invitations", map[string]any{"name": "Tess", "role": role}, &invited); err != nil {
		t.Fatal(err)
	}
	_, code, _ := strings.Cut(invited.URL, "#invitation=")
	p := passkeyMember{key: webauthntest.New()}
	h, err := m.post(t, "/v1/login/passkey/join", struct {
		Invitation string `json:"invitation"`
		Name       string `json:"name"`
		webauthn.Registration
	}{code, "Phone", p.key.Create(m.Origin, m.challenge(t))}, &p)
	if err != nil {
		t.Fatal(err)
	}
	cookie, _, _ := strings.Cut(h.Get("Set-Cookie"), ";")
	p.cookie = [2]string{"Cookie", cookie}
	return p
}

// roleOf signs in with a passkey, and returns the member's role, or the refusal.
func (m *team) roleOf(t *testing.T, p passkeyMember) string {
	t.Helper()
	var who struct{ Role string }
	if _, err := m.post(t, "/v1/login/passkey/verify", p.key.Get(m.Origin, m.challenge(t)), &who); err != nil {
		return err.Error()
	}
	return who.Role
}

func TestOlderOriginGivesPasskeyMembersNoMoreThanTheirRoles(t *testing.T) {
	was, now := builds(t)
	if was.name == firstRelease {
		t.Skip("the first release has no members")
	}
	m := &team{site: start(t, was, now)}
	call := func(method, path string, in, out any) {
		t.Helper()
		if err := m.Creator(t).Call(t.Context(), method, path, in, out); err != nil {
			t.Fatal(err)
		}
	}
	m.run(t, "origin-1", now)
	m.settle(t)
	promoted, stays, removed := m.joinByPasskey(t, "analyst"), m.joinByPasskey(t, "analyst"), m.joinByPasskey(t, "editor")
	var recovery struct{ URL string }
	call(http.MethodPost, "/v1/members/"+stays.ID+":recover", map[string]bool{"keep_passkeys": true}, &recovery)

	m.run(t, "origin-1", was)
	m.settle(t)
	a, _ := m.send(t, http.MethodGet, m.Origin+"/v1/whoami", nil, stays.cookie)
	if fromBefore(t, "0.5") {
		// It cannot tell whether the session's passkey was removed, and must not take the session for the operator's.
		if a.Status != http.StatusUnauthorized {
			t.Errorf("a passkey's session: %d %s", a.Status, a.Body)
		}
	} else {
		var who struct{ Role string }
		if err := json.Unmarshal(a.Body, &who); err != nil || who.Role != "analyst" {
			t.Errorf("a passkey's session: %d %s", a.Status, a.Body)
		}
		if role := m.roleOf(t, stays); role != "analyst" {
			t.Errorf("a passkey at the older origin: %s, want analyst", role)
		}
	}

	_, code, _ := strings.Cut(recovery.URL, "#invitation=")
	if _, err := m.signIn(t, newWallet(t, "stranger"), code); err == nil || !strings.Contains(err.Error(), "403") {
		t.Errorf("a recovery link as an invitation: %v", err)
	}
	call(http.MethodPatch, "/v1/members/"+promoted.ID, map[string]string{"role": "owner"}, nil)
	call(http.MethodDelete, "/v1/members/"+removed.ID, nil, nil)
	var listed struct{ Members json.RawMessage }
	call(http.MethodGet, "/v1/members?fields=role", nil, &listed)
	if roles := string(listed.Members); strings.Count(roles, "owner") != 1 || strings.Count(roles, "analyst") != 1 || strings.Contains(roles, "editor") {
		t.Errorf("members at the older origin: %s", roles)
	}

	m.run(t, "origin-1", now)
	m.settle(t)
	for want, p := range map[string]passkeyMember{"owner": promoted, "analyst": stays, "403 no member has this passkey": removed} {
		if got := m.roleOf(t, p); !strings.Contains(got, want) {
			t.Errorf("after the next upgrade: %s, want %s", got, want)
		}
	}
}
