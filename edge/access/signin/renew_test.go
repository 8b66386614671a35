package signin

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

func TestLoginIsRenewedInItsSecondHalfUntilItsLongestLife(t *testing.T) {
	const ttl, longest = 12 * time.Hour, 7 * 24 * time.Hour
	signed := time.Date(2026, 3, 4, 5, 6, 7, 0, time.UTC)
	at := func(d time.Duration) time.Time { return signed.Add(d) }
	for name, c := range map[string]struct {
		viewer model.Viewer
		now    time.Time
		until  time.Time
		due    bool
	}{
		"after an hour":               {model.Viewer{Until: at(ttl)}, at(time.Hour), at(13 * time.Hour), false},
		"after seven hours":           {model.Viewer{Until: at(ttl)}, at(7 * time.Hour), at(19 * time.Hour), true},
		"close to the longest life":   {model.Viewer{Until: at(longest - 5*time.Hour)}, at(longest - 10*time.Hour), at(longest), true},
		"at the longest life":         {model.Viewer{Until: at(longest)}, at(longest - time.Hour), at(longest), false},
		"for one video":               {model.Viewer{Until: at(ttl), Video: "v"}, at(7 * time.Hour), at(19 * time.Hour), false},
		"beyond a life made shorter":  {model.Viewer{Until: at(longest + time.Hour)}, at(longest - time.Hour), at(longest), false},
		"of a release without proofs": {model.Viewer{Until: at(ttl)}, at(7 * time.Hour), time.Time{}, false},
	} {
		from := signed
		if c.until.IsZero() {
			from = time.Time{}
		}
		until, due := renewal(c.viewer, from, c.now, ttl, longest)
		if due != c.due || !c.until.IsZero() && !until.Equal(c.until) {
			t.Errorf("%s: until %v, due %t; want %v, %t", name, until, due, c.until, c.due)
		}
	}
}

type nobodySignedOut struct{ Sessions }

func (nobodySignedOut) SignedOut(model.LoginID) bool { return false }

// vouchers records until when a voucher was kept.
type vouchers struct {
	Vouchers
	until time.Time
}

func (v *vouchers) Extend(_ context.Context, _ model.VoucherID, until time.Time) error {
	v.until = until
	return nil
}

