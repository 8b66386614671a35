package account

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/account/webauthn"
)

// Passkey is the kind of an entry with which a member signs in. It works for as long as its member does.
const Passkey Kind = "passkey"

const (
	// maxOwnPasskeys limits those of one member, and maxPasskeys all of them, which must fit into MaxRecords.
	maxOwnPasskeys = 10
	maxPasskeys    = 1_000
	// maxPasskeysAdded also counts a member's ended ones. Anybody may add and remove their own, and could otherwise
	// push the records of removed members out of maxClosed.
	maxPasskeysAdded = 100
	// addWithin is how long after signing in a member may add a passkey. A passkey outlasts the session, so a stolen
	// cookie or an unattended computer must not be enough.
	addWithin = 15 * time.Minute
)

// Ownership is the part of an entry that ties a passkey, an identity or a recovery link to its member. Older releases
// drop some of it from the entries that they pass on, so it merges by itself. Only Unvouched changes.
type Ownership struct {
	Member string `json:"member,omitempty"` // id
	// RecoveredBy is the maker of the recovery link that created this passkey, who may have used the link themselves.
	// A passkey that is added later inherits it from the one that signed in.
	RecoveredBy string `json:"recovered_by,omitempty"`
	// Unvouched marks an entry that goes back to a caller who was not confirmed (confirmation.go). It is never removed.
	Unvouched bool `json:"unvouched,omitempty"`
	// Credential is nil once the passkey has ended.
	Credential *webauthn.Credential `json:"credential,omitempty"`
	// Subject identifies the account of an identity.
	Subject string `json:"subject_sha256,omitempty"`
	// Label lets people recognize that account, and is empty once the identity has ended. It identifies nobody.
	Label string `json:"label,omitempty"`
}

func (o Ownership) merge(other Ownership, ended bool) Ownership {
	merged := Ownership{Member: cmp.Or(o.Member, other.Member), RecoveredBy: cmp.Or(o.RecoveredBy, other.RecoveredBy),
		Unvouched: o.Unvouched || other.Unvouched, Subject: cmp.Or(o.Subject, other.Subject)}
	if !ended {
		merged.Credential = cmp.Or(o.Credential, other.Credential)
		merged.Label = cmp.Or(o.Label, other.Label)
	}
	return merged
}

// placeholder returns the Wallet of a member who has none. Nobody has its key. It cannot be the zero address, because
// all releases treat members with the same wallet as one person, and give them a new role together.
func placeholder(member string) model.Wallet {
	hash := evm.Keccak256([]byte("StreamGate member without a wallet " + member))
	return model.Wallet(hash[12:])
}

// OwnWallet returns a member's wallet, zero if they have none.
func (e Entry) OwnWallet() model.Wallet {
	if e.Wallet == placeholder(e.ID) {
		return model.Wallet{}
	}
	return e.Wallet
}

// NewPasskey is a passkey that webauthn.Verifier has accepted.
type NewPasskey struct {
	Name string // such as the device that it was created on
	webauthn.Credential
}

// Passkeys returns the passkeys that work, by the ids of their members, the oldest first.
func (a *Accounts) Passkeys() map[string][]Entry {
	all := map[string][]Entry{}
	for _, p := range a.List(Passkey) {
		all[p.Member] = append(all[p.Member], p)
	}
	return all
}

// HasStranded reports whether a member has passkeys, but none for the studio's domain.
func (a *Accounts) HasStranded(domain string) bool {
	for _, theirs := range a.Passkeys() {
		if !slices.ContainsFunc(theirs, func(p Entry) bool { return p.Credential.Domain == domain }) {
			return true
		}
	}
	return false
}

// passkeysOf needs mu.
func (a *Accounts) passkeysOf(member string) []Entry {
	return slices.DeleteFunc(a.listLocked(Passkey), func(p Entry) bool { return p.Member != member })
}

// PasskeyWith returns the passkey with the id of a credential, NotFound if no member has it.
func (a *Accounts) PasskeyWith(credential []byte) (Entry, error) {
	all := a.List(Passkey)
	if i := indexOfCredential(all, credential); i >= 0 {
		return all[i], nil
	}
	return Entry{}, fault.New("origin/account.PasskeyWith", fault.NotFound, "no member has this passkey")
}

func indexOfCredential(passkeys []Entry, id []byte) int {
	return slices.IndexFunc(passkeys, func(p Entry) bool { return bytes.Equal(p.Credential.ID, id) })
}

// AddPasskey gives the caller another way to sign in.
func (a *Accounts) AddPasskey(ctx context.Context, by Caller, n NewPasskey) (Entry, error) {
	a.mu.Lock()
	p, err := a.addOwnPasskey(by, n)
	a.mu.Unlock()
	if err != nil {
		return Entry{}, fault.Wrap("origin/account.AddPasskey", err)
	}
	a.share(ctx, p)
	return p, nil
}

// SignedInRecently reports whether the caller's session is new enough for AddPasskey.
func (a *Accounts) SignedInRecently(by Caller) bool {
	return a.cfg.Now().Sub(by.SignedInAt) < addWithin
}

// addOwnPasskey needs mu.
func (a *Accounts) addOwnPasskey(by Caller, n NewPasskey) (Entry, error) {
	if err := cmp.Or(a.stillSignedIn(by), a.checkPasskey(by.ID, n)); err != nil {
		return Entry{}, err
	}
	if !a.SignedInRecently(by) {
		return Entry{}, fault.New("origin/account.addOwnPasskey", fault.Conflict, "sign in again before you add a passkey")
	}
	added := 0
	for _, e := range a.entries {
		if e.Kind == Passkey && e.Member == by.ID {
			added++
		}
	}
	if added >= maxPasskeysAdded {
		return Entry{}, fault.New("origin/account.addOwnPasskey", fault.TooMany,
			"you have added %d passkeys, which is the limit: ask an owner for a recovery link", maxPasskeysAdded)
	}
	return a.addPasskey(a.ownershipFor(by), n)
}

