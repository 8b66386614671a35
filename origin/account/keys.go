package account

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Lifetimes of keys. Without one, a key works until it is ended.
const (
	minKey = time.Minute
	maxKey = 10 * 365 * 24 * time.Hour
)

// NewKey says what a new key may do.
type NewKey struct {
	Name   string
	Scopes []string
	Life   time.Duration // 0 for no end
	Test   bool
	Site   model.Site // whose viewers the key may act for; only with the scopes viewers:*
}

// AddKey makes an API key, and returns it with its secret.
func (a *Accounts) AddKey(ctx context.Context, by Caller, k NewKey) (Entry, string, error) {
	const op = "origin/account.AddKey"
	if err := checkName(k.Name); err != nil {
		return Entry{}, "", err
	}
	if len(k.Scopes) == 0 {
		return Entry{}, "", fault.At(op, fault.Invalid, "/scopes", "missing, want some of %s", strings.Join(Scopes(), ", "))
	}
	for _, s := range k.Scopes {
		if !slices.Contains(Scopes(), s) {
			return Entry{}, "", fault.At(op, fault.Invalid, "/scopes", "%.40q is not one of %s", s, strings.Join(Scopes(), ", "))
		}
		if k.Test && !slices.Contains(testScopes(), s) {
			return Entry{}, "", fault.At(op, fault.Invalid, "/scopes", "a test key cannot have %s, only %s", s, strings.Join(testScopes(), ", "))
		}
	}
	if err := cmp.Or(by.mayGiveScopes("/scopes", toGive(k.Scopes).Scopes), by.mayGiveSite(k)); err != nil {
		return Entry{}, "", err
	}
	e := Entry{Kind: Key, Name: k.Name, Scopes: slices.Compact(slices.Sorted(slices.Values(k.Scopes))), Test: k.Test, Site: k.Site, By: by.Actor()}
	if life, err := lifetime(k.Life, 0, minKey, maxKey); err != nil {
		return Entry{}, "", err
	} else if life > 0 {
		e.ExpiresAt = a.cfg.Now().UTC().Truncate(time.Second).Add(life)
	}
	return a.issueKey(ctx, by, e)
}

// AdoptKey replaces a key by one of the caller's, with the same name, scopes and expiry. It has another id, so that no
// origin can merge the old secret back in.
func (a *Accounts) AdoptKey(ctx context.Context, by Caller, id string) (Entry, string, error) {
	old, err := a.find(Key, id)
	if err != nil {
		return Entry{}, "", err
	}

	next := Entry{Kind: Key, Name: old.Name, Scopes: old.Scopes, Test: old.Test, Site: old.Site, ExpiresAt: old.ExpiresAt, By: by.Actor()}
	next, secret, err := a.issueKey(ctx, by, next)
	if err != nil {
		return Entry{}, "", err
	}

	_, err = a.Remove(ctx, by, Key, id)
	return next, secret, err
}

// issueKey gives a new key its secret, and stores it at all origins.
func (a *Accounts) issueKey(ctx context.Context, by Caller, e Entry) (Entry, string, error) {
	const op = "origin/account.issueKey"
	e.ExpiresAt = by.Cap(e.ExpiresAt)
	secret := newSecret()
	e.SecretHash = hash(secret)
	e, err := a.addKey(by, e)
	if err != nil {
		return Entry{}, "", fault.Wrap(op, err)
	}
	a.share(ctx, e)
	prefix := liveKey
	if e.Test {
		prefix = testKey
	}
	return e, prefix + e.ID + secret, nil
}

// addKey stores a key below its maker.
func (a *Accounts) addKey(by Caller, e Entry) (Entry, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if err := a.stillMay(by, toGive(e.Scopes)); err != nil {
		return e, err
	}
	if e.Ancestors = a.ancestorsFor(by); len(e.Ancestors) > maxAncestors {
		return e, fault.New("origin/account.addKey", fault.TooMany, "%s is the last of %d keys that each created the next: use an earlier one, or revoke those that were replaced", by, maxAncestors)
	}
	return a.add(e)
}

// mayGiveSite checks the site of a new key.
func (c Caller) mayGiveSite(k NewKey) error {
	const op = "origin/account.mayGiveSite"
	forViewers := slices.ContainsFunc(k.Scopes, func(s string) bool { return s == ViewersRead || s == ViewersWrite })
	switch {
	case forViewers && k.Site == "":
		return fault.At(op, fault.Invalid, "/site", "missing: a key with %s acts for the viewers of one site, such as https://club.example", ViewersWrite)
	case !forViewers && k.Site != "":
		return fault.At(op, fault.Invalid, "/site", "only for keys with %s or %s", ViewersRead, ViewersWrite)
	case c.Site != "" && k.Site != "" && k.Site != c.Site:
		return fault.At(op, fault.Forbidden, "/site", "%s is restricted to %s", c, c.Site)
	}
	return nil
}

// testScopes are the scopes that a test key can have.
func testScopes() []string { return []string{VideosRead, VideosWrite, SessionsRead} }

// IsKey reports whether a text looks like the secret of a key.
func IsKey(text string) bool {
	return strings.HasPrefix(text, liveKey) || strings.HasPrefix(text, testKey)
}

// ByKey returns the caller with the secret of a key. An unknown key is Unauthorized.
func (a *Accounts) ByKey(text string) (Caller, error) {
	id, secret, ok := split(strings.TrimPrefix(strings.TrimPrefix(text, liveKey), testKey))
	e, err := a.find(Key, id)
	if !ok || err != nil || !sameHash(e.SecretHash, hash(secret)) {
		return Caller{}, fault.New("origin/account.ByKey", fault.Unauthorized, "this API key is unknown, expired or revoked: create a new one (streamgate key create)")
	}
	if _, isSuspended := a.Rights(e); isSuspended {
		return Caller{}, fault.New("origin/account.ByKey", fault.Unauthorized,
			"this API key is suspended, because its creator was removed, demoted or revoked: an owner can adopt it (streamgate grant adopt key %s)", id)
	}

	a.used(e)
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.keyCaller(e), nil
}
