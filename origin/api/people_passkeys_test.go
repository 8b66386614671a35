package api_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/origin/account/webauthn"
	"github.com/streamgate/streamgate/origin/account/webauthn/webauthntest"
	"github.com/streamgate/streamgate/origin/rest/resttest"
)

const studioPage = "https://yard.example:8443"

func (w *origin) passkeys() *webauthn.Verifier {
	v, err := webauthn.New(webauthn.Config{URL: studioPage, Keys: secret.Fixed(bytes.Repeat([]byte{2}, 32)), Nonces: w.catalog})
	must(w.t, err)
	return v
}

func (w *origin) challenge() webauthn.Bytes {
	w.t.Helper()
	var out struct{ Challenge webauthn.Bytes }
	must(w.t, json.Unmarshal(w.as(nil, "POST", "/v1/login/passkey/challenge", "{}").Bytes, &out))
	return out.Challenge
}

// withFields returns a struct as JSON, with more fields in front.
func (w *origin) withFields(fields string, v any) string {
	raw, err := json.Marshal(v)
	must(w.t, err)
	return "{" + fields + string(raw[1:])
}

func (w *origin) tryJoin(p *webauthntest.Passkey, code string) resttest.Answer {
	w.t.Helper()
	body := w.withFields(`"invitation":"`+code+`","name":"Phone",`, p.Create(studioPage, w.challenge()))
	return w.as(nil, "POST", "/v1/login/passkey/join", body)
}

// joinWith returns the headers with the new session's cookie.
func (w *origin) joinWith(p *webauthntest.Passkey, code string) []string {
	w.t.Helper()
	return cookieOf(w.t, w.tryJoin(p, code))
}

func (w *origin) tryLogin(a webauthn.Assertion) resttest.Answer {
	w.t.Helper()
	return w.as(nil, "POST", "/v1/login/passkey/verify", w.withFields("", a))
}

func (w *origin) loginWith(p *webauthntest.Passkey) []string {
	w.t.Helper()
	return cookieOf(w.t, w.tryLogin(p.Get(studioPage, w.challenge())))
}

func (w *origin) wantRefused(what string, a resttest.Answer) {
	w.t.Helper()
	if a.StatusCode != 403 || a.Header.Get("Set-Cookie") != "" {
		w.t.Errorf("%s: %s %s", what, a.Status, a.Bytes)
	}
}

func (w *origin) addPasskey(cookie []string, p *webauthntest.Passkey) (id string) {
	w.t.Helper()
	return w.by(cookie, 201, "POST", "/v1/passkeys", w.withFields(`"name":"Laptop",`, p.Create(studioPage, w.challenge()))).ID
}

func (w *origin) idOf(cookie []string) string {
	w.t.Helper()
	return w.by(cookie, 200, "GET", "/v1/whoami", "").ID
}

func (w *origin) recoveryCode(by []string, member, body string) string {
	w.t.Helper()
	_, code, _ := strings.Cut(w.by(by, 201, "POST", "/v1/members/"+member+":recover", body).URL, "#invitation=")
	return code
}

func TestInvitedPersonSignsInWithAPasskey(t *testing.T) {
	w := open(t, cluster{})
	for name, p := range map[string]*webauthntest.Passkey{"Tess": webauthntest.New(), "Windows": webauthntest.NewRSA()} {
		code := w.invite(name, "editor")
		id := w.idOf(w.joinWith(p, code))
		w.wantRefused("a used invitation", w.tryJoin(webauthntest.New(), code))
		cookie := w.loginWith(p)
		if me := string(w.as(cookie, "GET", "/v1/whoami", "").Bytes); !strings.Contains(me, id) || strings.Contains(me, "wallet") {
			t.Errorf("%s is %s", name, me)
		}
		w.by(cookie, 201, "POST", "/v1/videos", `{"title":"A film"}`)
		w.by(cookie, 403, "GET", "/v1/members", "")
	}
	list := string(w.want(200, nil, "GET", "/v1/members?fields=wallet,passkeys", "").Bytes)
	if strings.Count(list, `"0x`+strings.Repeat("0", 40)+`"`) != 2 || strings.Count(list, `"passkeys":1`) != 2 {
		t.Errorf("members: %s", list)
	}
}

