// Package setup has the routes with which owners enter providers, a mail server and a bucket for backups. It admits
// only confirmed callers to a change. origin/api authenticates and audits them.
package setup

import (
	"context"
	"net/http"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// Service tests, stores and applies entries; node/settings implements it. After an error, the former entry stays.
type Service interface {
	Describe(context.Context) Site
	SetChain(context.Context, model.ChainID, ChainEntry) (Detail, error)
	RemoveChain(context.Context, model.ChainID) (Detail, error)
	SetMail(context.Context, MailEntry) (Detail, error)
	RemoveMail(context.Context) (Detail, error)
	SetBackups(context.Context, BucketEntry) (Detail, error)
	RemoveBackups(context.Context) (Detail, error)
	DeclineBackups() error
}

// Detail is for the audit line of a change, also of one that has failed. It has no secret.
type Detail = map[string]string

// Handlers answers the routes.
type Handlers struct {
	Service  Service
	Accounts *account.Accounts
}

// Routes lists them. The caller must check each one's Scope, and audit its Action.
func (s Handlers) Routes() []rest.Route {
	// With Secret, no digest of a request is stored, against which a password could be guessed.
	const owners = account.Owners
	return []rest.Route{
		{Pattern: "GET /v1/setup", Scope: owners, Handle: s.get},
		{Pattern: "PUT /v1/setup/chains/{chain}", Scope: owners, Handle: s.change(s.setChain), Action: "setup.setChain", Secret: true},
		{Pattern: "DELETE /v1/setup/chains/{chain}", Scope: owners, Handle: s.change(s.removeChain), Action: "setup.removeChain"},
		{Pattern: "PUT /v1/setup/mail", Scope: owners, Handle: s.change(s.setMail), Action: "setup.setMail", Secret: true},
		{Pattern: "DELETE /v1/setup/mail", Scope: owners, Handle: s.change(s.removeMail), Action: "setup.removeMail"},
		{Pattern: "PUT /v1/setup/backups", Scope: owners, Handle: s.change(s.setBackups), Action: "setup.setBackups", Secret: true},
		{Pattern: "DELETE /v1/setup/backups", Scope: owners, Handle: s.change(s.removeBackups), Action: "setup.removeBackups"},
		{Pattern: "POST /v1/setup/backups:decline", Scope: owners, Handle: s.change(s.declineBackups), Action: "setup.declineBackups"},
	}
}

// get answers GET /v1/setup.
func (s Handlers) get(w http.ResponseWriter, r *http.Request) error {
	out := s.Service.Describe(r.Context())
	out.Confirmation = s.Accounts.Confirmation(account.CallerOf(r.Context()))
	return rest.Send(w, http.StatusOK, out)
}

// change lets a confirmed caller make a change, and answers with the new setup.
func (s Handlers) change(apply func(http.ResponseWriter, *http.Request) (Detail, error)) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if c := s.Accounts.Confirmation(account.CallerOf(r.Context())); c != account.Confirmed {
			return fault.As("origin/api/setup.change", fault.Forbidden, notConfirmed(c))
		}

		detail, err := apply(w, r)
		if len(detail) > 0 {
			rest.NoteDetail(r, detail)
		}
		if err != nil {
			return err
		}
		return s.get(w, r)
	}
}

func (s Handlers) setChain(w http.ResponseWriter, r *http.Request) (Detail, error) {
	id, err := chainOf(r)
	if err != nil {
		return nil, err
	}

	var in ChainEntry
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return nil, err
	}
	return s.Service.SetChain(r.Context(), id, in)
}

func (s Handlers) removeChain(_ http.ResponseWriter, r *http.Request) (Detail, error) {
	id, err := chainOf(r)
	if err != nil {
		return nil, err
	}
	return s.Service.RemoveChain(r.Context(), id)
}

func chainOf(r *http.Request) (model.ChainID, error) {
	id, err := strconv.ParseUint(r.PathValue("chain"), 10, 53) // JavaScript reads no larger number exactly
	if err != nil || id == 0 {
		return 0, fault.At("origin/api/setup.chainOf", fault.Invalid, "chain", "want the chain's id, such as 8453 for Base")
	}
	return model.ChainID(id), nil
}

func (s Handlers) setMail(w http.ResponseWriter, r *http.Request) (Detail, error) {
	var in MailEntry
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return nil, err
	}
	return s.Service.SetMail(r.Context(), in)
}

func (s Handlers) removeMail(_ http.ResponseWriter, r *http.Request) (Detail, error) {
	return s.Service.RemoveMail(r.Context())
}

func (s Handlers) setBackups(w http.ResponseWriter, r *http.Request) (Detail, error) {
	var in BucketEntry
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return nil, err
	}
	return s.Service.SetBackups(r.Context(), in)
}

func (s Handlers) removeBackups(_ http.ResponseWriter, r *http.Request) (Detail, error) {
	return s.Service.RemoveBackups(r.Context())
}

func (s Handlers) declineBackups(http.ResponseWriter, *http.Request) (Detail, error) {
	return nil, s.Service.DeclineBackups()
}

// notConfirmed is the error for an owner who is not confirmed.
type notConfirmed account.Confirmation

// Error says what to do.
func (n notConfirmed) Error() string {
	if account.Confirmation(n) == account.NotVouched {
		return "your passkey or your role was granted without a recent signature, so it cannot confirm this change: " +
			"get a recovery link from an owner who has just signed in, or from 'streamgate member recover'"
	}
	return "this change needs the admin token, or a sign-in with your passkey or wallet within the last 15 minutes; " +
		"a login link does not count"
}

// Problem returns the answer to the client.
func (n notConfirmed) Problem() fault.Problem {
	return fault.Problem{Type: fault.ProblemBase + "confirmation-needed", Title: http.StatusText(http.StatusForbidden),
		Status: http.StatusForbidden, Detail: n.Error()}
}
