package api

import (
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/account/webauthn"
	"github.com/streamgate/streamgate/origin/rest"
)

// passkeyBody is a member's passkey in answers.
type passkeyBody struct {
	ID           string         `json:"id"`
	Name         string         `json:"name"`
	CredentialID webauthn.Bytes `json:"credential_id"`
	Domain       string         `json:"domain"`
	DeviceBound  bool           `json:"device_bound"`
	Current      bool           `json:"current"`
	CreatedAt    time.Time      `json:"created_at"`
	LastUsedAt   *time.Time     `json:"last_used_at"`
}

func presentPasskey(p account.Entry, to account.Caller) passkeyBody {
	return passkeyBody{ID: p.ID, Name: p.Name, CredentialID: p.Credential.ID, Domain: p.Credential.Domain,
		DeviceBound: p.Credential.DeviceBound, Current: p.ID == to.Passkey, CreatedAt: p.CreatedAt, LastUsedAt: orNull(p.LastUsed())}
}

// newPasskey is a passkey that the browser has just created.
type newPasskey struct {
	Name string `json:"name"`
	webauthn.Registration
}

func (s *Server) acceptPasskey(r *http.Request, in newPasskey) (account.NewPasskey, error) {
	credential, err := s.Passkeys.Register(r.Context(), in.Registration)
	return account.NewPasskey{Name: in.Name, Credential: credential}, err
}

// passkeyChallenge answers POST /v1/login/passkey/challenge {invitation?}. It stores nothing.
func (s *Server) passkeyChallenge(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Invitation string `json:"invitation"`
	}
	if err := readOwnPage(w, r, &in); err != nil {
		return err
	}
	domain, address := s.Passkeys.Site()
	out := map[string]any{"challenge": s.Passkeys.Challenge(), "domain": domain, "url": address}
	if s.Accounts.HasStranded(domain) {
		out["site_moved"] = true
	}

	if in.Invitation != "" {
		link, err := s.Accounts.CheckInvitation(in.Invitation)
		if err != nil {
			return err
		}
		out["name"] = link.Name
		out["recovery"] = link.Kind == account.Recovery
	}
	if err := s.Passkeys.Available(); err != nil { // not an error status, which a browser would log on every visit
		out["unavailable"] = fault.Detail(err)
	}
	return rest.Send(w, http.StatusOK, out)
}

// loginByPasskey answers POST /v1/login/passkey/verify with an assertion.
func (s *Server) loginByPasskey(w http.ResponseWriter, r *http.Request) error {
	var in webauthn.Assertion
	if err := readOwnPage(w, r, &in); err != nil {
		return err
	}
	passkey, err := s.Accounts.PasskeyWith(in.ID)
	if err != nil {
		return notAMember("no member has this passkey: choose the one that you created for the studio, or ask an owner for a recovery link")
	}
	if err := s.Passkeys.Confirm(r.Context(), in, *passkey.Credential); err != nil {
		return err
	}
	return s.signInWith(w, r, passkey, "studio.login")
}

// joinByPasskey answers POST /v1/login/passkey/join with the code of an invitation or a recovery link, and a new passkey.
func (s *Server) joinByPasskey(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Invitation string `json:"invitation"`
		newPasskey
	}
	if err := readOwnPage(w, r, &in); err != nil {
		return err
	}
	// The code comes first, so that strangers cannot fill the store of used challenges.
	link, err := s.Accounts.CheckInvitation(in.Invitation)
	if err != nil {
		return err
	}
	accepted, err := s.acceptPasskey(r, in.newPasskey)
	if err != nil {
		return err
	}
	passkey, err := s.Accounts.JoinWithPasskey(r.Context(), in.Invitation, accepted)
	if err != nil {
		return err
	}
	if link.Kind == account.Recovery {
		return s.signInWith(w, r, passkey, "member.useRecoveryLink")
	}
	return s.signInWith(w, r, passkey, "member.join")
}

func (s *Server) signInWith(w http.ResponseWriter, r *http.Request, passkey account.Entry, action string) error {
	who, cookie, err := s.Accounts.SignInWith(passkey)
	if err != nil {
		return err
	}
	return s.signedIn(w, r, who, cookie, action)
}

// ownPasskeys answers GET /v1/passkeys.
func (s *Server) ownPasskeys(w http.ResponseWriter, r *http.Request) error {
	who := account.CallerOf(r.Context())
	var all []passkeyBody
	for _, p := range s.Accounts.Passkeys()[who.ID] {
		all = append(all, presentPasskey(p, who))
	}
	byAge := func(p passkeyBody) string { return p.CreatedAt.Format(time.RFC3339) + p.ID }
	return rest.ListWith(w, r, "passkeys", all, byAge, map[string]any{"signed_in_recently": s.Accounts.SignedInRecently(who)})
}

// addPasskey answers POST /v1/passkeys.
func (s *Server) addPasskey(w http.ResponseWriter, r *http.Request) error {
	var in newPasskey
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	accepted, err := s.acceptPasskey(r, in)
	if err != nil {
		return err
	}
	who := account.CallerOf(r.Context())
	p, err := s.Accounts.AddPasskey(r.Context(), who, accepted)
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"passkey": p.ID, "passkey_name": p.Name})
	return rest.Send(w, http.StatusCreated, presentPasskey(p, who))
}

// removePasskey answers DELETE /v1/passkeys/{passkey}.
func (s *Server) removePasskey(w http.ResponseWriter, r *http.Request) error {
	domain, _ := s.Passkeys.Site()
	p, err := s.Accounts.RemovePasskey(r.Context(), account.CallerOf(r.Context()), r.PathValue("passkey"), domain)
	if err == nil {
		rest.NoteDetail(r, map[string]string{"passkey": p.ID, "passkey_name": p.Name})
	}
	return rest.NoContent(w, err)
}

// recoverMember answers POST /v1/members/{member}:recover {keep_passkeys?}.
func (s *Server) recoverMember(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Keep bool `json:"keep_passkeys"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if err := s.Passkeys.Available(); err != nil && s.SSO == nil {
		return err
	}
	link, code, err := s.Accounts.Recover(r.Context(), account.CallerOf(r.Context()), r.PathValue("member"), in.Keep)
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"member": link.Member, "member_name": link.Name, "recovery_link": link.ID})
	return rest.Send(w, http.StatusCreated, map[string]any{"id": link.ID, "name": link.Name,
		"url": s.pageURL(r) + "#invitation=" + code, "expires_at": link.ExpiresAt})
}
