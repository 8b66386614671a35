package account

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxName is the maximum length of a name in characters.
	maxName = 80

	// Lifetimes of invitations.
	defaultInvitation = 7 * 24 * time.Hour
	minInvitation     = time.Minute
	maxInvitation     = 30 * 24 * time.Hour
)

// Invite makes an invitation, and returns it with its code.
func (a *Accounts) Invite(ctx context.Context, by Caller, name string, role Role, life time.Duration) (Entry, string, error) {
	const op = "origin/account.Invite"
	if err := checkName(name); err != nil {
		return Entry{}, "", err
	}
	need := toGive(role.Scopes())
	if err := cmp.Or(by.mayGive(role), by.mayGiveScopes("/role", need.Scopes)); err != nil {
		return Entry{}, "", err
	}
	life, err := lifetime(life, defaultInvitation, minInvitation, maxInvitation)
	if err != nil {
		return Entry{}, "", err
	}
	secret := newSecret()
	e := Entry{Kind: Invitation, Name: name, Role: role, SecretHash: hash(secret), Origin: a.cfg.Self, By: by.Actor(),
		Lineage: Lineage{Epoch: by.epoch}, ExpiresAt: by.Cap(a.cfg.Now().UTC().Truncate(time.Second).Add(life))}
	a.mu.Lock()
	if err = a.stillMay(by, need); err == nil {
		e.Unvouched = role == Owner && !a.isConfirmed(by) // for another role, the promotion decides
		e, err = a.add(e)
	}
	a.mu.Unlock()
	if err != nil {
		return Entry{}, "", fault.Wrap(op, err)
	}
	a.share(ctx, e)
	return e, e.ID + secret, nil
}

// Join makes the owner of a wallet a member. It needs the code of an invitation, which works once.
func (a *Accounts) Join(ctx context.Context, code string, wallet model.Wallet) (Entry, error) {
	const op = "origin/account.Join"
	a.mu.Lock()
	i, err := a.invitation(code, Invitation)
	var member Entry
	if err == nil {
		err = a.allowsOtherLogins("")
	}
	if err == nil {
		if was := a.byWallet(wallet); was.ID != "" {
			err = fault.New(op, fault.Conflict, "this wallet belongs to %s, who is a member already: sign in without the invitation, or choose another wallet", was.Name)
		}
	}
	if err == nil {
		i.Ended = true // which makes room for the member
		if i, err = a.write(i); err == nil {
			member, err = a.add(Entry{Kind: Member, Name: i.Name, Role: i.Role, Wallet: wallet, By: i.By,
				Ownership: Ownership{Unvouched: i.Unvouched}})
		}
	}
	a.mu.Unlock()
	if err != nil {
		return Entry{}, fault.Wrap(op, err)
	}
	a.share(ctx, i, member)
	return member, nil
}

// useLink ends an invitation and adds its member without a wallet, or ends a recovery link. It returns the Ownership of
// the member's new passkey or identity, and the entries that it has written. It needs mu.
func (a *Accounts) useLink(link Entry) (owner Ownership, changed []Entry, err error) {
	link.Ended = true
	if link, err = a.write(link); err != nil {
		return owner, nil, err
	}
	changed = append(changed, link)
	if link.Kind == Recovery {
		return Ownership{Member: link.Member, RecoveredBy: link.By, Unvouched: link.Unvouched}, changed, nil
	}

	id := a.unusedID()
	member, err := a.add(Entry{ID: id, Kind: Member, Name: link.Name, Role: link.Role, Wallet: placeholder(id), By: link.By})
	if err != nil {
		return owner, changed, err
	}
	return Ownership{Member: id, Unvouched: link.Unvouched}, append(changed, member), nil
}

// CheckInvitation returns the invitation or recovery link with a code. It fails as JoinWithPasskey does if the code
// does not work here, and does not use it up.
func (a *Accounts) CheckInvitation(code string) (Entry, error) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.invitation(code, Invitation, Recovery)
}

// invitation returns the open entry with a code, if it is of one of some kinds. The caller holds mu.
func (a *Accounts) invitation(code string, kinds ...Kind) (Entry, error) {
	const op = "origin/account.invitation"
	id, secret, ok := split(strings.TrimSpace(code))
	i := a.entries[id]
	works := ok && slices.Contains(kinds, i.Kind) && a.works(i, a.cfg.Now())
	switch {
	case !works || !sameHash(i.SecretHash, hash(secret)):
		return Entry{}, fault.At(op, fault.Forbidden, "/invitation", "this invitation is unknown, has expired, or was used or revoked: ask for a new one")
	case i.Origin != a.cfg.Self && i.Origin != a.cfg.Former: // only one origin can tell that it was not used yet
		return Entry{}, fault.New(op, fault.Conflict, "this invitation works at the origin %s: open its link again", i.Origin)
	}
	return i, nil
}

// MemberWith returns the member with a wallet, NotFound if there is none.
func (a *Accounts) MemberWith(wallet model.Wallet) (Entry, error) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	if e := a.byWallet(wallet); e.ID != "" {
		return e, nil
	}
	return Entry{}, fault.New("origin/account.MemberWith", fault.NotFound, "no member has this wallet")
}

