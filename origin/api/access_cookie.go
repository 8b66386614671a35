package api

import (
	"net/http"

	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// cookieName is the name of the studio's cookie. Browsers accept __Host- only for this host, over
// TLS, from the host itself.
const cookieName = "__Host-studio"

func sessionCookie(value string) *http.Cookie {
	return &http.Cookie{Name: cookieName, Value: value, Path: "/", Secure: true, HttpOnly: true, SameSite: http.SameSiteStrictMode,
		MaxAge: int(account.SessionLife.Seconds())}
}

// byCookie finds the caller by the cookie, and renews the cookie while it is in use. w is nil if the
// response has begun.
func (s *Server) byCookie(w http.ResponseWriter, r *http.Request) (account.Caller, error) {
	if err := rest.RefuseForeignPage(r); err != nil {
		return account.Caller{}, err
	}
	c, err := r.Cookie(cookieName)
	if err != nil {
		return account.Caller{}, errNoToken()
	}
	who, renewed, err := s.Accounts.BySession(c.Value, s.token[:])
	if err == nil && renewed && w != nil {
		http.SetCookie(w, sessionCookie(c.Value))
	}
	return who, err
}
