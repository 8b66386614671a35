package account

import (
	"encoding/json"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/account/webauthn"
)

func credential(id ...byte) NewPasskey {
	return NewPasskey{"Phone", webauthn.Credential{ID: id, PublicKey: []byte("key"), Domain: "yard.example"}}
}

// joinByPasskey makes a member, and returns their passkey.
func joinByPasskey(t *testing.T, a *Accounts, role Role, id byte) Entry {
	t.Helper()
	_, code, err := a.Invite(t.Context(), AdminCaller(), "Tess", role, 0)
	must(t, err)
	p, err := a.JoinWithPasskey(t.Context(), code, credential(id))
	must(t, err)
	return p
}

// viaRelease04 returns an origin's entries as an origin of release 0.4 passes them on.
func viaRelease04(t *testing.T, a *Accounts) Records {
	t.Helper()
	all, err := a.Exchange(Records{})
	must(t, err)
	for i := range all.Entries {
		all.Entries[i].Ownership = Ownership{}
	}
	return all
}

func TestRemovedMembersPasskeyOpensNothingAtAnyOrigin(t *testing.T) {
	c := &clock{start}
	first, second, behind := opened(t, "o1", c), opened(t, "o2", c), opened(t, "o3", c)
	p := joinByPasskey(t, first, Editor, 1)
	syncBoth(t, first, second)
	syncBoth(t, first, behind)
	who, cookie, err := second.SignInWith(p)
	must(t, err)
	_, err = first.Remove(t.Context(), AdminCaller(), Member, p.Member)
	must(t, err)
	// She adds a passkey at an origin that has not heard of the removal.
	_, err = behind.AddPasskey(t.Context(), who, credential(2))
	must(t, err)

	syncBoth(t, first, second)
	syncBoth(t, second, behind)
	syncBoth(t, behind, first)
	for _, a := range []*Accounts{first, second, behind} {
		for _, id := range []byte{1, 2} {
			_, err := a.PasskeyWith([]byte{id})
			wantKind(t, err, fault.NotFound)
		}
		_, _, err = a.SignInWith(p)
		wantKind(t, err, fault.Forbidden)
		if e := a.entries[p.ID]; !e.Ended || e.Credential != nil {
			t.Errorf("%s keeps %+v", a.cfg.Self, e)
		}
	}
	_, _, err = second.BySession(cookie, nil)
	wantKind(t, err, fault.Unauthorized)
}

func TestPasskeySurvivesAnOriginThatDropsItsKey(t *testing.T) {
	c := &clock{start}
	first, second := opened(t, "o1", c), opened(t, "o2", c)
	joinByPasskey(t, first, Editor, 1)
	for _, a := range []*Accounts{first, second} {
		_, err := a.Exchange(viaRelease04(t, first))
		must(t, err)
	}
	_, err := second.PasskeyWith([]byte{1})
	wantKind(t, err, fault.NotFound)
	syncBoth(t, second, first)
	for _, a := range []*Accounts{first, second} {
		_, err := a.PasskeyWith([]byte{1})
		must(t, err)
	}
}

func TestRecoveryEndsAPasskeyWhoseKeyHasNotArrived(t *testing.T) {
	c := &clock{start}
	first, second := opened(t, "o1", c), opened(t, "o2", c)
	p := joinByPasskey(t, first, Editor, 1)
	_, err := second.Exchange(viaRelease04(t, first))
	must(t, err)
	_, _, err = second.Recover(t.Context(), AdminCaller(), p.Member, false)
	must(t, err)
	syncBoth(t, second, first)
	_, err = first.PasskeyWith([]byte{1})
	wantKind(t, err, fault.NotFound)
}

func TestMembersWithoutWalletsAreDifferentPeople(t *testing.T) {
	a, owner := opened(t, "o1", &clock{start}), Owner
	promoted, other := joinByPasskey(t, a, Analyst, 1), joinByPasskey(t, a, Analyst, 2)
	_, err := a.ChangeMember(t.Context(), AdminCaller(), promoted.Member, nil, &owner)
	must(t, err)
	if role := a.entries[other.Member].Role; role != Analyst {
		t.Errorf("the other member is an %s", role)
	}
	_, err = a.MemberWith(a.entries[promoted.Member].Wallet)
	wantKind(t, err, fault.NotFound)
}

func TestPasskeysHaveLimits(t *testing.T) {
	a := opened(t, "o1", &clock{start})
	who, _, err := a.SignInWith(joinByPasskey(t, a, Analyst, 0))
	must(t, err)
	var last Entry
	for i := range byte(maxOwnPasskeys - 1) {
		last, err = a.AddPasskey(t.Context(), who, credential(1, i))
		must(t, err)
	}
	_, err = a.AddPasskey(t.Context(), who, credential(2))
	wantKind(t, err, fault.TooMany)
	for i := range byte(maxPasskeysAdded - maxOwnPasskeys + 1) {
		_, err = a.RemovePasskey(t.Context(), who, last.ID, "yard.example")
		must(t, err)
		last, err = a.AddPasskey(t.Context(), who, credential(3, i))
	}
	wantKind(t, err, fault.TooMany)

	_, code, err := a.Recover(t.Context(), AdminCaller(), who.ID, false)
	must(t, err)
	p, err := a.JoinWithPasskey(t.Context(), code, credential(4))
	must(t, err)
	p.Credential.ID, p.Credential.PublicKey = make([]byte, 1023), make([]byte, 600)
	raw, err := json.Marshal(p)
	must(t, err)
	if all := len(raw) * maxPasskeys; all > MaxRecords/4 {
		t.Errorf("the largest passkeys take %d of the %d bytes that origins exchange", all, MaxRecords)
	}
}

func TestOldSessionAddsNoPasskey(t *testing.T) {
	c := &clock{start}
	a := opened(t, "o1", c)
	_, cookie, err := a.SignInWith(joinByPasskey(t, a, Editor, 1))
	must(t, err)
	c.now = start.Add(addWithin)
	who, _, err := a.BySession(cookie, nil)
	must(t, err)
	_, err = a.AddPasskey(t.Context(), who, credential(2))
	wantKind(t, err, fault.Conflict)
}
