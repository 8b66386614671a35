package api_test

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/account/oidc"
	"github.com/streamgate/streamgate/origin/account/oidc/oidctest"
	"github.com/streamgate/streamgate/origin/rest/resttest"
)

// withSSO is an option of open.
func withSSO(w *origin) {
	w.idp = oidctest.Start(w.t)
	var err error
	w.sso, err = oidc.New(oidc.Config{SSO: w.idp.Settings(), PublicURL: studioPage, Keys: secret.Fixed(bytes.Repeat([]byte{3}, 32)),
		Nonces: w.catalog})
	must(w.t, err)
}

// visitProvider begins an attempt, and returns the attempt's cookie and the provider's answer.
func (w *origin) visitProvider(headers []string, body string, claims oidctest.Claims) (cookie, answer string) {
	w.t.Helper()
	begun := w.as(headers, "POST", "/v1/login/sso/begin", body)
	all := begun.Cookies()
	if len(all) != 1 || !all[0].HttpOnly || !all[0].Secure || !strings.HasPrefix(all[0].Name, "__Host-") {
		w.t.Fatalf("%s %s with the cookies %v", begun.Status, begun.Bytes, all)
	}

	var to struct{ URL string }
	must(w.t, json.Unmarshal(begun.Bytes, &to))
	return all[0].Name + "=" + all[0].Value, w.withFields("", w.idp.Authorize(to.URL, claims))
}

// trySSO goes to the provider and back. session is nil, or the headers of a member who is signed in.
func (w *origin) trySSO(session []string, body string, claims oidctest.Claims) resttest.Answer {
	w.t.Helper()
	cookie, answer := w.visitProvider(session, body, claims)
	if session != nil {
		cookie += "; " + session[1]
	}
	return w.as([]string{"Cookie", cookie}, "POST", "/v1/login/sso/finish", answer)
}

// bySSO returns the headers with the new session's cookie.
func (w *origin) bySSO(session []string, body string, claims oidctest.Claims) []string {
	w.t.Helper()
	a := w.trySSO(session, body, claims)
	for _, c := range a.Cookies() {
		if c.Name == "__Host-studio" {
			return []string{"Cookie", c.Name + "=" + c.Value}
		}
	}
	w.t.Fatalf("%s %s", a.Status, a.Bytes)
	return nil
}

func (w *origin) joinBySSO(role string, claims oidctest.Claims) []string {
	w.t.Helper()
	return w.bySSO(nil, `{"invitation":"`+w.invite("Ada", role)+`"}`, claims)
}

func TestMemberIsKnownBySubjectAndKeepsOurRole(t *testing.T) {
	w := open(t, cluster{}, withSSO)
	id := w.idOf(w.joinBySSO("editor", oidctest.Claims{"sub": "1", "email": "ada@example.org", "email_verified": true}))

	namesake := w.trySSO(nil, "{}", oidctest.Claims{"sub": "2", "email": "ada@example.org", "email_verified": true})
	if namesake.StatusCode != 403 || namesake.Problem(t).Type != "not-a-member" {
		t.Errorf("another subject with her address: %s %s", namesake.Status, namesake.Bytes)
	}

	renamed := w.bySSO(nil, "{}", oidctest.Claims{"sub": "1", "email": "lovelace@example.org", "roles": []string{"owner"}})
	if w.idOf(renamed) != id {
		t.Error("a new address made another member")
	}
	w.by(renamed, 201, "POST", "/v1/videos", `{"title":"A film"}`)
	w.by(renamed, 403, "GET", "/v1/members", "")

	if list := w.want(200, nil, "GET", "/v1/members", "").Bytes; !bytes.Contains(list, []byte(`"sso":"linked","sso_account":"ada@example.org"`)) {
		t.Errorf("members: %s", list)
	}
	if audit := w.want(200, nil, "GET", "/v1/audit?action=member.join", "").Bytes; !bytes.Contains(audit, []byte("member:"+id)) {
		t.Errorf("audit: %s", audit)
	}
}

func TestInvitationSurvivesAnAccountThatIsTaken(t *testing.T) {
	w := open(t, cluster{}, withSSO)
	w.joinBySSO("owner", oidctest.Claims{"sub": "ada"})
	invitation := `{"invitation":"` + w.invite("Bob", "editor") + `"}`

	if a := w.trySSO(nil, invitation, oidctest.Claims{"sub": "ada"}); a.StatusCode != 409 {
		t.Errorf("the owner's account: %s %s", a.Status, a.Bytes)
	}
	w.bySSO(nil, invitation, oidctest.Claims{"sub": "bob"})
	w.wantRefused("a used invitation", w.as(nil, "POST", "/v1/login/sso/begin", invitation))
}

