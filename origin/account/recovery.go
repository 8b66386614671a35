package account

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// Recovery is the kind of an entry that lets a member create a passkey, or link an account, without signing in. Its
// code is used like that of an invitation.
const Recovery Kind = "recovery_link"

// recoveryLife is short, because whoever has the link can act as the member.
const recoveryLife = 24 * time.Hour

// Recover makes a recovery link, and returns it with its code. The member's earlier links end. Unless keep is set, so
// do their passkeys and identities, and their sessions and login links at this origin.
func (a *Accounts) Recover(ctx context.Context, by Caller, member string, keep bool) (Entry, string, error) {
	const op = "origin/account.Recover"
	secret := newSecret()
	a.mu.Lock()
	changed, err := a.addRecovery(by, member, keep, hash(secret))
	a.mu.Unlock()
	a.share(ctx, changed...)
	if err == nil && !keep {
		err = a.endLoginsOf(member)
	}
	if err != nil {
		return Entry{}, "", fault.Wrap(op, err)
	}
	link := changed[0]
	return link, link.ID + secret, nil
}

// addRecovery returns the entries that it has written, the link first. It needs mu.
func (a *Accounts) addRecovery(by Caller, id string, keep bool, secretHash []byte) ([]Entry, error) {
	member, err := a.findLocked(Member, id)
	if err != nil {
		return nil, err
	}
	if by.SSO && by.ID == id { // the link would outlast the provider's word
		return nil, fault.New("origin/account.addRecovery", fault.Forbidden, "ask another owner or the operator for your own recovery link")
	}

	need := toGive(member.Role.Scopes())
	if err := cmp.Or(by.mayGiveScopes("member", need.Scopes), a.stillMay(by, need), a.passkeyStillWorks(by)); err != nil {
		return nil, err
	}
	ending := a.listLocked(Recovery)
	if !keep {
		for _, p := range a.entries { // also those that this origin knows only in part
			if p.signsIn() && !p.Ended && p.By == member.Caller().Actor() {
				p.Member = id
				ending = append(ending, p)
			}
		}
	}
	link, err := a.add(Entry{Kind: Recovery, Name: member.Name, Role: member.Role, SecretHash: secretHash, Origin: a.cfg.Self,
		By: by.Actor(), Lineage: Lineage{Epoch: by.epoch}, Ownership: Ownership{Member: id, Unvouched: !a.isConfirmed(by)},
		ExpiresAt: by.Cap(a.cfg.Now().UTC().Truncate(time.Second).Add(recoveryLife))})
	if err != nil {
		return nil, err
	}
	changed := []Entry{link}
	for _, e := range ending {
		if e.Member != id {
			continue
		}
		if e, err = a.end(e, by.Actor()); err != nil {
			return changed, err
		}
		changed = append(changed, e)
	}
	return changed, nil
}

// signsIn reports whether the entry is a passkey or an identity.
func (e Entry) signsIn() bool { return e.Kind == Passkey || e.Kind == Identity }

// Recovered returns the passkeys and identities that go back to a recovery link.
func (a *Accounts) Recovered() []Entry {
	all := slices.Concat(a.List(Passkey), a.List(Identity))
	return slices.DeleteFunc(all, func(e Entry) bool { return e.RecoveredBy == "" })
}

// EndRecovered ends one of them, and its sessions. The caller must be able to recover its member.
func (a *Accounts) EndRecovered(ctx context.Context, by Caller, id string) error {
	a.mu.Lock()
	p, err := a.endRecovered(by, id)
	a.mu.Unlock()
	if err != nil {
		return fault.Wrap("origin/account.EndRecovered", err)
	}
	a.share(ctx, p)
	return nil
}

// endRecovered needs mu.
func (a *Accounts) endRecovered(by Caller, id string) (Entry, error) {
	p := a.entries[id]
	if !p.signsIn() || !a.works(p, a.cfg.Now()) || p.RecoveredBy == "" {
		return Entry{}, fault.New("origin/account.endRecovered", fault.NotFound, "no passkey %.40q from a recovery link", id)
	}
	if err := cmp.Or(a.stillMay(by, Need{}), by.mayGive(a.entries[p.Member].Role)); err != nil {
		return Entry{}, err
	}
	defer a.wake()
	return a.end(p, by.Actor())
}

// memberStanding judges a passkey, an identity or a recovery link by its member. A link is good for one role only, because its maker
// may not be allowed to give another. The caller holds mu.
func (a *Accounts) memberStanding(e Entry) standing {
	member, known := a.entries[e.Member]
	switch {
	case !known || member.Kind != Member:
		return unknown
	case member.Ended, e.Kind == Recovery && e.Role != member.Role:
		return lapsed
	}
	return valid
}
