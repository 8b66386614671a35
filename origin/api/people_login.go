package api

import (
	"context"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/api/sso"
	"github.com/streamgate/streamgate/origin/rest"
)

// Wallets issues and checks the messages with which members sign in (EIP-4361). Safe for concurrent
// use.
type Wallets interface {
	// Issue makes a message for a page of this host. It fails with Invalid for a host that is not
	// this origin's. The owners of a contract account have longer to sign.
	Issue(host string, wallet model.Wallet, chain model.ChainID, contractAccount bool) (Challenge, error)
	// Confirm returns the wallet that signed a message, and uses the message up. A message that was
	// not issued here, has expired or was used is Unauthorized.
	Confirm(ctx context.Context, message, signature, claim string) (model.Wallet, error)
}

// Challenge is a message to sign.
type Challenge struct {
	Message   string    `json:"message"`
	Nonce     string    `json:"nonce"`
	ExpiresAt time.Time `json:"expires_at"`
	// Claim must be sent back with the signature. Only messages for contract accounts have one.
	Claim string `json:"claim,omitempty"`
}

// loginRoutes are open to everybody.
func (s *Server) loginRoutes() []rest.Route {
	singleSignOn := sso.Handlers{Provider: s.SSO, Accounts: s.Accounts, Page: s.studio(Studio.Page), ByCookie: s.byCookie,
		SignedIn: s.signedIn, NotAMember: func(detail string) error { return notAMember(detail) }}

	return append([]rest.Route{
		{Pattern: "GET /v1/login/current", Handle: s.currentLogin},
		{Pattern: "POST /v1/login/nonce", Handle: s.loginNonce},
		{Pattern: "POST /v1/login/verify", Handle: s.loginVerify},
		{Pattern: "POST /v1/login/invitation", Handle: s.checkInvitation},
		{Pattern: "POST /v1/login/link", Handle: s.loginByLink},
		{Pattern: "POST /v1/login/passkey/challenge", Handle: s.passkeyChallenge},
		{Pattern: "POST /v1/login/passkey/verify", Handle: s.loginByPasskey},
		{Pattern: "POST /v1/login/passkey/join", Handle: s.joinByPasskey},
		{Pattern: "POST /v1/logout", Handle: s.logout},
	}, singleSignOn.Routes()...)
}

// readOwnPage reads the JSON of a request that only the studio's page may make.
func readOwnPage(w http.ResponseWriter, r *http.Request, in any) error {
	if err := rest.RefuseForeignPage(r); err != nil {
		return err
	}
	return rest.ReadJSON(w, r, in)
}

