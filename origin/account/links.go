package account

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Lifetimes of upload links.
const (
	defaultLink = 24 * time.Hour
	minLink     = time.Minute
	maxLink     = 30 * 24 * time.Hour
)

// UploadLink lets a browser send the file of one video, and nothing else.
type UploadLink struct {
	ID        string        `json:"id"`
	Name      string        `json:"name"` // of the video, for the audit log
	Video     model.VideoID `json:"video"`
	MaxBytes  int64         `json:"max_bytes,omitempty"` // 0 for the origin's limit
	Site      string        `json:"site,omitempty"`      // the only site whose pages may use it, such as https://example.org
	Until     time.Time     `json:"until"`
	CreatedAt time.Time     `json:"created_at,omitzero"`
	Maker
}

// AddLink stores an upload link, and returns it with its secret.
func (a *Accounts) AddLink(by Caller, l UploadLink, life time.Duration) (UploadLink, string, error) {
	const op = "origin/account.AddLink"
	life, err := LinkLife(life)
	if err != nil {
		return l, "", err
	}
	l.ID, l.Maker, l.CreatedAt = newID(), by.Maker(), a.cfg.Now().UTC().Truncate(time.Second)
	l.Until = by.Cap(l.CreatedAt.Add(life))
	raw, err := json.Marshal(l)
	if err != nil {
		return l, "", fault.Wrap(op, err)
	}
	secret := uploadLink + newSecret()
	return l, secret, fault.Wrap(op, a.links.PutTTL(hash(secret), raw, life))
}

// LinkLife returns how long an upload link works, by default a day.
func LinkLife(wanted time.Duration) (time.Duration, error) {
	return lifetime(wanted, defaultLink, minLink, maxLink)
}

// Link returns the upload link with a secret. An unknown or lapsed one is Unauthorized.
func (a *Accounts) Link(secret string) (UploadLink, error) {
	const op = "origin/account.Link"
	unknown := fault.New(op, fault.Unauthorized, "this upload link is unknown, has expired or was revoked: ask for a new one")
	var l UploadLink
	if !strings.HasPrefix(secret, uploadLink) || len(secret) != len(uploadLink)+secretChars {
		return l, unknown
	}
	raw, err := a.links.Get(hash(secret))
	if fault.KindOf(err) == fault.NotFound && err != nil {
		return l, unknown
	}
	if err == nil {
		err = json.Unmarshal(raw, &l)
	}
	if err == nil && (!a.cfg.Now().Before(l.Until) || !a.Valid(l.Maker, l.Need())) {
		return l, unknown
	}
	return l, fault.Wrap(op, err)
}

// Caller returns the caller that an upload link is.
func (l UploadLink) Caller() Caller {
	return Caller{Kind: Link, ID: l.ID, Name: l.Name, Scopes: []string{Upload}, ExpiresAt: l.Until}
}

// Need returns what the link needs of its maker.
func (UploadLink) Need() Need { return ToUse(VideosWrite) }

// EachLink calls fn for the upload links that have not expired, including lapsed ones.
func (a *Accounts) EachLink(fn func(UploadLink)) error {
	now := a.cfg.Now()
	return each(a.links, func(_ []byte, l UploadLink) {
		if now.Before(l.Until) {
			fn(l)
		}
	})
}

// EndLinks deletes upload links, and stops the requests that are using them.
func (a *Accounts) EndLinks(ids []string) error {
	return deleteRows(a, a.links, ids, func(_ []byte, l UploadLink) string { return l.ID })
}
