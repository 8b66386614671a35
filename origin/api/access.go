package api

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// protect wraps a handler with the check of the caller, the Idempotency-Key and the audit line.
func (s *Server) protect(r rest.Route) rest.Handler { return s.protectFor(r, s.authenticate) }

func (s *Server) protectFor(r rest.Route, authenticate authenticator) rest.Handler {
	inner := r.Handle
	if r.Action != "" {
		inner = s.audited(r.Action, inner)
	}
	if r.Action != "" && !r.Stream && !r.Secret {
		inner = s.once(inner, jsonFingerprint)
	}
	return func(w http.ResponseWriter, req *http.Request) error {
		who, err := authenticate(w, req)
		if err != nil {
			if fault.KindOf(err) == fault.Unauthorized {
				w.Header().Set("WWW-Authenticate", `Bearer realm="streamgate"`)
			}
			return err
		}
		if err := needScope(who, r.Scope); err != nil {
			return err
		}
		if who.Test {
			if err := s.checkTest(r, req); err != nil {
				return err
			}
		}
		ctx := account.WithCaller(req.Context(), who)
		ctx = etag.WithRequest(ctx, req)
		if r.Stream && who.Kind != account.Admin {
			var done func()
			ctx, done = s.whileAllowed(ctx, r, req, authenticate)
			defer done()
		}
		if left, hasDeadline := s.Accounts.TimeLeft(who); hasDeadline && r.Stream {
			var cancel func()
			ctx, cancel = context.WithTimeout(ctx, left)
			defer cancel()
		}
		return inner(w, req.WithContext(ctx))
	}
}

// needScope fails with Forbidden unless the caller has a scope.
func needScope(who account.Caller, scope string) error {
	const op = "origin/api.protect"
	switch {
	case who.May(scope):
		return nil
	case scope == account.Owners:
		return fault.New(op, fault.Forbidden, "%s may not do this: only owners and the admin token may", who)
	}
	return fault.New(op, fault.Forbidden, "%s may not do this: it needs the scope %s", who, scope)
}

// authenticator returns who makes a request. It may renew the cookie.
type authenticator func(http.ResponseWriter, *http.Request) (account.Caller, error)

// authenticate finds the caller by the bearer token, else by the upload link, else by the cookie.
func (s *Server) authenticate(w http.ResponseWriter, r *http.Request) (account.Caller, error) {
	if r.Header.Get("Authorization") != "" {
		return s.byToken(r)
	}
	if link := r.URL.Query().Get(linkParam); link != "" {
		l, err := s.Accounts.Link(link)
		return l.Caller(), err
	}
	if _, err := r.Cookie(cookieName); err == nil {
		return s.byCookie(w, r)
	}
	return account.Caller{}, errNoToken()
}

func errNoToken() error {
	return fault.New("origin/api.authenticate", fault.Unauthorized, "send the API token as Authorization: Bearer")
}

// byToken finds the caller by the admin token or an API key.
func (s *Server) byToken(r *http.Request) (account.Caller, error) {
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return account.Caller{}, errNoToken()
	}
	given := sha256.Sum256([]byte(token)) // hashes have equal lengths, so the comparison does not reveal the length of the token
	if subtle.ConstantTimeCompare(given[:], s.token[:]) == 1 {
		return account.AdminCaller(), nil
	}
	if account.IsKey(token) {
		return s.Accounts.ByKey(token)
	}
	return account.Caller{}, errNoToken()
}

// whileAllowed returns a context that ends when the caller loses access, for requests that last.
func (s *Server) whileAllowed(ctx context.Context, r rest.Route, req *http.Request, authenticate authenticator) (context.Context, func()) {
	ctx, cancel := context.WithCancel(ctx)
	req = req.Clone(ctx) // the handler may change the headers
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		for {
			changed := s.Accounts.Changed()
			if who, err := authenticate(nil, req); err != nil && fault.KindOf(err) == fault.Unauthorized || err == nil && !who.May(r.Scope) {
				cancel()
			}
			select {
			case <-ctx.Done():
				return
			case <-changed:
			}
		}
	}()
	return ctx, func() { cancel(); <-ended }
}

// checkTest refuses what a test key may not do: it only reaches videos that were made with test
// keys.
func (s *Server) checkTest(r rest.Route, req *http.Request) error {
	const op = "origin/api.checkTest"
	if !strings.Contains(r.Pattern, "{video}") {
		if r.TestKeys {
			return nil
		}
		return fault.New(op, fault.Forbidden, "test keys may not do this: use a live key")
	}
	id, err := rest.VideoID(req)
	if err != nil {
		return err
	}
	return s.checkTestVideo(req.Context(), id)
}

// studio is the creator of the videos of an origin. Members and keys share them.
const studio = "admin"

// testStudio is the creator of the videos that were made with test keys.
const testStudio = "test"

// Creator returns the creator for whom the caller of ctx acts. All members and keys of an origin
// act for the same one. Test keys have their own, and so has each upload link, which finds only its
// own upload. It is meant for upload.Config.Creator.
func Creator(ctx context.Context) string {
	switch who := account.CallerOf(ctx); {
	case who.Kind == "":
		return ""
	case who.Kind == account.Link:
		return who.Actor()
	case who.Test:
		return testStudio
	}
	return studio
}
