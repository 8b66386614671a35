// Package sso has the routes with which the studio's page signs a member in through the OpenID Connect provider.
// origin/api has their tests.
//
// The studio's cookies are not sent with a navigation from another site. So the provider returns to the static page,
// which posts the answer.
package sso

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/account/oidc"
	"github.com/streamgate/streamgate/origin/rest"
)

// attemptCookie ties the provider's answer to the browser that asked.
const attemptCookie = "__Host-studio-sso"

// Handlers answers the routes.
type Handlers struct {
	Provider *oidc.Provider // nil without single sign-on
	Accounts *account.Accounts
	Page     rest.Handler // the studio
	// ByCookie returns who is signed in.
	ByCookie func(http.ResponseWriter, *http.Request) (account.Caller, error)
	// SignedIn audits an action, sets the session's cookie, and answers with the caller.
	SignedIn func(w http.ResponseWriter, r *http.Request, who account.Caller, cookie, action string) error
	// NotAMember makes the error for an account that nobody has linked.
	NotAMember func(detail string) error
}

// Routes lists them. They are open to everybody.
func (s Handlers) Routes() []rest.Route {
	return []rest.Route{
		{Pattern: "GET /sso", Handle: s.Page},
		{Pattern: "GET /v1/login/sso", Handle: s.describe},
		{Pattern: "POST /v1/login/sso/begin", Handle: s.begin},
		{Pattern: "POST /v1/login/sso/finish", Handle: s.finish},
	}
}

// describe answers GET /v1/login/sso. Without a provider the answer is 204, because browsers log a 404 as an error.
func (s Handlers) describe(w http.ResponseWriter, _ *http.Request) error {
	if s.Provider == nil {
		return rest.NoContent(w, nil)
	}
	settings := s.Provider.Settings()
	return rest.Send(w, http.StatusOK, map[string]any{"name": settings.Label(), "required": settings.Required, "url": s.Provider.StudioURL()})
}

// read reads the body of a request from the studio's own page.
func (s Handlers) read(w http.ResponseWriter, r *http.Request, in any) error {
	if err := rest.RefuseForeignPage(r); err != nil {
		return err
	}
	if err := rest.ReadJSON(w, r, in); err != nil {
		return err
	}
	if s.Provider == nil {
		return fault.New("origin/api/sso.read", fault.Conflict, "this origin has no single sign-on: the operator can set origin.sso")
	}
	return nil
}

// begin answers POST /v1/login/sso/begin {invitation?, link?, prompt?} with the provider's address. It stores nothing.
func (s Handlers) begin(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Invitation string `json:"invitation"`
		Link       bool   `json:"link"`
		Prompt     bool   `json:"prompt"`
	}
	if err := s.read(w, r, &in); err != nil {
		return err
	}
	purpose, err := s.purposeOf(w, r, in.Invitation, in.Link)
	if err != nil {
		return err
	}

	// On a shared computer, the provider's session may be somebody else's.
	bindsAccount := purpose != oidc.Purpose{}
	address, sealed, err := s.Provider.Begin(r.Context(), purpose, in.Prompt || bindsAccount)
	if err != nil {
		return err
	}

	setAttempt(w, sealed, int(oidc.AttemptLife.Seconds()))
	return rest.Send(w, http.StatusOK, map[string]string{"url": address})
}

// purposeOf refuses before the trip to the provider what would be refused after it.
func (s Handlers) purposeOf(w http.ResponseWriter, r *http.Request, invitation string, link bool) (oidc.Purpose, error) {
	switch {
	case link && invitation != "":
		return oidc.Purpose{}, fault.At("origin/api/sso.purposeOf", fault.Invalid, "/link", "want either link or invitation")
	case invitation != "":
		_, err := s.Accounts.CheckInvitation(invitation)
		return oidc.Purpose{Invitation: invitation}, err
	case link:
		who, err := s.ByCookie(w, r)
		if err != nil {
			return oidc.Purpose{}, err
		}
		return oidc.Purpose{Member: who.ID}, s.Accounts.MayLink(who)
	}
	return oidc.Purpose{}, nil
}

// finish answers POST /v1/login/sso/finish {state, code?, error?, error_description?}: it signs a member in.
func (s Handlers) finish(w http.ResponseWriter, r *http.Request) error {
	var in oidc.Answer
	if err := s.read(w, r, &in); err != nil {
		return err
	}

	sealed := "" // which Finish refuses
	if c, err := r.Cookie(attemptCookie); err == nil {
		sealed = c.Value
	}
	vouched, purpose, err := s.Provider.Finish(r.Context(), sealed, in)
	if err != nil {
		return err
	}
	setAttempt(w, "", -1)

	identity, action, err := s.identityFor(w, r, vouched, purpose)
	if err != nil {
		return err
	}
	who, cookie, err := s.Accounts.SignInWithSSO(identity, vouched)
	if err != nil {
		return err
	}
	return s.SignedIn(w, r, who, cookie, action)
}

// identityFor finds or creates an account's identity, and names that for the audit log.
func (s Handlers) identityFor(w http.ResponseWriter, r *http.Request, vouched oidc.Account, purpose oidc.Purpose) (account.Entry, string, error) {
	switch {
	case purpose.Invitation != "":
		identity, err := s.Accounts.JoinWithSSO(r.Context(), purpose.Invitation, vouched)
		if identity.RecoveredBy != "" {
			return identity, "member.useRecoveryLink", err
		}
		return identity, "member.join", err

	case purpose.Member != "":
		who, err := s.ByCookie(w, r)
		if err != nil || who.ID != purpose.Member {
			return account.Entry{}, "", fault.New("origin/api/sso.identityFor", fault.Forbidden, "you were signed out meanwhile, so nothing was linked")
		}
		identity, err := s.Accounts.LinkAccount(r.Context(), who, vouched)
		return identity, "member.link", err
	}

	identity, err := s.Accounts.IdentityOf(vouched)
	if err != nil {
		err = s.NotAMember("no member has linked this account: choose another, or ask an owner for an invitation or a recovery link")
	}
	return identity, "studio.login", err
}

func setAttempt(w http.ResponseWriter, sealed string, seconds int) {
	http.SetCookie(w, &http.Cookie{Name: attemptCookie, Value: sealed, Path: "/", Secure: true, HttpOnly: true,
		SameSite: http.SameSiteStrictMode, MaxAge: seconds})
}
