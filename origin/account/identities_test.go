package account

import (
	"context"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account/oidc"
)

func vouched(a *Accounts, subject string) oidc.Account {
	return oidc.Account{Issuer: "https://id.example", Subject: subject, AskedAt: a.cfg.Now(), IsPresent: true}
}

// joinBySSO makes a member, and returns their identity.
func joinBySSO(t *testing.T, a *Accounts, role Role, subject string) Entry {
	t.Helper()
	_, code, err := a.Invite(t.Context(), AdminCaller(), subject, role, 0)
	must(t, err)
	identity, err := a.JoinWithSSO(t.Context(), code, vouched(a, subject))
	must(t, err)
	return identity
}

func signInBySSO(t *testing.T, a *Accounts, account oidc.Account) (Caller, string) {
	t.Helper()
	identity, err := a.IdentityOf(account)
	must(t, err)
	who, cookie, err := a.SignInWithSSO(identity, account)
	must(t, err)
	return who, cookie
}

func TestNothingExtendsTheProvidersWord(t *testing.T) {
	c := &clock{start}
	a := opened(t, "o1", c)
	joinBySSO(t, a, Owner, "ada")
	account := vouched(a, "ada")
	deadline := account.AskedAt.Add(8 * time.Hour)
	c.now = c.now.Add(9 * time.Minute) // she keeps the code for as long as she can
	_, cookie := signInBySSO(t, a, account)

	// She stays active, and begins session after session with login links.
	cookies, spare := []string{cookie}, ""
	for ; c.now.Before(deadline); c.now = c.now.Add(3 * time.Minute) {
		who, renewed, err := a.BySession(cookies[len(cookies)-1], nil)
		must(t, err)
		if renewed {
			t.Fatal("the session was renewed")
		}
		_, err = a.AddPasskey(t.Context(), who, credential(1))
		wantKind(t, err, fault.Forbidden)
		_, _, err = a.Recover(t.Context(), who, who.ID, true)
		wantKind(t, err, fault.Forbidden)

		code, _, err := a.LoginLink(who, nil)
		must(t, err)
		_, cookie, err = a.UseLoginLink(code, "", nil)
		must(t, err)
		cookies = append(cookies, cookie)
		spare, _, err = a.LoginLink(who, nil)
		must(t, err)
	}

	c.now = deadline
	for _, cookie := range cookies {
		_, _, err := a.BySession(cookie, nil)
		wantKind(t, err, fault.Unauthorized)
	}
	_, _, err := a.UseLoginLink(spare, "", nil)
	wantKind(t, err, fault.Forbidden)
}

func TestLinkingEndsEveryOtherWayInAtAllOrigins(t *testing.T) {
	c, dir := &clock{start}, t.TempDir()
	first, db := open(t, dir, "o1", c)
	second := opened(t, "o2", c)
	member := join(t, first, "Ada", Owner, 1)
	who := signedInByWallet(t, first, member)
	passkey, err := first.AddPasskey(t.Context(), who, credential(1))
	must(t, err)
	link, _, err := first.LoginLink(who, nil)
	must(t, err)
	_, recovery, err := first.Recover(t.Context(), who, member.ID, true)
	must(t, err)
	syncBoth(t, first, second)
	elsewhere, err := second.SignIn(member)
	must(t, err)

	must(t, first.MayLink(who))
	_, err = first.LinkAccount(t.Context(), who, vouched(first, "ada"))
	must(t, err)
	syncBoth(t, first, second)
	must(t, db.Close())
	first, db = open(t, dir, "o1", c)
	defer db.Close()

	for _, a := range []*Accounts{first, second} {
		_, err = a.SignIn(member)
		wantKind(t, err, fault.Forbidden)
		_, _, err = a.SignInWith(passkey)
		wantKind(t, err, fault.Forbidden)
		if linked, _ := signInBySSO(t, a, vouched(a, "ada")); linked.ID != member.ID || linked.Role != Owner {
			t.Errorf("she is %+v", linked)
		}
	}
	_, _, err = second.BySession(elsewhere, nil)
	wantKind(t, err, fault.Unauthorized)
	_, _, err = first.UseLoginLink(link, "", nil)
	wantKind(t, err, fault.Forbidden)
	_, err = first.JoinWithSSO(t.Context(), recovery, vouched(first, "private"))
	wantKind(t, err, fault.Forbidden)
}

