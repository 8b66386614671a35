package api

import (
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/duration"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// member is a member in answers.
type member struct {
	ID         string       `json:"id"`
	Name       string       `json:"name"`
	Wallet     string       `json:"wallet"` // the zero address for none
	Role       account.Role `json:"role"`
	CreatedAt  time.Time    `json:"created_at"`
	CreatedBy  string       `json:"created_by"` // who invited them
	LastSeenAt *time.Time   `json:"last_seen_at"`
	Passkeys   int          `json:"passkeys"`
	// SSO and SSOAccount are missing unless they have linked an account.
	SSO        string `json:"sso,omitempty"`
	SSOAccount string `json:"sso_account,omitempty"`
}

// memberPresenter returns a function that describes members.
func (s *Server) memberPresenter() func(account.Entry) member {
	passkeys := s.Accounts.Passkeys()
	return func(e account.Entry) member {
		issuer, label := s.Accounts.LinkedAccount(e.ID)
		return member{ID: e.ID, Name: e.Name, Wallet: evm.Checksum(e.OwnWallet()), Role: e.Role, CreatedAt: e.CreatedAt, CreatedBy: e.By,
			LastSeenAt: orNull(e.LastUsed()), Passkeys: len(passkeys[e.ID]), SSO: s.linkState(issuer), SSOAccount: label}
	}
}

// linkState says whether a member's linked account is at this origin's provider.
func (s *Server) linkState(issuer string) string {
	switch {
	case issuer == "":
		return ""
	case s.SSO != nil && issuer == s.SSO.Settings().Issuer:
		return "linked"
	}
	return "other_provider"
}

// invitation is an invitation in answers. Only the answer that makes it has the URL.
type invitation struct {
	ID        string       `json:"id"`
	Name      string       `json:"name"`
	Role      account.Role `json:"role"`
	URL       string       `json:"url,omitempty"`
	CreatedAt time.Time    `json:"created_at"`
	CreatedBy string       `json:"created_by"`
	ExpiresAt time.Time    `json:"expires_at"`
}

func presentInvited(e account.Entry) invitation {
	return invitation{ID: e.ID, Name: e.Name, Role: e.Role, CreatedAt: e.CreatedAt, CreatedBy: e.By, ExpiresAt: e.ExpiresAt}
}

// orNull returns nil for the zero time, which is null in JSON.
func orNull(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	return &t
}

// members answers GET /v1/members.
func (s *Server) members(w http.ResponseWriter, r *http.Request) error {
	return listEntries(w, r, "members", s.Accounts.List(account.Member), s.memberPresenter())
}

// invitations answers GET /v1/invitations with those that can still be used.
func (s *Server) invitations(w http.ResponseWriter, r *http.Request) error {
	return listEntries(w, r, "invitations", s.Accounts.List(account.Invitation), presentInvited)
}

// listEntries answers with a page of entries, the oldest first.
func listEntries[T any](w http.ResponseWriter, r *http.Request, name string, all []account.Entry, present func(account.Entry) T) error {
	size, token, err := rest.PageQuery(r)
	if err != nil {
		return err
	}
	page, next, err := rest.PageOf(all, size, token, func(e account.Entry) string { return e.CreatedAt.Format(time.RFC3339) + e.ID })
	if err != nil {
		return err
	}
	out := make([]T, len(page))
	for i, e := range page {
		out[i] = present(e)
	}
	return rest.SendList(w, name, out, next)
}

// patchMember answers PATCH /v1/members/{member} {name?, role?}.
func (s *Server) patchMember(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Name *string       `json:"name"`
		Role *account.Role `json:"role"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if in.Name == nil && in.Role == nil {
		return fault.At("origin/api.patchMember", fault.Invalid, "/name", "nothing to change: want name or role")
	}
	e, err := s.Accounts.ChangeMember(r.Context(), account.CallerOf(r.Context()), r.PathValue("member"), in.Name, in.Role)
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"member": e.ID, "member_name": e.Name, "role": string(e.Role)})
	if in.Role != nil {
		s.endLapsedNow(r.Context())
		linkGrants(w, e)
	}
	return rest.Send(w, http.StatusOK, s.memberPresenter()(e))
}

// invite answers POST /v1/invitations {name, role, expires_in?}.
func (s *Server) invite(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Name      string       `json:"name"`
		Role      account.Role `json:"role"`
		ExpiresIn string       `json:"expires_in"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	life, err := lifetime(in.ExpiresIn)
	if err != nil {
		return err
	}
	e, code, err := s.Accounts.Invite(r.Context(), account.CallerOf(r.Context()), in.Name, in.Role, life)
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"invitation": e.ID, "member_name": e.Name, "role": string(e.Role)})
	out := presentInvited(e)
	out.URL = s.pageURL(r) + "#invitation=" + code
	return rest.Send(w, http.StatusCreated, out)
}

// remove answers DELETE for an entry of a kind, whose id is the path's last part.
func (s *Server) remove(kind account.Kind) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		e, err := s.Accounts.Remove(r.Context(), account.CallerOf(r.Context()), kind, r.PathValue(string(kind)))
		if err != nil {
			return err
		}
		rest.NoteDetail(r, map[string]string{string(kind): e.ID, string(kind) + "_name": e.Name})
		if kind != account.Invitation {
			s.endLapsedNow(r.Context())
			linkGrants(w, e)
		}
		w.WriteHeader(http.StatusNoContent)
		return nil
	}
}

// lifetime reads the member expires_in of a request, such as 24h. Missing means 0.
func lifetime(text string) (time.Duration, error) {
	if text == "" {
		return 0, nil
	}
	d, err := duration.Parse(text)
	if err != nil || d <= 0 {
		return 0, fault.At("origin/api.lifetime", fault.Invalid, "/expires_in", "%.40q: want a duration, such as 24h", text)
	}
	return d, nil
}
