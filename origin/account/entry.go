package account

import (
	"cmp"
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
	// keepEnded is how long origins remember that an entry was ended, within the limit of maxClosed.
	keepEnded = 400 * 24 * time.Hour
)

// Entry is a member, a passkey, an identity, a key, an invitation or a recovery link, as origins store and exchange it.
type Entry struct {
	ID         string         `json:"id"`
	Kind       Kind           `json:"kind"`
	Name       string         `json:"name,omitempty"`
	Role       Role           `json:"role,omitempty"`          // of a member; that an invitation gives
	Wallet     model.Wallet   `json:"wallet,omitzero"`         // of a member; see OwnWallet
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
	Lineage
	Ownership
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
	won.UsedAt, won.Lineage = max(e.UsedAt, o.UsedAt), e.Lineage.merge(o.Lineage)
	won.Ownership = e.Ownership.merge(o.Ownership, won.Ended)
	won.noteLosses(e) // an origin of an early release records none
	return won
}

// text returns the fields that are merged as a whole.
func (e Entry) text() string {
	e.UsedAt, e.Lineage, e.Ownership = 0, Lineage{}, Ownership{}
	raw, _ := json.Marshal(e) // has only strings, numbers and times
	return string(raw)
}

// open reports whether the entry has neither ended nor expired.
func (e Entry) open(now time.Time) bool {
	return e.ID != "" && !e.Ended && !e.expired(now)
}

func (e Entry) expired(now time.Time) bool { return !e.ExpiresAt.IsZero() && !now.Before(e.ExpiresAt) }

// Maker returns who made the entry. Without an epoch, the time of creation stands in, which has the same unit.
func (e Entry) Maker() Maker { return Maker{By: e.By, Epoch: cmp.Or(e.Epoch, e.CreatedAt.UnixMilli())} }

// need returns what an invitation or a recovery link needs of its maker.
func (e Entry) need() Need { return toGive(e.Role.Scopes()) }

// toGive is what it takes to give scopes to a member or a key.
func toGive(scopes []string) Need { return ToUse(append([]string{PeopleWrite}, scopes...)...) }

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
	c := Caller{Kind: e.Kind, ID: e.ID, Name: e.Name, Role: e.Role, Scopes: e.Scopes, Test: e.Test, Site: e.Site, ExpiresAt: e.ExpiresAt}
	if e.Kind == Member {
		c.Scopes, c.epoch = e.Role.Scopes(), e.ChangedAt
		if w := e.OwnWallet(); !w.IsZero() {
			c.Wallet = evm.Checksum(w)
		}
	}
	return c
}
