package oidc_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/origin/account/oidc"
	"github.com/streamgate/streamgate/origin/account/oidc/oidctest"
)

type claims = oidctest.Claims

type nonces map[string]bool

func (n nonces) Consume(_ context.Context, nonce string, _ time.Time) error {
	if n[nonce] {
		return fault.New("test", fault.Conflict, "used")
	}
	n[nonce] = true
	return nil
}

// world is an origin and its provider, with one clock.
type world struct {
	*oidc.Provider
	t    *testing.T
	idp  *oidctest.Provider
	now  time.Time
	used nonces
}

func start(t *testing.T, changes ...func(*world, *oidc.Config)) *world {
	w := &world{t: t, idp: oidctest.Start(t), now: time.Now(), used: nonces{}}
	w.idp.Now = func() time.Time { return w.now }
	cfg := oidc.Config{SSO: w.idp.Settings(), PublicURL: "https://studio.example/", Keys: secret.Fixed(bytes.Repeat([]byte{1}, 32)),
		Nonces: w.used, Now: w.idp.Now}
	for _, change := range changes {
		change(w, &cfg)
	}

	var err error
	w.Provider, err = oidc.New(cfg)
	must(t, err)
	return w
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (w *world) wait(d time.Duration) { w.now = w.now.Add(d) }

func (w *world) begin(prompt bool) (address, sealed string) {
	w.t.Helper()
	address, sealed, err := w.Begin(w.t.Context(), oidc.Purpose{}, prompt)
	must(w.t, err)
	return address, sealed
}

func (w *world) finish(sealed string, answer oidc.Answer) (oidc.Account, error) {
	account, _, err := w.Finish(w.t.Context(), sealed, answer)
	return account, err
}

func (w *world) signIn(c claims) (oidc.Account, error) {
	w.t.Helper()
	address, sealed := w.begin(false)
	return w.finish(sealed, w.idp.Authorize(address, c))
}

func wantError(t *testing.T, err error, kind fault.Kind, text string) {
	t.Helper()
	if err == nil || fault.KindOf(err) != kind || !strings.Contains(err.Error(), text) {
		t.Errorf("got %v, want %s with %q", err, kind, text)
	}
}

var ada = claims{"sub": "ada"}

func TestAccountNeedsNoEmailAndComesWithItsPurpose(t *testing.T) {
	w := start(t)
	began, purpose := w.now, oidc.Purpose{Invitation: "the-invitation"}
	address, sealed, err := w.Begin(t.Context(), purpose, false)
	must(t, err)

	u, err := url.Parse(address)
	must(t, err)
	if q := u.Query(); q.Get("redirect_uri") != "https://studio.example/sso" || q.Get("scope") != "openid email" || q.Has("prompt") {
		t.Errorf("the request is %s", address)
	}
	raw, _ := base64.RawURLEncoding.DecodeString(sealed)
	if strings.Contains(address+string(raw), purpose.Invitation) {
		t.Error("the invitation can be read")
	}

	w.wait(9 * time.Minute)
	account, got, err := w.Finish(t.Context(), sealed, w.idp.Authorize(address, claims{"sub": "ada", "email_verified": false}))
	must(t, err)
	if account.Issuer != w.idp.URL || account.Subject != "ada" || account.Label != "ada" || !account.AskedAt.Equal(began) || got != purpose {
		t.Errorf("got %+v for %+v", account, got)
	}
}

func TestWrongTokensAreRefused(t *testing.T) {
	w := start(t)
	for _, c := range []struct {
		name   string
		claims claims
		says   string
	}{
		{"another nonce", claims{"sub": "ada", "nonce": "other"}, "another sign-in"},
		{"no nonce", claims{"sub": "ada", "nonce": nil}, "another sign-in"},
		{"another audience", claims{"sub": "ada", "aud": "wiki"}, "audience"},
		{"another party", claims{"sub": "ada", "aud": []string{"wiki", oidctest.ClientID}, "azp": "wiki"}, "another application"},
		{"a party that is no string", claims{"sub": "ada", "azp": []string{"wiki"}}, "another application"},
		{"another issuer", claims{"sub": "ada", "iss": "https://other.example"}, "different provider"},
		{"expired", claims{"sub": "ada", "exp": w.now.Unix() - 1}, "expired"},
		{"no subject", claims{"email": "ada@example.org"}, "no subject"},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := w.signIn(c.claims)
			wantError(t, err, fault.Forbidden, c.says)
		})
	}
	if len(w.used) > 0 {
		t.Error("a refused attempt was stored")
	}
}

