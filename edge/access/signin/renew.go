package signin

import (
	"context"
	"net/http"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
)

// elsewhereTTL is how long a viewer whom a full edge turned away can open the video at another one.
const elsewhereTTL = time.Minute

// extendWait is how long a new session waits for an origin to extend a voucher. If none does, a later session renews the
// login.
const extendWait = time.Second

// Renewed is a login with a new end. A page that uses cookies already has it.
type Renewed struct {
	Token     string    `json:"token"`
	ExpiresAt time.Time `json:"expires_at"`
}

// Renew prolongs the login of a viewer who has opened a session, once half of its time is over. It
// returns nil if the login keeps its end.
//
// Only a token that was signed with the cluster's newest secret is renewed, so that a removed node
// cannot prolong the logins that it has seen.
func (s *Service) Renew(w http.ResponseWriter, r *http.Request) *Renewed {
	if s.Longest == nil {
		return nil
	}
	old, err := s.token(r, cookieName)
	if err != nil {
		return nil
	}
	now := time.Now()
	v, signedIn, current, err := s.Tokens.read(old, now)
	until, due := renewal(v, signedIn, now, s.Tokens.ttl, s.Longest())
	if err != nil || !current || !due {
		return nil
	}
	if !v.Voucher.IsZero() {
		ctx, cancel := context.WithTimeout(r.Context(), extendWait)
		defer cancel()
		if err := s.Vouchers.Extend(ctx, v.Voucher, until); err != nil {
			s.Log.Warn("login not renewed", zap.String("wallet", v.Wallet.Short()), zap.Error(err))
			return nil
		}
	}
	token, expires, err := s.Tokens.issue(v, now, until)
	if err != nil {
		s.Log.Error("login not renewed", zap.Error(err))
		return nil
	}
	if r.Header.Get("Authorization") == "" || s.hasCookieOf(r, v.Login) {
		http.SetCookie(w, cookie(token, expires))
	}
	return &Renewed{Token: token, ExpiresAt: expires.UTC()}
}

// LoginEnd returns when the login of a request's viewer ends, once Renew has been called.
func (s *Service) LoginEnd(r *http.Request, v model.Viewer) time.Time {
	token, err := s.token(r, cookieName)
	if err != nil {
		return v.Until
	}
	now := time.Now()
	of, signedIn, current, err := s.Tokens.read(token, now)
	if err != nil || of.Login != v.Login || !current {
		return v.Until
	}
	var longest time.Duration
	if s.Longest != nil {
		longest = s.Longest()
	}
	return loginEnd(v, signedIn, now, s.Tokens.ttl, longest)
}

// loginEnd is LoginEnd for a token of the newest secret. A token of Elsewhere ends long before its login does.
func loginEnd(v model.Viewer, signedIn, now time.Time, ttl, longest time.Duration) time.Time {
	if until, due := renewal(v, signedIn, now, ttl, longest); due && v.Voucher.IsZero() { // extending a voucher may fail
		return until
	}
	if first := signedIn.Add(ttl); v.Video != "" && first.After(v.Until) {
		return first
	}
	return v.Until
}

// hasCookieOf reports whether a request with a bearer token also has the cookie of the same login, as
// from the page on which the viewer signed in.
func (s *Service) hasCookieOf(r *http.Request, login model.LoginID) bool {
	c, err := r.Cookie(cookieName)
	if err != nil || s.refuseForeignPage(r) != nil {
		return false
	}
	v, err := s.Tokens.Check(c.Value, time.Now())
	return err == nil && v.Login == login
}

// renewal returns the new end of a login, and whether it is time to renew it. A login that opens
// one video is never renewed: the wallet's owner may not be there.
func renewal(v model.Viewer, signedIn, now time.Time, ttl, longest time.Duration) (until time.Time, due bool) {
	until = now.Add(ttl)
	if last := signedIn.Add(longest); until.After(last) {
		until = last
	}
	// The last renewal may be short, but not so short that each session would renew the login.
	due = v.Video == "" && !signedIn.IsZero() && v.Until.Sub(now) < ttl/2 && until.Sub(v.Until) >= ttl/24
	return until, due
}

// Elsewhere returns a token with which the viewer of a request can open one video at another edge,
// without signing in there. It is empty if the viewer is not signed in.
func (s *Service) Elsewhere(v model.Viewer, video model.VideoID) string {
	if v.Wallet.IsZero() {
		return ""
	}
	now := time.Now()
	v.Video = video
	token, _, err := s.Tokens.issue(v, now, now.Add(elsewhereTTL))
	if err != nil {
		s.Log.Error("token for another edge not issued", zap.Error(err))
		return ""
	}
	return token
}