func TestOnlyAFreshAssertionFromTheStudioSignsIn(t *testing.T) {
	w, p := open(t, cluster{}), webauthntest.New()
	w.joinWith(p, w.invite("Tess", "owner"))

	good := p.Get(studioPage, w.challenge())
	cookieOf(t, w.tryLogin(good))
	w.wantRefused("a replay", w.tryLogin(good))

	// This edge has the studio's host name, so the relying party is the same.
	w.wantRefused("an edge's page", w.tryLogin(p.Get("https://yard.example", w.challenge())))
	w.wantRefused("an edge with a name of its own", w.tryLogin(p.Get("https://watch.yard.example:8443", w.challenge())))
	framed, unverified, forged := *p, *p, webauthntest.New()
	framed.InFrame = true
	unverified.Flags = webauthntest.Present
	forged.ID = p.ID
	w.wantRefused("in a frame", w.tryLogin(framed.Get(studioPage, w.challenge())))
	w.wantRefused("without a PIN", w.tryLogin(unverified.Get(studioPage, w.challenge())))
	w.wantRefused("another key with the same id", w.tryLogin(forged.Get(studioPage, w.challenge())))
	changed := w.challenge()
	changed[10]++
	w.wantRefused("a challenge that is not ours", w.tryLogin(p.Get(studioPage, changed)))

	// The claim page has the studio's address.
	viewer := w.tryLogin(webauthntest.New().Get(studioPage, w.challenge()))
	if w.wantRefused("a viewer's passkey", viewer); viewer.Problem(t).Type != "not-a-member" {
		t.Errorf("a viewer's passkey: %s", viewer.Bytes)
	}

	code := w.invite("Uma", "editor")
	atEdge := w.withFields(`"invitation":"`+code+`","name":"Phone",`, webauthntest.New().Create("https://yard.example", w.challenge()))
	w.wantRefused("a passkey that an edge's page created", w.as(nil, "POST", "/v1/login/passkey/join", atEdge))
	if a := w.tryJoin(forged, code); a.StatusCode != 409 {
		t.Errorf("a new member with the id of another's passkey: %s %s", a.Status, a.Bytes)
	}
	w.joinWith(webauthntest.New(), code) // the refusals have not used it up
}

// Password managers reset the counter, and disagree about whether a passkey is synced.
func TestPasskeySurvivesItsPasswordManagers(t *testing.T) {
	w, p := open(t, cluster{}), webauthntest.New()
	p.Counter = 7
	w.joinWith(p, w.invite("Tess", "editor"))
	p.Counter = 0
	w.loginWith(p)
	p.Flags &^= webauthntest.Synced
	w.loginWith(p)
}

func TestMemberAddsAndRemovesPasskeys(t *testing.T) {
	w, phone, laptop := open(t, cluster{}), webauthntest.New(), webauthntest.New()
	onPhone := w.joinWith(phone, w.invite("Tess", "analyst"))
	var list struct{ Passkeys []struct{ ID string } }
	must(t, json.Unmarshal(w.as(onPhone, "GET", "/v1/passkeys", "").Bytes, &list))
	phoneID := list.Passkeys[0].ID
	w.by(onPhone, 409, "DELETE", "/v1/passkeys/"+phoneID, "")

	laptopID := w.addPasskey(onPhone, laptop)
	onLaptop := w.loginWith(laptop)
	other := w.signIn(ada, w.invite("Ada", "owner"))
	w.by(other, 404, "DELETE", "/v1/passkeys/"+laptopID, "")

	w.by(onLaptop, 204, "DELETE", "/v1/passkeys/"+phoneID, "")
	w.by(onPhone, 401, "GET", "/v1/whoami", "")
	w.wantRefused("a removed passkey", w.tryLogin(phone.Get(studioPage, w.challenge())))
	if sessions := w.grants("kind=studio_session&created_by=member:" + w.idOf(onLaptop)); len(sessions) != 1 {
		t.Errorf("her sessions: %+v", sessions)
	}

	// Whoever has a wallet can do without.
	w.by(other, 204, "DELETE", "/v1/passkeys/"+w.addPasskey(other, webauthntest.New()), "")
	_, key := w.key(fullKey(""))
	w.by(key, 403, "POST", "/v1/passkeys", w.withFields(`"name":"Script",`, webauthntest.New().Create(studioPage, w.challenge())))
}