// byWallet returns the first member with a wallet. Two exist if two origins admitted the wallet at
// the same time. The caller holds mu.
func (a *Accounts) byWallet(wallet model.Wallet) Entry {
	all := a.listLocked(Member)
	if i := slices.IndexFunc(all, func(e Entry) bool { return e.Wallet == wallet && !e.OwnWallet().IsZero() }); i >= 0 {
		return all[i]
	}
	return Entry{}
}

// ChangeMember renames a member or changes the role; nil leaves a value as it is.
func (a *Accounts) ChangeMember(ctx context.Context, by Caller, id string, name *string, role *Role) (Entry, error) {
	if name != nil {
		if err := checkName(*name); err != nil {
			return Entry{}, err
		}
	}
	var need Need
	if role != nil {
		need = toGive(role.Scopes())
		if err := cmp.Or(by.mayGive(*role), by.mayGiveScopes("/role", need.Scopes)); err != nil {
			return Entry{}, err
		}
	}
	return a.change(ctx, by, need, Member, id, func(e *Entry) {
		if name != nil {
			e.Name = *name
		}
		if role != nil {
			e.Role = *role
		}
	})
}

// Remove ends a member, a key, an invitation or a recovery link for good. The grants that it made lapse.
func (a *Accounts) Remove(ctx context.Context, by Caller, kind Kind, id string) (Entry, error) {
	return a.change(ctx, by, Need{}, kind, id, func(e *Entry) { e.Ended, e.EndedBy = true, by.Actor() })
}

// change changes an entry and those of the same wallet, unless no owner would be left.
func (a *Accounts) change(ctx context.Context, by Caller, need Need, kind Kind, id string, do func(*Entry)) (Entry, error) {
	const op = "origin/account.change"
	a.mu.Lock()
	changed, err := a.changeLocked(by, need, kind, id, do)
	if len(changed) > 0 {
		settled, serr := a.settle()
		changed, err = append(changed, settled...), cmp.Or(err, serr)
		a.announceLapses()
	}
	a.mu.Unlock()
	a.share(ctx, changed...)
	if err != nil {
		return Entry{}, fault.Wrap(op, err)
	}
	return changed[0], nil
}

func (a *Accounts) changeLocked(by Caller, need Need, kind Kind, id string, do func(*Entry)) ([]Entry, error) {
	const op = "origin/account.change"
	e, err := a.findLocked(kind, id)
	if err = cmp.Or(err, a.stillMay(by, need)); err != nil {
		return nil, err
	}
	if kind != Key { // whoever may manage people may end any key
		if err := by.mayGive(e.Role); err != nil {
			return nil, err
		}
	}
	all := []Entry{e}
	if kind == Member {
		owners := 0
		for _, m := range a.listLocked(Member) {
			if m.ID != id && m.Wallet == e.Wallet {
				all = append(all, m)
			} else if m.Wallet != e.Wallet && m.Role == Owner {
				owners++
			}
		}
		after := e
		do(&after)
		if e.Role == Owner && owners == 0 && (after.Ended || after.Role != Owner) {
			return nil, fault.New(op, fault.Conflict, "%s is the last owner: make somebody else an owner first", e.Name)
		}
	}

	var marked []Entry
	for i := range all {
		wasOwner := all[i].Role == Owner
		do(&all[i])

		// Otherwise an old session could promote a member whose passkey or wallet it controls.
		if !wasOwner && all[i].Role == Owner && !a.isConfirmed(by) {
			all[i].Unvouched = true
			theirs, err := a.markUnvouched(all[i].ID)
			marked = append(marked, theirs...)
			if err != nil {
				return append(all[:i], marked...), err
			}
		}

		if all[i], err = a.write(all[i]); err != nil {
			return append(all[:i], marked...), err
		}
	}
	return append(all, marked...), nil
}

// mayGive returns an error if the caller cannot do itself what a role may do.
func (c Caller) mayGive(role Role) error {
	const op = "origin/account.mayGive"
	if !slices.Contains(Roles(), role) {
		return fault.At(op, fault.Invalid, "/role", "%.40q: want owner, editor, analyst or operator", role)
	}
	return c.mayGiveScopes("/role", role.Scopes())
}

func (c Caller) mayGiveScopes(field string, scopes []string) error {
	for _, s := range scopes {
		if !c.May(s) {
			return fault.At("origin/account.mayGive", fault.Forbidden, field, "it includes %s, which %s does not have", s, c)
		}
	}
	return nil
}

func checkName(name string) error {
	printable := utf8.ValidString(name) && !strings.ContainsFunc(name, unicode.IsControl)
	if !printable || strings.TrimSpace(name) == "" || utf8.RuneCountInString(name) > maxName {
		return fault.At("origin/account.checkName", fault.Invalid, "/name", "want a name of 1 to %d characters", maxName)
	}
	return nil
}

// lifetime returns a lifetime within its limits, or the default for 0.
func lifetime(d, usual, least, most time.Duration) (time.Duration, error) {
	if d == 0 {
		return usual, nil
	}
	if d < least || d > most {
		return 0, fault.At("origin/account.lifetime", fault.Invalid, "/expires_in", "%v: want %v to %v", d, least, most)
	}
	return d, nil
}