// service returns a Service with the secrets of a file, whose viewers signed in some hours ago.
func service(t *testing.T, signedIn time.Time, lines ...string) *Service {
	t.Helper()
	path := filepath.Join(t.TempDir(), "cluster.secret")
	if err := os.WriteFile(path, []byte(strings.Join(lines, "\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	store, err := secret.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	tokens, err := NewTokens(store.Keys("viewer token"), 12*time.Hour, func(v model.Viewer) (model.SignIn, error) {
		return model.SignIn{Wallet: v.Wallet, At: signedIn, Until: signedIn.Add(5 * time.Minute)}, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(Config{Tokens: tokens, Sessions: nobodySignedOut{}, Vouchers: &vouchers{}, Longest: func() time.Duration { return 7 * 24 * time.Hour }, Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// renew opens a session with a token, as a cookie or as a bearer token.
func renew(s *Service, token string, bearer bool) (*Renewed, string) {
	r, w := httptest.NewRequest(http.MethodPost, "https://watch.example/v1/videos/v/sessions", nil), httptest.NewRecorder()
	if bearer {
		r.Header.Set("Authorization", "Bearer "+token)
	} else {
		r.AddCookie(&http.Cookie{Name: "streamgate", Value: token})
	}
	out := s.Renew(w, r)
	return out, w.Header().Get("Set-Cookie")
}

func TestRenewedLoginStaysTheSameLogin(t *testing.T) {
	signedIn := time.Now().Add(-8 * time.Hour)
	s := service(t, signedIn, strings.Repeat("a1", 32))
	old, _, err := s.Tokens.Issue(model.Viewer{Wallet: model.Wallet{1}, Voucher: model.VoucherID{2}, Signed: "login"}, signedIn)
	if err != nil {
		t.Fatal(err)
	}
	for _, bearer := range []bool{false, true} {
		got, cookie := renew(s, old, bearer)
		if got == nil || time.Until(got.ExpiresAt) < 11*time.Hour || strings.Contains(cookie, "streamgate=") == bearer {
			t.Fatalf("bearer %t: %+v, cookie %q", bearer, got, cookie)
		}
		before, err1 := s.Tokens.Check(old, time.Now())
		after, err2 := s.Tokens.Check(got.Token, time.Now())
		if err1 != nil || err2 != nil || before.Login != after.Login || before.Voucher != after.Voucher {
			t.Errorf("%+v, %v; %+v, %v", before, err1, after, err2)
		}
		if kept := s.Vouchers.(*vouchers).until; kept.Before(after.Until) {
			t.Errorf("the voucher is kept until %v, the login until %v", kept, after.Until)
		}
		if again, _ := renew(s, got.Token, bearer); again != nil {
			t.Errorf("renewed again at once: %+v", again)
		}
	}
}

func TestPageThatUsesTheTokenKeepsItsCookieToo(t *testing.T) {
	signedIn := time.Now().Add(-8 * time.Hour)
	s := service(t, signedIn, strings.Repeat("a1", 32))
	issue := func() string {
		token, _, err := s.Tokens.Issue(model.Viewer{Wallet: model.Wallet{1}, Signed: "login"}, signedIn)
		if err != nil {
			t.Fatal(err)
		}
		return token
	}
	for site, want := range map[string]bool{"same-origin": true, "cross-site": false} {
		r, w := httptest.NewRequest(http.MethodPost, "https://watch.example/v1/videos/v/sessions", nil), httptest.NewRecorder()
		r.Header.Set("Authorization", "Bearer "+issue())
		r.Header.Set("Sec-Fetch-Site", site)
		r.AddCookie(&http.Cookie{Name: "streamgate", Value: issue()})
		if got := s.Renew(w, r); got == nil || (w.Header().Get("Set-Cookie") != "") != want {
			t.Errorf("%s: %+v, cookie %q", site, got, w.Header().Get("Set-Cookie"))
		}
	}
}

// A removed node has the former secret and the logins that it saw. If another edge renewed them, it
// could watch for longer.
func TestLoginsOfAFormerSecretAreNotRenewed(t *testing.T) {
	signedIn := time.Now().Add(-8 * time.Hour)
	former, current := strings.Repeat("a1", 32), strings.Repeat("b2", 32)
	old, _, err := service(t, signedIn, former).Tokens.Issue(model.Viewer{Wallet: model.Wallet{1}, Signed: "login"}, signedIn)
	if err != nil {
		t.Fatal(err)
	}
	s := service(t, signedIn, current, former)
	if _, err := s.Tokens.Check(old, time.Now()); err != nil {
		t.Fatalf("the login is still valid: %v", err)
	}
	if got, cookie := renew(s, old, false); got != nil || cookie != "" {
		t.Errorf("renewed: %+v, %q", got, cookie)
	}
}

func TestTokenForOneVideoIsNoLogin(t *testing.T) {
	s := service(t, time.Now(), strings.Repeat("a1", 32))
	token := s.Elsewhere(model.Viewer{Wallet: model.Wallet{1}, Voucher: model.VoucherID{2}, Signed: "login"}, "v1")
	r := httptest.NewRequest(http.MethodPost, "https://watch.example/", nil)
	r.Header.Set("Authorization", "Bearer "+token)
	if v, err := s.ViewerOf(r, "v1"); err != nil || v.Video != "v1" || v.Voucher != (model.VoucherID{2}) || time.Until(v.Until) > time.Minute {
		t.Errorf("%+v, %v", v, err)
	}
	if _, err := s.ViewerOf(r, "v2"); err == nil {
		t.Error("opens another video")
	}
	if _, err := s.Viewer(r); err == nil {
		t.Error("counts as a login")
	}
	if got := s.Elsewhere(model.Viewer{}, "v1"); got != "" {
		t.Errorf("somebody who is not signed in got %q", got)
	}
}

// silentVouchers is an origin that does not answer.
type silentVouchers struct{ Vouchers }

func (silentVouchers) Extend(ctx context.Context, _ model.VoucherID, _ time.Time) error {
	<-ctx.Done()
	return ctx.Err()
}

func TestSessionOfAContractAccountDoesNotWaitForAnOriginToRenewItsLogin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		begun := time.Now()
		signedIn := begun.Add(-8 * time.Hour)
		s := service(t, signedIn, strings.Repeat("a1", 32))
		s.Vouchers = silentVouchers{}
		token, _, err := s.Tokens.Issue(model.Viewer{Wallet: model.Wallet{1}, Voucher: model.VoucherID{2}, Signed: "login"}, signedIn)
		if got, _ := renew(s, token, true); err != nil || got != nil || time.Since(begun) != extendWait {
			t.Errorf("renewed %+v after %v: %v", got, time.Since(begun), err)
		}
	})
}