func TestForgedSignaturesAreRefused(t *testing.T) {
	encode := base64.RawURLEncoding.EncodeToString
	for name, forge := range map[string]func(parts []string){
		"no algorithm": func(parts []string) { parts[0], parts[2] = encode([]byte(`{"alg":"none"}`)), "" },
		"another subject": func(parts []string) {
			payload, _ := base64.RawURLEncoding.DecodeString(parts[1])
			parts[1] = encode(bytes.Replace(payload, []byte(`"ada"`), []byte(`"bob"`), 1))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, isInner := start(t), false
			w.idp.Before = func(out http.ResponseWriter, r *http.Request) bool {
				if r.URL.Path != "/token" || isInner {
					return false
				}
				isInner = true
				honest := httptest.NewRecorder()
				w.idp.ServeHTTP(honest, r)

				var tokens map[string]string
				_ = json.Unmarshal(honest.Body.Bytes(), &tokens)
				parts := strings.Split(tokens["id_token"], ".")
				forge(parts)
				tokens["id_token"] = strings.Join(parts, ".")
				out.Header().Set("Content-Type", "application/json")
				return json.NewEncoder(out).Encode(tokens) == nil
			}

			_, err := w.signIn(ada)
			wantError(t, err, fault.Forbidden, "ID token is not valid")
		})
	}
}

func TestAnswerWorksOnceAndOnlyForItsAttempt(t *testing.T) {
	w := start(t)
	address, sealed := w.begin(false)
	otherAddress, otherSealed := w.begin(false)
	answer := w.idp.Authorize(address, ada)

	for name, cookie := range map[string]string{"no cookie": "", "another attempt": otherSealed, "a changed one": "AAAA" + sealed[4:]} {
		if _, err := w.finish(cookie, answer); fault.KindOf(err) != fault.Forbidden {
			t.Errorf("%s: %v", name, err)
		}
	}
	_, err := w.finish(sealed, oidc.Answer{State: "wrong", Code: answer.Code})
	wantError(t, err, fault.Forbidden, "another browser")
	if w.idp.Redeemed() > 0 {
		t.Error("a code was sent without the right state")
	}

	// PKCE: a stolen code does not fit the thief's own attempt.
	stolen := w.idp.Authorize(otherAddress, ada)
	stolen.Code = w.idp.Authorize(address, ada).Code
	_, err = w.finish(otherSealed, stolen)
	wantError(t, err, fault.Forbidden, "invalid_grant")

	_, err = w.finish(sealed, answer)
	must(t, err)
	_, err = w.finish(sealed, answer)
	wantError(t, err, fault.Forbidden, "invalid_grant")
	if strings.Contains(err.Error(), answer.Code) {
		t.Errorf("the error has the code: %v", err)
	}
	if problem := w.Health().Problem; problem != "" {
		t.Errorf("a stranger's code fails the check: %s", problem)
	}
}

func TestReusedCodeIsRefusedEvenIfTheProviderAcceptsIt(t *testing.T) {
	w := start(t)
	w.idp.ReusesCodes = true
	address, sealed := w.begin(false)
	answer := w.idp.Authorize(address, ada)

	_, err := w.finish(sealed, answer)
	must(t, err)
	_, err = w.finish(sealed, answer)
	wantError(t, err, fault.Forbidden, "was used")
}

func TestAttemptExpires(t *testing.T) {
	w := start(t)
	address, sealed := w.begin(false)
	w.wait(oidc.AttemptLife)
	_, err := w.finish(sealed, w.idp.Authorize(address, ada))
	wantError(t, err, fault.Forbidden, "expired")
}

