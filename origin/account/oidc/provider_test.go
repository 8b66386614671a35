package oidc_test

import (
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/account/oidc"
)

func TestSecretGoesInTheBodyIfTheProviderWantsThat(t *testing.T) {
	w := start(t)
	w.idp.Document = claims{"token_endpoint_auth_methods_supported": []string{"client_secret_post"}}
	_, err := w.signIn(ada)
	must(t, err)
}

func TestExpiredSecretIsReportedUntilItIsReplaced(t *testing.T) {
	w := start(t)
	must(t, w.Try(t.Context()))
	w.idp.Secret = "the next one"

	before := w.idp.Redeemed()
	_, err := w.signIn(ada)
	wantError(t, err, fault.Unavailable, "The secret … has expired. (invalid_client)")
	if sent := w.idp.Redeemed() - before; sent != 1 {
		t.Errorf("the code was sent %d times", sent)
	}
	if problem := w.Health().Problem; !strings.Contains(problem, "has expired") {
		t.Errorf("the check says %q", problem)
	}
	wantError(t, w.Try(t.Context()), fault.Unavailable, "invalid_client")

	must(t, os.WriteFile(w.Settings().ClientSecretFile, []byte("the next one\n"), 0o600))
	if problem := w.Health().Problem; problem != "" {
		t.Errorf("with a new secret, the check says %q", problem)
	}
	_, err = w.signIn(ada)
	must(t, err)
}

func TestDeadProviderIsReportedAndAskedRarely(t *testing.T) {
	w, asked := start(t), 0
	if !w.Health().Untried {
		t.Error("New has contacted the provider")
	}
	w.idp.Before = func(out http.ResponseWriter, _ *http.Request) bool {
		asked++
		http.Error(out, strings.Repeat("<p>10.0.0.7 is down</p>\n", 1000), http.StatusBadGateway)
		return true
	}

	for range 20 {
		_, _, err := w.Begin(t.Context(), oidc.Purpose{}, false)
		if fault.KindOf(err) != fault.Unavailable || strings.Contains(fault.Public(err), "10.0.0.7") {
			t.Fatalf("a stranger reads %q", fault.Public(err))
		}
	}
	if problem := w.Health().Problem; asked != 1 || !strings.Contains(problem, "502") || len(problem) > 400 {
		t.Errorf("after %d requests, the check says %q", asked, problem)
	}

	w.idp.Before = nil
	w.wait(time.Minute)
	_, err := w.signIn(ada)
	must(t, err)
	if health := w.Health(); health != (oidc.Health{}) {
		t.Errorf("after the repair: %+v", health)
	}
}

func TestWrongConfigurationsNameTheCause(t *testing.T) {
	slash := start(t, func(_ *world, cfg *oidc.Config) { cfg.Issuer += "/" })
	wantError(t, slash.Try(t.Context()), fault.Unavailable, `/", but the provider calls itself "`+slash.idp.URL+`"`)

	script := start(t)
	script.idp.Document = claims{"authorization_endpoint": "javascript:alert(1)"}
	wantError(t, script.Try(t.Context()), fault.Unavailable, "not https://")

	missing := start(t, func(_ *world, cfg *oidc.Config) { cfg.ClientSecretFile += ".gone" })
	wantError(t, missing.Try(t.Context()), fault.Unavailable, "client_secret_file")

	moved := start(t)
	moved.idp.Before = func(out http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path == "/token" {
			http.Redirect(out, r, "/elsewhere", http.StatusTemporaryRedirect)
		}
		return r.URL.Path == "/token"
	}
	wantError(t, moved.Try(t.Context()), fault.Unavailable, "redirect was not followed")
}

func TestPrivateCertificateNeedsItsCAFile(t *testing.T) {
	for _, hasFile := range []bool{false, true} {
		w := start(t, func(w *world, cfg *oidc.Config) {
			secure := httptest.NewTLSServer(w.idp)
			t.Cleanup(secure.Close)
			w.idp.Issuer = secure.URL
			cfg.Issuer = secure.URL
			if hasFile {
				cfg.CAFile = filepath.Join(t.TempDir(), "ca.pem")
				must(t, os.WriteFile(cfg.CAFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secure.Certificate().Raw}), 0o600))
			}
		})

		if err := w.Try(t.Context()); (err == nil) != hasFile {
			t.Errorf("with a file: %t; %v", hasFile, err)
		}
	}
}