// loginNonce answers POST /v1/login/nonce {address, chain_id, contract_account?} with the message to
// sign. It stores nothing.
func (s *Server) loginNonce(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Address         string        `json:"address"`
		ChainID         model.ChainID `json:"chain_id"`
		ContractAccount bool          `json:"contract_account"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	wallet, err := evm.ParseAddress(in.Address)
	if err != nil {
		return fault.At("origin/api.loginNonce", fault.Invalid, "/address", "%s", fault.Detail(err))
	}
	c, err := s.Wallets.Issue(r.Host, wallet, in.ChainID, in.ContractAccount)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, c)
}

// loginVerify answers POST /v1/login/verify {message, signature, claim?, invitation?}: it signs a
// member in. With the code of an invitation, the wallet becomes a member first.
func (s *Server) loginVerify(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Message    string `json:"message"`
		Signature  string `json:"signature"`
		Claim      string `json:"claim"`
		Invitation string `json:"invitation"`
	}
	if err := readOwnPage(w, r, &in); err != nil {
		return err
	}
	wallet, err := s.Wallets.Confirm(r.Context(), in.Message, in.Signature, in.Claim)
	if err != nil {
		return err
	}
	var member account.Entry
	action := "studio.login"
	if in.Invitation != "" {
		action = "member.join"
		member, err = s.Accounts.Join(r.Context(), in.Invitation, wallet)
	} else if member, err = s.Accounts.MemberWith(wallet); err != nil {
		return notAMember(evm.Checksum(wallet) +
			" is not a member: choose the wallet with which you joined, or ask an owner for an invitation")
	}
	if err != nil {
		return err
	}
	cookie, err := s.Accounts.SignIn(member)
	if err != nil {
		return err
	}
	return s.signedIn(w, r, member.Caller(), cookie, action)
}

// checkInvitation answers POST /v1/login/invitation {invitation}, so that a page can check the code before it asks
// for a signature.
func (s *Server) checkInvitation(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Invitation string `json:"invitation"`
	}
	if err := readOwnPage(w, r, &in); err != nil {
		return err
	}
	_, err := s.Accounts.CheckInvitation(in.Invitation)
	return rest.NoContent(w, err)
}

// loginByLink answers POST /v1/login/link {code, name?}.
func (s *Server) loginByLink(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Code string `json:"code"`
		Name string `json:"name"`
	}
	if err := readOwnPage(w, r, &in); err != nil {
		return err
	}
	who, cookie, err := s.Accounts.UseLoginLink(in.Code, in.Name, s.token[:])
	if err != nil {
		return err
	}
	return s.signedIn(w, r, who, cookie, "studio.login")
}

// signedIn writes the audit line, sets the cookie, and answers with the caller.
func (s *Server) signedIn(w http.ResponseWriter, r *http.Request, who account.Caller, cookie, action string) error {
	done := s.audited(action, func(w http.ResponseWriter, r *http.Request) error {
		rest.NoteDetail(r, map[string]string{"studio_session": account.LoginID(cookie)})
		http.SetCookie(w, sessionCookie(cookie))
		return rest.Send(w, http.StatusOK, who)
	})
	return done(w, r.WithContext(account.WithCaller(r.Context(), who)))
}

// logout answers POST /v1/logout. It succeeds if nobody is signed in.
func (s *Server) logout(w http.ResponseWriter, r *http.Request) error {
	if err := rest.RefuseForeignPage(r); err != nil {
		return err
	}
	if c, err := r.Cookie(cookieName); err == nil {
		if err := s.Accounts.SignOut(c.Value); err != nil {
			return err
		}
	}
	gone := sessionCookie("")
	gone.MaxAge = -1
	http.SetCookie(w, gone)
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// currentLogin answers GET /v1/login/current with the caller that the studio's cookie stands for. Without one the
// answer is 204, because a browser would log a 401 as an error on every first visit.
func (s *Server) currentLogin(w http.ResponseWriter, r *http.Request) error {
	who, err := s.byCookie(w, r)
	switch {
	case err == nil:
		return rest.Send(w, http.StatusOK, who)
	case fault.KindOf(err) == fault.Unauthorized:
		w.Header().Set("Cache-Control", "no-store")
		w.WriteHeader(http.StatusNoContent)
		return nil
	}
	return err
}

// whoami answers GET /v1/whoami.
func (s *Server) whoami(w http.ResponseWriter, r *http.Request) error {
	return rest.Send(w, http.StatusOK, account.CallerOf(r.Context()))
}

// makeLoginLink answers POST /v1/login_links {}.
func (s *Server) makeLoginLink(w http.ResponseWriter, r *http.Request) error {
	raw, err := rest.ReadBody(w, r)
	if err == nil && len(raw) > 0 {
		err = textfile.Decode(raw, &struct{}{})
	}
	if err != nil {
		return err
	}
	code, until, err := s.Accounts.LoginLink(account.CallerOf(r.Context()), s.token[:])
	if err != nil {
		return err
	}
	id := account.LoginID(code)
	rest.NoteDetail(r, map[string]string{"login_link": id})
	return rest.Send(w, http.StatusCreated, struct {
		ID        string    `json:"id"`
		URL       string    `json:"url"`
		ExpiresAt time.Time `json:"expires_at"`
	}{id, s.pageURL(r) + "#login=" + code, until})
}

// pageURL is the address of the studio.
func (s *Server) pageURL(r *http.Request) string {
	if s.cfg.PublicURL != "" {
		return s.cfg.PublicURL + "/"
	}
	return "https://" + r.Host + "/"
}

// notAMember is the error for a wallet, a passkey or an account that no member has.
type notAMember string

// Error says what to do.
func (n notAMember) Error() string { return string(n) }

// Problem returns the answer to the client.
func (n notAMember) Problem() fault.Problem {
	return fault.Problem{Type: fault.ProblemBase + "not-a-member", Title: http.StatusText(http.StatusForbidden), Status: http.StatusForbidden, Detail: n.Error()}
}
