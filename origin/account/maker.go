package account

import (
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// Maker is who made a grant: an invitation, a link, a session or anything else that gives access. It is stored
// with the grant. The zero value, which grants of an early release have, is always valid.
type Maker struct {
	By string `json:"created_by,omitempty"` // as in Caller.Actor
	// Epoch is the version of the responsible member's entry when the grant was made. A scope that the member
	// loses in a later version is lost to the grant for good.
	Epoch int64 `json:"maker_epoch,omitempty"`
}

// Need is what the maker of a grant must be allowed to do for as long as the grant works.
type Need struct{ Scopes []string }

// ToUse returns the Need for some scopes.
func ToUse(scopes ...string) Need { return Need{Scopes: scopes} }

// Maker returns what to store with a grant that the caller makes.
func (c Caller) Maker() Maker { return Maker{By: c.Actor(), Epoch: c.epoch} }

// Cap returns the earlier of t and the caller's own expiry. The zero time stands for never.
func (c Caller) Cap(t time.Time) time.Time {
	if t.IsZero() || !c.ExpiresAt.IsZero() && c.ExpiresAt.Before(t) {
		return c.ExpiresAt
	}
	return t
}

// Valid reports whether a grant may be used: its maker is known, and has met the need ever since.
func (a *Accounts) Valid(m Maker, n Need) bool {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.standing(m, n) == valid
}

// Lapsed reports whether a grant has lost its maker for good. A grant whose maker this origin has not heard of
// is neither valid nor lapsed.
func (a *Accounts) Lapsed(m Maker, n Need) bool {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.standing(m, n) == lapsed
}

// Lapses returns a channel that closes when grants may have lapsed, through a change here or at another origin.
func (a *Accounts) Lapses() <-chan struct{} {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.lapses
}

// standing is worse the higher it is.
type standing int

const (
	valid standing = iota
	unknown
	lapsed
)

// standing judges a grant by its maker. The caller holds mu.
func (a *Accounts) standing(m Maker, n Need) standing {
	if m.By == "" || m.By == string(Admin) {
		return valid
	}
	e, known := a.actor(m.By)
	if !known {
		return unknown
	}
	if !e.open(a.cfg.Now()) {
		return lapsed
	}
	who, member := e.Caller(), e
	if e.Kind == Key {
		if ofKey := a.keyStanding(e); ofKey != valid {
			return ofKey
		}
		who = a.keyCaller(e)
		member, _ = a.actor(a.responsible(m.By))
	}

	for _, s := range n.Scopes {
		if !who.May(s) || member.Lost[s] > m.Epoch {
			return lapsed
		}
	}
	return valid
}

// stillMay refuses a caller who lost the right between authentication and the write. The caller holds mu.
func (a *Accounts) stillMay(by Caller, n Need) error {
	if a.standing(by.Maker(), n) == lapsed {
		return fault.New("origin/account.stillMay", fault.Forbidden, "%s lost the permission for this during the request", by)
	}
	return nil
}

// Actor returns the entry of a member or key, and whether it still works. The entry is zero if this origin has never
// heard of the actor, or has forgotten it.
func (a *Accounts) Actor(name string) (e Entry, works bool) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	e, known := a.actor(name)
	if !known {
		return Entry{}, false
	}
	return e, a.standing(Maker{By: name}, Need{}) == valid
}

// actor returns the entry of a member or key, also if it has ended. The caller holds mu.
func (a *Accounts) actor(name string) (Entry, bool) {
	kind, id, _ := strings.Cut(name, ":")
	e, known := a.entries[id]
	return e, known && e.Kind == Kind(kind)
}

// settle stores the consequences of ended and demoted entries, so that they outlast those entries and reach origins
// of an early release. Checks do not depend on it. It returns what has changed. The caller holds mu.
func (a *Accounts) settle() (changed []Entry, err error) {
	now := a.cfg.Now()
	for _, e := range a.entries {
		switch {
		case !e.open(now):
			continue
		case e.Kind == Key && !e.Orphaned && a.orphaned(e):
			e.Orphaned = true
			err = a.store(e)
		case a.backing(e) == lapsed:
			e.Ended = true
			e.Credential = nil
			e.Label = ""
			e, err = a.write(e)
		default:
			continue
		}
		if err != nil {
			return changed, err
		}
		changed = append(changed, e)
	}
	return changed, nil
}

// announceLapses closes the channels of Changed and Lapses. The caller holds mu.
func (a *Accounts) announceLapses() {
	a.wake()
	close(a.lapses)
	a.lapses = make(chan struct{})
}