func TestProvidersRefusalIsShownOnlyWithTheRightState(t *testing.T) {
	w := start(t)
	address, sealed := w.begin(false)
	answer := oidc.Answer{State: "wrong", Error: "access_denied", Description: "Not assigned\r\nto this app."}
	_, err := w.finish(sealed, answer)
	wantError(t, err, fault.Forbidden, "another browser")

	answer.State = w.idp.Authorize(address, ada).State
	_, err = w.finish(sealed, answer)
	wantError(t, err, fault.Forbidden, "Not assigned to this app. (access_denied)")
}

func TestRotatedSigningKeyWorksAtOnce(t *testing.T) {
	w := start(t)
	for range 3 {
		_, err := w.signIn(ada)
		must(t, err)
		w.idp.RotateKey()
	}
}

func TestRequiredClaim(t *testing.T) {
	for _, c := range []struct {
		required string
		value    any
		want     bool
	}{
		{"org=example.org", "example.org", true},
		{"org = example.org", "example.org", true},
		{"org=example.org", "notexample.org", false},
		{"org=example.org", nil, false},
		{"org=<nil>", nil, false},
		{"org=video", []string{"staff", "video"}, true},
		{"org=video", []string{"staff", "video-old"}, false},
		{"org=true", true, true},
		{"org=12345678", 12345678, true},
	} {
		w := start(t, func(_ *world, cfg *oidc.Config) { cfg.RequiredClaim = c.required })
		if _, err := w.signIn(claims{"sub": "ada", "org": c.value}); (err == nil) != c.want {
			t.Errorf("%s with %v: %v", c.required, c.value, err)
		}
	}
}

func TestOnlyAFreshAuthenticationShowsPresence(t *testing.T) {
	w := start(t)
	for _, c := range []struct {
		name         string
		prompt, want bool
		claims       claims
	}{
		{"the provider's session", false, false, ada},
		{"asked again", true, true, ada},
		{"the prompt was ignored", true, false, claims{"sub": "ada", "auth_time": w.now.Add(-time.Hour).Unix()}},
		{"the prompt was removed from the address", true, false, claims{"sub": "ada", "auth_time": nil}},
	} {
		address, sealed := w.begin(c.prompt)
		account, err := w.finish(sealed, w.idp.Authorize(address, c.claims))
		if err != nil || account.IsPresent != c.want {
			t.Errorf("%s: %+v, %v", c.name, account, err)
		}
	}
}

// inProcess answers all requests with a handler, whatever their host.
type inProcess struct{ http.Handler }

func (h inProcess) RoundTrip(r *http.Request) (*http.Response, error) {
	answer := httptest.NewRecorder()
	h.ServeHTTP(answer, r)
	return answer.Result(), nil
}

func TestGoogleListsAccountsAndPrivateOnesAreRefused(t *testing.T) {
	w := start(t, func(w *world, cfg *oidc.Config) {
		w.idp.Issuer = conf.GoogleIssuer
		cfg.Issuer = conf.GoogleIssuer
		cfg.RequiredClaim = "hd=Example.org"
		cfg.Transport = inProcess{w.idp}
	})

	address, sealed := w.begin(true)
	for _, want := range []string{"prompt=select_account", "hd=example.org", "scope=openid+email"} {
		if !strings.Contains(address, want) {
			t.Errorf("%s lacks %s", address, want)
		}
	}
	account, err := w.finish(sealed, w.idp.Authorize(address, claims{"sub": "1", "hd": "example.org", "iss": "accounts.google.com"}))
	if err != nil || !account.IsPresent || account.Issuer != conf.GoogleIssuer {
		t.Errorf("%+v, %v", account, err)
	}

	_, err = w.signIn(claims{"sub": "2", "email": "ada@example.org", "email_verified": true})
	wantError(t, err, fault.Forbidden, "lacks hd=")
}

func FuzzFinishRefusesWhatItDidNotSeal(f *testing.F) {
	p, err := oidc.New(oidc.Config{Keys: secret.Fixed(bytes.Repeat([]byte{1}, 32))})
	if err != nil {
		f.Fatal(err)
	}
	f.Add("", "")
	f.Add(strings.Repeat("A", 64), "state")

	f.Fuzz(func(t *testing.T, sealed, state string) {
		_, _, err := p.Finish(t.Context(), sealed, oidc.Answer{State: state, Code: "code"})
		wantError(t, err, fault.Forbidden, "another browser")
	})
}
