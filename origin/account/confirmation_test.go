package account

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

func signedInWith(t *testing.T, a *Accounts, passkey Entry) Caller {
	t.Helper()
	who, _, err := a.SignInWith(passkey)
	must(t, err)
	return who
}

func signedInByWallet(t *testing.T, a *Accounts, member Entry) Caller {
	t.Helper()
	cookie, err := a.SignIn(member)
	must(t, err)
	who, _, err := a.BySession(cookie, nil)
	must(t, err)
	return who
}

// waysToAnOwner are all the ways in which a caller can get a newly signed session of an owner.
var waysToAnOwner = map[string]func(t *testing.T, a *Accounts, by Caller) Caller{
	"a passkey after a login link": func(t *testing.T, a *Accounts, by Caller) Caller {
		if !a.SignedInRecently(by) {
			code, _, err := a.LoginLink(by, nil)
			must(t, err)
			_, cookie, err := a.UseLoginLink(code, "", nil)
			must(t, err)
			by, _, err = a.BySession(cookie, nil)
			must(t, err)
		}

		p, err := a.AddPasskey(t.Context(), by, credential(2))
		must(t, err)
		return signedInWith(t, a, p)
	},
	"a recovery link": func(t *testing.T, a *Accounts, by Caller) Caller {
		_, code, err := a.Recover(t.Context(), by, by.ID, true)
		must(t, err)
		p, err := a.JoinWithPasskey(t.Context(), code, credential(2))
		must(t, err)
		return signedInWith(t, a, p)
	},
	"an invitation and a passkey": func(t *testing.T, a *Accounts, by Caller) Caller {
		_, code, err := a.Invite(t.Context(), by, "Mallory", Owner, 0)
		must(t, err)
		p, err := a.JoinWithPasskey(t.Context(), code, credential(2))
		must(t, err)
		return signedInWith(t, a, p)
	},
	"an invitation and a wallet": func(t *testing.T, a *Accounts, by Caller) Caller {
		_, code, err := a.Invite(t.Context(), by, "Mallory", Owner, 0)
		must(t, err)
		member, err := a.Join(t.Context(), code, model.Wallet{2})
		must(t, err)
		return signedInByWallet(t, a, member)
	},
	"promoting an editor with a passkey": func(t *testing.T, a *Accounts, by Caller) Caller {
		p := joinByPasskey(t, a, Editor, 2)
		_, err := a.ChangeMember(t.Context(), by, p.Member, nil, new(Owner))
		must(t, err)
		return signedInWith(t, a, p)
	},
	"promoting an editor with a wallet": func(t *testing.T, a *Accounts, by Caller) Caller {
		member, err := a.ChangeMember(t.Context(), by, join(t, a, "Mallory", Editor, 2).ID, nil, new(Owner))
		must(t, err)
		return signedInByWallet(t, a, member)
	},
}

func TestOldSessionCannotMakeItselfAConfirmedOwner(t *testing.T) {
	for name, way := range waysToAnOwner {
		for age, want := range map[time.Duration]Confirmation{14 * time.Minute: Confirmed, 15 * time.Minute: NotVouched} {
			t.Run(name+" after "+age.String(), func(t *testing.T) {
				c := &clock{start}
				a, other := opened(t, "o1", c), opened(t, "o2", c)
				owner := signedInWith(t, a, joinByPasskey(t, a, Owner, 1))
				c.now = c.now.Add(age)

				who := way(t, a, owner)
				if got := a.Confirmation(who); got != want || who.Role != Owner {
					t.Fatalf("the %s is %s, want %s", who.Role, got, want)
				}

				next, err := a.AddPasskey(t.Context(), who, credential(3))
				must(t, err)
				syncBoth(t, a, other)
				if got := other.Confirmation(signedInWith(t, other, next)); got != want {
					t.Errorf("its next passkey is %s at another origin, want %s", got, want)
				}
			})
		}
	}
}

func TestInvitationByAKeyConfirmsNobodyUntilTheOperatorRecoversTheOwner(t *testing.T) {
	a := opened(t, "o1", &clock{start})
	_, secret, err := a.AddKey(t.Context(), AdminCaller(), NewKey{Name: "all", Scopes: Scopes(), Site: "https://club.example"})
	must(t, err)
	key, err := a.ByKey(secret)
	must(t, err)

	who := waysToAnOwner["an invitation and a wallet"](t, a, key)
	if got := a.Confirmation(who); got != NotVouched {
		t.Fatalf("got %s", got)
	}

	_, code, err := a.Recover(t.Context(), AdminCaller(), who.ID, true)
	must(t, err)
	p, err := a.JoinWithPasskey(t.Context(), code, credential(1))
	must(t, err)
	if got := a.Confirmation(signedInWith(t, a, p)); got != Confirmed {
		t.Errorf("after the recovery: %s", got)
	}
}

func TestConfirmedOwnerVouchesForTheEditorWhomAnOldSessionInvited(t *testing.T) {
	c := &clock{start}
	a := opened(t, "o1", c)
	ownersPasskey := joinByPasskey(t, a, Owner, 1)
	old := signedInWith(t, a, ownersPasskey)
	c.now = c.now.Add(time.Hour)

	_, code, err := a.Invite(t.Context(), old, "Eva", Editor, 0)
	must(t, err)
	p, err := a.JoinWithPasskey(t.Context(), code, credential(2))
	must(t, err)
	_, err = a.ChangeMember(t.Context(), signedInWith(t, a, ownersPasskey), p.Member, nil, new(Owner))
	must(t, err)

	if got := a.Confirmation(signedInWith(t, a, p)); got != Confirmed {
		t.Errorf("got %s", got)
	}
}
