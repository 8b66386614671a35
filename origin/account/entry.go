package account

import (
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Invitation is the kind of an entry that lets one person become a member.
const Invitation Kind = "invitation"

const (
	// keepExpired is how long an entry is kept after it has expired.
	keepExpired = 30 * 24 * time.Hour
	// keepEnded is how long origins remember that an entry was ended, or keepExpired if they are short of
	// room. An origin that was away for longer would bring it back.
	keepEnded = 400 * 24 * time.Hour
)

// Entry is a member, a key or an invitation, as origins store and exchange it.
type Entry struct {
	ID         string         `json:"id"`
	Kind       Kind           `json:"kind"`
	Name       string         `json:"name,omitempty"`
	Role       Role           `json:"role,omitempty"`          // of a member; that an invitation gives
	Wallet     model.Wallet   `json:"wallet,omitzero"`         // of a member
	Scopes     []string       `json:"scopes,omitempty"`        // of a key
	Test       bool           `json:"test,omitempty"`          // a test key
	Site       model.Site     `json:"site,omitempty"`          // whose viewers a key may act for
	SecretHash []byte         `json:"secret_sha256,omitempty"` // of a key or an invitation
	Origin     model.NodeName `json:"origin,omitempty"`        // where an invitation can be used
	By         string         `json:"created_by"`
	CreatedAt  time.Time      `json:"created_at"`
	ExpiresAt  time.Time      `json:"expires_at,omitzero"` // zero for never
	ChangedAt  int64          `json:"changed_at_unix_millis"`
	Ended      bool           `json:"ended,omitempty"` // removed or used, for good
	// UsedAt is when the entry was last used, in Unix milliseconds. It may be useEvery too early.
	UsedAt int64 `json:"used_at_unix_millis,omitempty"`
}

// merge returns what two origins agree on. An ended entry stays ended, otherwise the last change
// counts.
func (e Entry) merge(o Entry) Entry {
	if e.ID == "" {
		return o
	}
	won := e
	switch {
	case e.Ended != o.Ended:
		if o.Ended {
			won = o
		}
	case o.ChangedAt > e.ChangedAt, o.ChangedAt == e.ChangedAt && o.text() > e.text():
		won = o
	}
	won.UsedAt = max(e.UsedAt, o.UsedAt)
	return won
}

func (e Entry) text() string {
	e.UsedAt = 0
	raw, _ := json.Marshal(e) // has only strings, numbers and times
	return string(raw)
}

// open reports whether the entry has neither ended nor expired.
func (e Entry) open(now time.Time) bool {
	return e.ID != "" && !e.Ended && (e.ExpiresAt.IsZero() || now.Before(e.ExpiresAt))
}

// old reports whether the entry can be forgotten.
func (e Entry) old(now time.Time) bool {
	return !e.ExpiresAt.IsZero() && now.Sub(e.ExpiresAt) > keepExpired || e.Ended && now.Sub(time.UnixMilli(e.ChangedAt)) > keepEnded
}

// LastUsed returns when the entry was last used, the zero time for never.
func (e Entry) LastUsed() time.Time {
	if e.UsedAt == 0 {
		return time.Time{}
	}
	return time.UnixMilli(e.UsedAt).UTC()
}

// Caller returns the caller that a member or a key is.
func (e Entry) Caller() Caller {
	c := Caller{Kind: e.Kind, ID: e.ID, Name: e.Name, Role: e.Role, Scopes: e.Scopes, Test: e.Test, Site: e.Site}
	if e.Kind == Member {
		c.Scopes, c.Wallet = e.Role.Scopes(), evm.Checksum(e.Wallet)
	}
	return c
}