func TestWalletAndPasskeyStayOffWhenTheLinkEnds(t *testing.T) {
	a := opened(t, "o1", &clock{start})
	member := join(t, a, "Wal", Editor, 1)
	cookie, err := a.SignIn(member)
	must(t, err)
	passkey, err := a.AddPasskey(t.Context(), signedInByWallet(t, a, member), credential(1))
	must(t, err)

	_, code, err := a.Recover(t.Context(), AdminCaller(), member.ID, true)
	must(t, err)
	identity, err := a.JoinWithSSO(t.Context(), code, vouched(a, "wal"))
	must(t, err)
	must(t, a.EndRecovered(t.Context(), AdminCaller(), identity.ID)) // as when the link's maker leaves

	_, err = a.MemberWith(member.Wallet)
	wantKind(t, err, fault.NotFound)
	_, _, err = a.BySession(cookie, nil)
	wantKind(t, err, fault.Unauthorized)
	_, _, err = a.SignInWith(passkey)
	wantKind(t, err, fault.Forbidden)
}

func TestTurningRequiredOffRevivesNoSession(t *testing.T) {
	a := opened(t, "o1", &clock{start})
	byWallet, err := a.SignIn(join(t, a, "Ada", Owner, 1))
	must(t, err)
	_, byPasskey, err := a.SignInWith(joinByPasskey(t, a, Editor, 1))
	must(t, err)
	joinBySSO(t, a, Editor, "uma")
	_, bySSO := signInBySSO(t, a, vouched(a, "uma"))

	a.cfg.RequiresSSO = true
	stopped, stop := context.WithCancel(t.Context())
	stop()
	must(t, a.Run(stopped))
	a.cfg.RequiresSSO = false

	for cookie, works := range map[string]bool{byWallet: false, byPasskey: false, bySSO: true} {
		if who, _, err := a.BySession(cookie, nil); (err == nil) != works {
			t.Errorf("%+v, %v", who, err)
		}
	}
}

func TestOnlyARecentUnlinkedMemberCanLinkAFreeAccount(t *testing.T) {
	c := &clock{start}
	a := opened(t, "o1", c)
	joinBySSO(t, a, Owner, "ada")
	ada, _ := signInBySSO(t, a, vouched(a, "ada"))
	bob := signedInByWallet(t, a, join(t, a, "Bob", Editor, 1))

	wantKind(t, a.MayLink(AdminCaller()), fault.Forbidden)
	wantKind(t, a.MayLink(ada), fault.Conflict)
	_, err := a.LinkAccount(t.Context(), ada, vouched(a, "private"))
	wantKind(t, err, fault.Conflict)
	_, err = a.LinkAccount(t.Context(), bob, vouched(a, "ada"))
	wantKind(t, err, fault.Conflict)

	c.now = c.now.Add(addWithin)
	wantKind(t, a.MayLink(bob), fault.Conflict)
}

func TestSameSubjectAtAnotherIssuerIsAStranger(t *testing.T) {
	a := opened(t, "o1", &clock{start})
	joinBySSO(t, a, Owner, "ada")
	_, err := a.IdentityOf(oidc.Account{Issuer: "https://other.example", Subject: "ada"})
	wantKind(t, err, fault.NotFound)
}

func TestRequiredSSOLeavesOnlyTheAdminToken(t *testing.T) {
	a, token := opened(t, "o1", &clock{start}), hash("token")
	member := join(t, a, "Ada", Owner, 1)
	cookie, err := a.SignIn(member)
	must(t, err)
	passkey := joinByPasskey(t, a, Editor, 1)
	_, invitation, err := a.Invite(t.Context(), AdminCaller(), "Uma", Editor, 0)
	must(t, err)

	a.cfg.RequiresSSO = true
	_, _, err = a.BySession(cookie, nil)
	wantKind(t, err, fault.Unauthorized)
	_, err = a.SignIn(member)
	wantKind(t, err, fault.Forbidden)
	_, _, err = a.SignInWith(passkey)
	wantKind(t, err, fault.Forbidden)
	_, err = a.Join(t.Context(), invitation, model.Wallet{9})
	wantKind(t, err, fault.Forbidden)
	_, err = a.JoinWithPasskey(t.Context(), invitation, credential(2))
	wantKind(t, err, fault.Forbidden)
	_, err = a.JoinWithSSO(t.Context(), invitation, vouched(a, "uma")) // the refusals have not used it up
	must(t, err)

	link, _, err := a.LoginLink(AdminCaller(), token)
	must(t, err)
	operator, _, err := a.UseLoginLink(link, "", token)
	must(t, err)
	_, recovery, err := a.Recover(t.Context(), operator, member.ID, false)
	must(t, err)
	_, err = a.JoinWithSSO(t.Context(), recovery, vouched(a, "ada"))
	must(t, err)
	if who, _ := signInBySSO(t, a, vouched(a, "ada")); who.ID != member.ID {
		t.Errorf("she is %+v", who)
	}
}