// ownershipFor returns the Ownership of a passkey or an identity that a member adds. It needs mu.
func (a *Accounts) ownershipFor(by Caller) Ownership {
	// Whoever has misused a recovery link must not outlast its passkey by adding another.
	return Ownership{Member: by.ID, RecoveredBy: a.entries[by.Passkey].RecoveredBy, Unvouched: !a.isConfirmed(by)}
}

// stillSignedIn refuses callers who are not members, or whose passkey ended during the request. It needs mu.
func (a *Accounts) stillSignedIn(by Caller) error {
	const op = "origin/account.stillSignedIn"
	if by.Kind != Member {
		return fault.New(op, fault.Forbidden, "only members have passkeys: invite yourself, and open the invitation")
	}
	return cmp.Or(a.stillMay(by, Need{}), a.passkeyStillWorks(by))
}

// passkeyStillWorks refuses a caller whose passkey or identity has ended. It needs mu.
func (a *Accounts) passkeyStillWorks(by Caller) error {
	if id := by.signedInWith(); id != "" && !a.works(a.entries[id], a.cfg.Now()) {
		return fault.New("origin/account.passkeyStillWorks", fault.Forbidden, "%s was signed out during the request", by)
	}
	return nil
}

// checkPasskey fails unless a member, who may be new, can get a passkey. It needs mu.
func (a *Accounts) checkPasskey(member string, n NewPasskey) error {
	const op = "origin/account.checkPasskey"
	if err := a.allowsOtherLogins(member); err != nil {
		return err
	}

	all := a.listLocked(Passkey)
	switch {
	case indexOfCredential(all, n.ID) >= 0:
		return fault.New(op, fault.Conflict, "a member has this passkey already")
	case len(a.passkeysOf(member)) >= maxOwnPasskeys:
		return fault.New(op, fault.TooMany, "a member can have %d passkeys: remove one first", maxOwnPasskeys)
	case len(all) >= maxPasskeys:
		return fault.New(op, fault.TooMany, "the limit of %d passkeys is reached: remove some", maxPasskeys)
	}
	return cmp.Or(checkName(n.Name), a.makeRoom())
}

// addPasskey needs mu.
func (a *Accounts) addPasskey(o Ownership, n NewPasskey) (Entry, error) {
	o.Credential = &n.Credential
	return a.add(Entry{Kind: Passkey, Name: n.Name, By: Caller{Kind: Member, ID: o.Member}.Actor(), Ownership: o})
}

// RemovePasskey ends one of the caller's passkeys, and its sessions. It refuses to lock the caller out of the studio at
// a domain.
func (a *Accounts) RemovePasskey(ctx context.Context, by Caller, id, domain string) (Entry, error) {
	a.mu.Lock()
	p, err := a.removeOwnPasskey(by, id, domain)
	a.mu.Unlock()
	if err != nil {
		return Entry{}, fault.Wrap("origin/account.RemovePasskey", err)
	}
	a.share(ctx, p)
	return p, nil
}

// removeOwnPasskey needs mu.
func (a *Accounts) removeOwnPasskey(by Caller, id, domain string) (Entry, error) {
	const op = "origin/account.removeOwnPasskey"
	if err := a.stillSignedIn(by); err != nil {
		return Entry{}, err
	}
	p, err := a.findLocked(Passkey, id)
	if err != nil || p.Member != by.ID {
		return Entry{}, fault.New(op, fault.NotFound, "you have no passkey %.40q", id)
	}
	hasAnother := slices.ContainsFunc(a.passkeysOf(by.ID), func(other Entry) bool {
		return other.ID != id && other.Credential.Domain == domain
	})
	if !hasAnother && by.Wallet == "" && p.Credential.Domain == domain {
		return Entry{}, fault.New(op, fault.Conflict, "this is your only way to sign in: add another passkey first")
	}
	defer a.wake()
	return a.end(p, by.Actor())
}

// end ends a passkey, an identity or a recovery link. It needs mu.
func (a *Accounts) end(e Entry, by string) (Entry, error) {
	e.Ended = true
	e.EndedBy = by
	e.Credential = nil
	e.Label = ""
	return a.write(e)
}

// JoinWithPasskey uses up the code of an invitation or of a recovery link. It returns the passkey, whose member is new
// if it was an invitation.
func (a *Accounts) JoinWithPasskey(ctx context.Context, code string, n NewPasskey) (Entry, error) {
	a.mu.Lock()
	changed, err := a.joinWithPasskey(code, n)
	a.mu.Unlock()
	a.share(ctx, changed...)
	if err != nil {
		return Entry{}, fault.Wrap("origin/account.JoinWithPasskey", err)
	}
	return changed[len(changed)-1], nil
}

// joinWithPasskey returns the entries that it has written, the passkey last. It needs mu.
func (a *Accounts) joinWithPasskey(code string, n NewPasskey) (changed []Entry, err error) {
	link, err := a.invitation(code, Invitation, Recovery)
	if err != nil {
		return nil, err
	}
	if err := a.checkPasskey(link.Member, n); err != nil {
		return nil, err
	}

	owner, changed, err := a.useLink(link)
	if err != nil {
		return changed, err
	}
	p, err := a.addPasskey(owner, n)
	if err != nil {
		return changed, err
	}
	return append(changed, p), nil
}