func TestRecoveryLinkReplacesLostPasskeys(t *testing.T) {
	w, lost, found := open(t, cluster{}), webauthntest.New(), webauthntest.New()
	owner := w.signIn(ada, w.invite("Ada", "owner"))
	stolen := w.joinWith(lost, w.invite("Tess", "editor"))
	id := w.idOf(stolen)
	w.by(stolen, 201, "POST", "/v1/upload_links", `{"title":"From a guest"}`)

	replaced := w.recoveryCode(owner, id, "{}")
	w.by(stolen, 401, "GET", "/v1/whoami", "")
	w.wantRefused("the lost passkey", w.tryLogin(lost.Get(studioPage, w.challenge())))
	code := w.recoveryCode(owner, id, "{}")
	w.wantRefused("an earlier link", w.tryJoin(found, replaced))
	w.wantRefused("a wallet", w.as(nil, "POST", "/v1/login/verify", `{"message":"`+bob+`","signature":"signed","invitation":"`+code+`"}`))
	if got := w.idOf(w.joinWith(found, code)); got != id {
		t.Errorf("she is back as %s, want %s", got, id)
	}
	w.wantRefused("a used link", w.tryJoin(webauthntest.New(), code))
	if links := w.grants("kind=upload_link"); len(links) != 1 {
		t.Errorf("what she made: %+v", links)
	}

	w.joinWith(webauthntest.New(), w.recoveryCode(owner, id, `{"keep_passkeys":true}`))
	w.loginWith(found)
}

func TestRecoveryLinkGivesNoMoreThanItsMakerMay(t *testing.T) {
	w := open(t, cluster{})
	w.signIn(bob, w.invite("Bob", "owner"))
	owner := w.signIn(ada, w.invite("Ada", "owner"))
	id := w.idOf(w.joinWith(webauthntest.New(), w.invite("Tess", "analyst")))
	_, key := w.key(`{"name":"people","scopes":["people:write","videos:read","sessions:read"]}`)
	w.by(key, 403, "POST", "/v1/members/"+w.idOf(owner)+":recover", "{}")

	code := w.recoveryCode(key, id, "{}")
	w.want(200, nil, "PATCH", "/v1/members/"+id, `{"role":"owner"}`)
	w.wantRefused("after a promotion", w.tryJoin(webauthntest.New(), code))

	code = w.recoveryCode(owner, id, "{}")
	if links := w.grants("kind=recovery_link"); len(links) != 1 {
		t.Errorf("grants: %+v", links)
	}
	w.want(204, nil, "DELETE", "/v1/members/"+w.idOf(owner), "")
	w.wantRefused("after its maker's removal", w.tryJoin(webauthntest.New(), code))
}

func TestRevokingSomebodyEndsThePasskeysThatTheirRecoveryLinksMade(t *testing.T) {
	w, own, planted, second := open(t, cluster{}), webauthntest.New(), webauthntest.New(), webauthntest.New()
	tess := w.idOf(w.joinWith(own, w.invite("Tess", "owner")))
	leaving := w.signIn(ada, w.invite("Ada", "owner"))
	leaver := w.idOf(leaving)
	asTess := w.joinWith(planted, w.recoveryCode(leaving, tess, `{"keep_passkeys":true}`))
	w.addPasskey(asTess, second)
	w.want(204, nil, "DELETE", "/v1/members/"+leaver, "")

	left := w.grants("kind=recovered_passkey&created_by=member:" + leaver)
	if len(left) != 2 {
		t.Fatalf("what she has left behind: %+v", left)
	}
	_, key := w.key(`{"name":"people","scopes":["people:write","people:read"]}`)
	w.by(key, 403, "DELETE", "/v1/grants/recovered_passkey/"+left[0].ID, "")
	w.want(200, nil, "POST", "/v1/grants:revoke", `{"created_by":"member:`+leaver+`"}`)
	w.by(asTess, 401, "GET", "/v1/whoami", "")
	w.wantRefused("the planted passkey", w.tryLogin(planted.Get(studioPage, w.challenge())))
	w.wantRefused("the one that it added", w.tryLogin(second.Get(studioPage, w.challenge())))
	w.loginWith(own)
}
