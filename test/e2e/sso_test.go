package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/account/oidc/oidctest"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// ssoBrowser keeps cookies, and collects every secret that passes through it.
type ssoBrowser struct {
	t       *testing.T
	client  http.Client
	origin  string
	secrets []string
}

func (b *ssoBrowser) post(path string, in any) harness.Answer {
	b.t.Helper()
	body, err := json.Marshal(in)
	noError(b.t, err)
	resp, err := b.client.Post(b.origin+path, "application/json", bytes.NewReader(body))
	noError(b.t, err)

	for _, c := range resp.Cookies() {
		if c.Value != "" {
			b.secrets = append(b.secrets, c.Value)
		}
	}
	a, err := harness.ReadAnswer(resp)
	noError(b.t, err)
	return a
}

func (b *ssoBrowser) signIn(idp *oidctest.Provider, invitation string, claims oidctest.Claims) harness.Answer {
	b.t.Helper()
	var to struct{ URL string }
	noError(b.t, json.Unmarshal(b.post("/v1/login/sso/begin", map[string]string{"invitation": invitation}).Body, &to))
	answer := idp.Authorize(to.URL, claims)
	b.secrets = append(b.secrets, answer.Code, answer.State)

	page, err := b.client.Get(b.origin + "/sso?" + url.Values{"code": {answer.Code}, "state": {answer.State}}.Encode())
	noError(b.t, err)
	noError(b.t, page.Body.Close())
	return b.post("/v1/login/sso/finish", answer)
}

func TestSingleSignOnLogsNoSecretAndReportsAnExpiredOne(t *testing.T) {
	slow(t)
	s, idp := own(t), oidctest.Start(t)
	s.Reconfigure(t, "origin-1", func(c harness.Settings) {
		c.Section("origin")["sso"] = idp.Settings()
		c.Section("log")["level"] = "debug"
	})

	var invited struct{ URL string }
	noError(t, s.Creator(t).Call(t.Context(), http.MethodPost, "/v1/invitations", map[string]string{"name": "Ada", "role": "owner"}, &invited))
	_, invitation, _ := strings.Cut(invited.URL, "#invitation=")

	const tokenHeader, email = "eyJhbGciOiJSUzI1NiIs", "ada@school.example"
	jar, err := cookiejar.New(nil)
	noError(t, err)
	b := &ssoBrowser{t: t, client: http.Client{Transport: s.HTTP().Transport, Jar: jar}, origin: s.Origin,
		secrets: []string{oidctest.Secret, url.QueryEscape(oidctest.Secret), invitation, tokenHeader, email}}
	expect := func(status int, a harness.Answer) {
		t.Helper()
		if a.Status != status {
			t.Errorf("got %d %s, want %d", a.Status, a.Body, status)
		}
	}

	expect(http.StatusOK, b.signIn(idp, invitation, oidctest.Claims{"sub": email, "email": email}))
	expect(http.StatusForbidden, b.signIn(idp, "", oidctest.Claims{"sub": email, "aud": "wiki"}))
	expect(http.StatusForbidden, b.signIn(idp, "", oidctest.Claims{"sub": "another", "email": email}))
	idp.Secret = "the next one"
	expect(http.StatusServiceUnavailable, b.signIn(idp, "", oidctest.Claims{"sub": email}))

	var checks, audit json.RawMessage
	wait.Eventually(t, "the check fails", func(ctx context.Context) error {
		if err := s.Creator(t).Call(ctx, http.MethodGet, "/v1/checks", nil, &checks); err != nil {
			return err
		}
		if !bytes.Contains(checks, []byte("invalid_client")) {
			return fmt.Errorf("the checks are %s", checks)
		}
		return nil
	})
	noError(t, s.Creator(t).Call(t.Context(), http.MethodGet, "/v1/audit", nil, &audit))
	log, err := os.ReadFile(filepath.Join(s.Data, "logs", "origin-1.log"))
	noError(t, err)
	if !bytes.Contains(log, []byte(`"/sso"`)) {
		t.Error("the log lacks the request that had the code")
	}

	for where, text := range map[string][]byte{"the log": log, "the audit log": audit, "the checks": checks} {
		for _, secret := range b.secrets {
			if bytes.Contains(text, []byte(secret)) {
				t.Errorf("%s has %q", where, secret)
			}
		}
	}
}