func TestMemberLinksAnAccountOnlyInTheSessionThatAsked(t *testing.T) {
	w := open(t, cluster{}, withSSO)
	session, other := w.signIn(ada, w.invite("Ada", "owner")), w.signIn(bob, w.invite("Bob", "editor"))
	id := w.idOf(session)
	w.by(nil, 401, "POST", "/v1/login/sso/begin", `{"link":true}`)

	for name, extra := range map[string]string{"signed out": "", "as another member": "; " + other[1]} {
		cookie, answer := w.visitProvider(session, `{"link":true}`, oidctest.Claims{"sub": "ada"})
		if a := w.as([]string{"Cookie", cookie + extra}, "POST", "/v1/login/sso/finish", answer); a.StatusCode != 403 {
			t.Errorf("%s: %s %s", name, a.Status, a.Bytes)
		}
	}

	if linked := w.bySSO(session, `{"link":true}`, oidctest.Claims{"sub": "ada"}); w.idOf(linked) != id {
		t.Error("she is another member")
	}
	w.by(session, 401, "GET", "/v1/whoami", "")
	w.wantRefused("her wallet", w.as(nil, "POST", "/v1/login/verify", `{"message":"`+ada+`","signature":"signed"}`))
	w.by(other, 200, "GET", "/v1/whoami", "")
}

func TestOtherSitesCanNeitherBeginNorFinishSSO(t *testing.T) {
	w := open(t, cluster{}, withSSO)
	w.joinBySSO("owner", oidctest.Claims{"sub": "ada"})
	w.wantRefused("begin", w.as([]string{"Sec-Fetch-Site", "cross-site"}, "POST", "/v1/login/sso/begin", "{}"))

	cookie, answer := w.visitProvider(nil, "{}", oidctest.Claims{"sub": "ada"})
	w.wantRefused("another site", w.as([]string{"Cookie", cookie, "Sec-Fetch-Site", "same-site"}, "POST", "/v1/login/sso/finish", answer))
	w.wantRefused("another browser", w.as(nil, "POST", "/v1/login/sso/finish", answer))
}

func TestEventStreamEndsWithTheSSOSessionAndKeysRemain(t *testing.T) {
	w := open(t, cluster{}, withSSO)
	session := w.joinBySSO("owner", oidctest.Claims{"sub": "ada"})
	id := w.idOf(session)
	key := w.by(session, 201, "POST", "/v1/keys", `{"name":"Shop","scopes":["videos:read"]}`).ID

	// The stream must open before the deadline, which a busy machine can miss.
	var stream *http.Response
	for left := 200 * time.Millisecond; stream == nil && left < hang; left *= 2 {
		w.skew.Store(0)
		session = w.bySSO(nil, "{}", oidctest.Claims{"sub": "ada"})
		w.skew.Store(int64(account.SSOSessionLife - left))
		stream = w.tryStream(session)
	}
	defer stream.Body.Close()

	late := time.AfterFunc(hang, func() { t.Error("the stream stays open"); _ = stream.Body.Close() })
	defer late.Stop()
	_, _ = io.Copy(io.Discard, stream.Body) // it may end with an error

	w.by(session, 401, "GET", "/v1/whoami", "")
	if left := w.want(200, nil, "GET", "/v1/grants?created_by=member:"+id, "").Bytes; !bytes.Contains(left, []byte(key)) {
		t.Errorf("she leaves behind %s", left)
	}
}

// tryStream returns the open stream of events, nil if it was refused.
func (w *origin) tryStream(session []string) *http.Response {
	r, err := http.NewRequestWithContext(w.t.Context(), "GET", w.url+"/v1/events", nil)
	must(w.t, err)
	r.Header.Set(session[0], session[1])
	r.Header.Set("Accept", "text/event-stream")
	answer, err := w.client.Do(r)
	must(w.t, err)

	if answer.Header.Get("Content-Type") != "text/event-stream" {
		_ = answer.Body.Close()
		return nil
	}
	return answer
}

func TestOriginWithoutAProviderSaysSo(t *testing.T) {
	w := open(t, cluster{})
	w.want(204, nil, "GET", "/v1/login/sso", "")
	w.want(409, nil, "POST", "/v1/login/sso/begin", "{}")
	w.want(409, nil, "POST", "/v1/login/sso/finish", `{"state":"x"}`)
}
