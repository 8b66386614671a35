package account

import (
	"cmp"
	"context"
	"encoding/base64"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account/oidc"
)

// Identity is the kind of an entry that links a member to an account at the single sign-on provider. Its Name is the
// issuer.
//
// Linking ends the member's passkeys and forgets their wallet, so that neither outlasts the account, at any release.
// While the identity lasts, the member can get no other way in, even at an origin without a provider.
const Identity Kind = "identity"

// SSOSessionLife is how long the provider's word counts. Nothing but a new sign-in there extends it.
const SSOSessionLife = 8 * time.Hour

// subjectOf identifies an account. It is a hash, because a subject can be long, or be an email address.
func subjectOf(account oidc.Account) string {
	return base64.RawURLEncoding.EncodeToString(hash(account.Issuer + " " + account.Subject))
}

// noteIdentity keeps Accounts.identities current. It goes by the maker, which every release passes on. It needs mu.
func (a *Accounts) noteIdentity(e Entry) {
	if e.Kind != Identity {
		return
	}

	ids := slices.DeleteFunc(a.identities[e.By], func(id string) bool { return id == e.ID })
	if !e.Ended {
		ids = append(ids, e.ID)
	}
	a.identities[e.By] = ids
	if len(ids) == 0 {
		delete(a.identities, e.By)
	}
}

// identitiesOf returns those of a member that have not ended. Only two origins at once can make more than one. It needs mu.
func (a *Accounts) identitiesOf(member string) (all []Entry) {
	for _, id := range a.identities[Caller{Kind: Member, ID: member}.Actor()] {
		all = append(all, a.entries[id])
	}
	return all
}

// LinkedAccount returns the provider of a member's linked account and its Label, both empty if they have none.
func (a *Accounts) LinkedAccount(member string) (issuer, label string) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	if all := a.identitiesOf(member); len(all) > 0 {
		return all[0].Name, all[0].Label
	}
	return "", ""
}

// allowsOtherLogins fails if a member, who may be new, must use single sign-on. It needs mu.
func (a *Accounts) allowsOtherLogins(member string) error {
	const op = "origin/account.allowsOtherLogins"
	switch {
	case len(a.identitiesOf(member)) > 0:
		return fault.New(op, fault.Forbidden, "you have switched to single sign-on, so wallets and passkeys do not work for you: "+
			"if you cannot use it, ask an owner for a recovery link")
	case a.cfg.RequiresSSO:
		return fault.New(op, fault.Forbidden, "this studio requires single sign-on: "+
			"if you have not linked your account, ask an owner for a recovery link")
	}
	return nil
}

// IdentityOf returns the entry of an account, NotFound if no member has linked it.
func (a *Accounts) IdentityOf(account oidc.Account) (Entry, error) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	if e := a.bySubject(account); e.ID != "" {
		return e, nil
	}
	return Entry{}, fault.New("origin/account.IdentityOf", fault.NotFound, "no member has this account")
}

// bySubject returns the oldest identity of an account, or the zero Entry. It needs mu.
func (a *Accounts) bySubject(account oidc.Account) Entry {
	all, subject := a.listLocked(Identity), subjectOf(account)
	if i := slices.IndexFunc(all, func(e Entry) bool { return e.Subject == subject }); i >= 0 {
		return all[i]
	}
	return Entry{}
}

// checkIdentity fails unless a member, who may be new, can link an account. It needs mu.
func (a *Accounts) checkIdentity(member string, account oidc.Account) error {
	if other := a.bySubject(account); other.ID != "" && other.Member != member {
		return fault.New("origin/account.checkIdentity", fault.Conflict,
			"this account belongs to %s, who is a member already: choose another", a.entries[other.Member].Name)
	}
	return a.makeRoom()
}

// setIdentity links an account, and ends all other ways in. It returns the entries that it has written, the identity
// last. It needs mu.
func (a *Accounts) setIdentity(o Ownership, account oidc.Account) (changed []Entry, err error) {
	if changed, err = a.forgetWallet(a.entries[o.Member].OwnWallet()); err != nil {
		return changed, err
	}

	actor := Caller{Kind: Member, ID: o.Member}.Actor()
	links := slices.DeleteFunc(a.listLocked(Recovery), func(link Entry) bool { return link.Member != o.Member })
	for _, e := range slices.Concat(a.identitiesOf(o.Member), a.passkeysOf(o.Member), links) {
		if e, err = a.end(e, actor); err != nil {
			return changed, err
		}
		changed = append(changed, e)
	}

	o.Subject = subjectOf(account)
	o.Label = account.Label
	identity, err := a.add(Entry{Kind: Identity, Name: account.Issuer, By: actor, Ownership: o})
	if err != nil {
		return changed, err
	}
	return append(changed, identity), nil
}

