package api

import (
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/site"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// key is an API key in answers. Only the answer that makes it has the secret.
type key struct {
	ID         string     `json:"id"`
	Name       string     `json:"name"`
	Secret     string     `json:"secret,omitempty"`
	Scopes     []string   `json:"scopes"`
	Test       bool       `json:"test"`
	Site       model.Site `json:"site,omitempty"` // whose viewers the key may act for
	CreatedAt  time.Time  `json:"created_at"`
	CreatedBy  string     `json:"created_by"`
	ExpiresAt  *time.Time `json:"expires_at"`   // null for never
	LastUsedAt *time.Time `json:"last_used_at"` // null for never
	Suspended  bool       `json:"suspended,omitempty"`
}

func (s *Server) presentKey(e account.Entry) key {
	scopes, isSuspended := s.Accounts.Rights(e)
	if isSuspended {
		scopes = e.Scopes // what an adoption restores
	}
	return key{ID: e.ID, Name: e.Name, Scopes: scopes, Test: e.Test, Site: e.Site, CreatedAt: e.CreatedAt, CreatedBy: e.By,
		ExpiresAt: orNull(e.ExpiresAt), LastUsedAt: orNull(e.LastUsed()), Suspended: isSuspended}
}

// keys answers GET /v1/keys with the keys that work or are suspended.
func (s *Server) keys(w http.ResponseWriter, r *http.Request) error {
	return listEntries(w, r, "keys", s.Accounts.List(account.Key), s.presentKey)
}

// createKey answers POST /v1/keys {name, scopes, expires_in?, test?}.
func (s *Server) createKey(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Name      string   `json:"name"`
		Scopes    []string `json:"scopes"`
		ExpiresIn string   `json:"expires_in"`
		Test      bool     `json:"test"`
		Site      string   `json:"site"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	life, err := lifetime(in.ExpiresIn)
	if err != nil {
		return err
	}
	wanted := account.NewKey{Name: in.Name, Scopes: in.Scopes, Life: life, Test: in.Test}
	if in.Site != "" {
		if wanted.Site, err = site.Parse(in.Site); err != nil {
			return rest.Below("/site", err)
		}
	}
	e, secret, err := s.Accounts.AddKey(r.Context(), account.CallerOf(r.Context()), wanted)
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"key": e.ID, "key_name": e.Name, "scopes": joinNames(e.Scopes)})
	out := s.presentKey(e)
	out.Secret = secret
	return rest.Send(w, http.StatusCreated, out)
}