func TestRecoveryLinkMovesAMemberToAnotherAccountOrToAPasskey(t *testing.T) {
	a := opened(t, "o1", &clock{start})
	member := joinBySSO(t, a, Editor, "old").Member
	_, cookie := signInBySSO(t, a, vouched(a, "old"))

	_, code, err := a.Recover(t.Context(), AdminCaller(), member, true)
	must(t, err)
	_, err = a.JoinWithPasskey(t.Context(), code, credential(1))
	wantKind(t, err, fault.Forbidden)
	identity, err := a.JoinWithSSO(t.Context(), code, vouched(a, "new"))
	must(t, err)
	_, _, err = a.BySession(cookie, nil)
	wantKind(t, err, fault.Unauthorized)
	_, err = a.IdentityOf(vouched(a, "old"))
	wantKind(t, err, fault.NotFound)

	// The link's maker may have used it, so revoking what they created ends the identity.
	if all := a.Recovered(); len(all) != 1 || all[0].ID != identity.ID || all[0].RecoveredBy != "admin" {
		t.Errorf("recovered: %+v", all)
	}
	must(t, a.EndRecovered(t.Context(), AdminCaller(), identity.ID))
	_, err = a.IdentityOf(vouched(a, "new"))
	wantKind(t, err, fault.NotFound)

	other := joinBySSO(t, a, Editor, "bob").Member
	_, code, err = a.Recover(t.Context(), AdminCaller(), other, false)
	must(t, err)
	passkey, err := a.JoinWithPasskey(t.Context(), code, credential(2))
	must(t, err)
	signedInWith(t, a, passkey)
}

func TestRemovedMemberFreesTheAccount(t *testing.T) {
	a := opened(t, "o1", &clock{start})
	member := joinBySSO(t, a, Editor, "ada").Member
	_, cookie := signInBySSO(t, a, vouched(a, "ada"))
	_, err := a.Remove(t.Context(), AdminCaller(), Member, member)
	must(t, err)

	_, _, err = a.BySession(cookie, nil)
	wantKind(t, err, fault.Unauthorized)
	if again := joinBySSO(t, a, Analyst, "ada").Member; again == member || len(a.identities) != 1 {
		t.Errorf("she is %s again, and the index has %v", again, a.identities)
	}
}

func TestIdentityWithoutItsSubjectOpensNothing(t *testing.T) {
	c := &clock{start}
	first, second := opened(t, "o1", c), opened(t, "o2", c)
	member := join(t, first, "Ada", Owner, 1)
	identity, err := first.LinkAccount(t.Context(), signedInByWallet(t, first, member), vouched(first, "ada"))
	must(t, err)

	// As an origin of release 0.5 passes them on.
	stripped, err := first.Exchange(Records{})
	must(t, err)
	for i := range stripped.Entries {
		stripped.Entries[i].Subject = ""
	}
	for _, a := range []*Accounts{first, second} {
		_, err = a.Exchange(stripped)
		must(t, err)
	}

	signInBySSO(t, first, vouched(first, "ada"))
	_, _, err = second.SignInWithSSO(identity, vouched(second, "ada"))
	wantKind(t, err, fault.Forbidden)
	_, err = second.SignIn(member)
	wantKind(t, err, fault.Forbidden)

	syncBoth(t, first, second)
	signInBySSO(t, second, vouched(second, "ada"))
}

func TestOnlyPresenceAtTheProviderConfirms(t *testing.T) {
	c := &clock{start}
	a := opened(t, "o1", c)
	joinBySSO(t, a, Owner, "ada")
	silent := vouched(a, "ada")
	silent.IsPresent = false

	present, _ := signInBySSO(t, a, vouched(a, "ada"))
	unattended, _ := signInBySSO(t, a, silent)
	if a.Confirmation(present) != Confirmed || a.Confirmation(unattended) != SignInNow {
		t.Errorf("present: %s, unattended: %s", a.Confirmation(present), a.Confirmation(unattended))
	}

	owner := Owner
	_, err := a.ChangeMember(t.Context(), unattended, joinBySSO(t, a, Editor, "bob").Member, nil, &owner)
	must(t, err)
	if bob, _ := signInBySSO(t, a, vouched(a, "bob")); a.Confirmation(bob) != NotVouched {
		t.Errorf("an owner whom an unconfirmed session has promoted is %s", a.Confirmation(bob))
	}
}