// forgetWallet takes a wallet from its member, who has two entries if two origins admitted it at once. It needs mu.
func (a *Accounts) forgetWallet(wallet model.Wallet) (changed []Entry, err error) {
	for _, member := range a.listLocked(Member) {
		if wallet.IsZero() || member.Wallet != wallet {
			continue
		}

		member.Wallet = placeholder(member.ID)
		if member, err = a.write(member); err != nil {
			return changed, err
		}
		changed = append(changed, member)
	}
	return changed, nil
}

// endOtherLogins deletes the sessions and login links that RequiresSSO refuses, so that turning it off revives none.
func (a *Accounts) endOtherLogins() error {
	const refused = "refused"
	judge := func(_ []byte, s session) string {
		if s.Member != "" || s.Passkey != "" {
			return refused
		}
		return ""
	}

	if err := deleteRows(a, a.codes, []string{refused}, judge); err != nil {
		return err
	}
	return deleteRows(a, a.sessions, []string{refused}, judge)
}

// JoinWithSSO uses up the code of an invitation or of a recovery link. It returns the identity, whose member is new if
// it was an invitation.
func (a *Accounts) JoinWithSSO(ctx context.Context, code string, account oidc.Account) (Entry, error) {
	return a.storeIdentity(ctx, func() ([]Entry, error) {
		link, err := a.invitation(code, Invitation, Recovery)
		if err != nil {
			return nil, err
		}
		if err := a.checkIdentity(link.Member, account); err != nil {
			return nil, err
		}

		owner, changed, err := a.useLink(link)
		if err != nil {
			return changed, err
		}
		more, err := a.setIdentity(owner, account)
		return append(changed, more...), err
	})
}

// MayLink fails unless the caller may begin to link an account. A link outlasts the session, so an old one is not enough.
func (a *Accounts) MayLink(by Caller) error {
	a.mu.RLock()
	defer a.mu.RUnlock()
	if err := a.stillUnlinked(by); err != nil {
		return err
	}
	if !a.SignedInRecently(by) {
		return fault.New("origin/account.MayLink", fault.Conflict, "sign in again before you link an account")
	}
	return nil
}

// stillUnlinked needs mu.
func (a *Accounts) stillUnlinked(by Caller) error {
	const op = "origin/account.stillUnlinked"
	switch {
	case by.Kind != Member:
		return fault.New(op, fault.Forbidden, "only members can link an account: invite yourself, and open the invitation")
	case len(a.identitiesOf(by.ID)) > 0:
		return fault.New(op, fault.Conflict, "you have linked an account already: to change it, ask an owner for a recovery link")
	}
	return a.stillSignedIn(by)
}

// LinkAccount makes an account the caller's only way to sign in, and returns the identity. The caller has passed MayLink.
func (a *Accounts) LinkAccount(ctx context.Context, by Caller, account oidc.Account) (Entry, error) {
	return a.storeIdentity(ctx, func() ([]Entry, error) {
		if err := a.stillUnlinked(by); err != nil {
			return nil, err
		}
		if err := a.checkIdentity(by.ID, account); err != nil {
			return nil, err
		}
		return a.setIdentity(a.ownershipFor(by), account)
	})
}

// storeIdentity calls write with mu, shares the entries that it returns, and returns the last one.
func (a *Accounts) storeIdentity(ctx context.Context, write func() ([]Entry, error)) (Entry, error) {
	a.mu.Lock()
	changed, err := write()
	a.mu.Unlock()

	a.share(ctx, changed...)
	if err != nil {
		return Entry{}, fault.Wrap("origin/account.storeIdentity", err)
	}
	return changed[len(changed)-1], nil
}

// SignInWithSSO begins a session of an identity's member, and returns it with the secret for the cookie.
func (a *Accounts) SignInWithSSO(identity Entry, account oidc.Account) (Caller, string, error) {
	s := session{Identity: identity.ID, BeganAt: a.cfg.Now(), Deadline: account.AskedAt.Add(SSOSessionLife), Signed: account.IsPresent}
	who, err := a.callerOf(s, nil)
	if err != nil {
		return Caller{}, "", fault.New("origin/account.SignInWithSSO", fault.Forbidden, "the account has just been unlinked")
	}
	cookie, err := a.begin(s)
	return who, cookie, err
}

// TimeLeft returns how long a session of single sign-on still lasts. Other callers have no such deadline.
func (a *Accounts) TimeLeft(who Caller) (left time.Duration, hasDeadline bool) {
	return who.deadline.Sub(a.cfg.Now()), !who.deadline.IsZero()
}

// signedInWith returns the id of the passkey or the identity that began the caller's session, if any.
func (c Caller) signedInWith() string { return cmp.Or(c.Passkey, c.identity) }
