package account

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

var start = time.Date(2026, 3, 4, 5, 6, 7, 0, time.UTC)

// clock is a time that tests move.
type clock struct{ now time.Time }

func open(t *testing.T, dir string, self model.NodeName, c *clock) (*Accounts, *kv.DB) {
	t.Helper()
	db, err := kv.Open(kv.Config{Dir: dir, Sync: dir != ""})
	must(t, err)
	a, err := Open(Config{Self: self, Now: func() time.Time { return c.now }}, db)
	must(t, err)
	return a, db
}

func opened(t *testing.T, self model.NodeName, c *clock) *Accounts {
	t.Helper()
	a, db := open(t, "", self, c)
	t.Cleanup(func() { _ = db.Close() })
	return a
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantKind(t *testing.T, err error, k fault.Kind) {
	t.Helper()
	if err == nil || fault.KindOf(err) != k {
		t.Errorf("got %v, want %s", err, k)
	}
}

// join makes a member.
func join(t *testing.T, a *Accounts, name string, role Role, wallet byte) Entry {
	t.Helper()
	_, code, err := a.Invite(t.Context(), AdminCaller(), name, role, 0)
	must(t, err)
	e, err := a.Join(t.Context(), code, model.Wallet{wallet})
	must(t, err)
	return e
}

func TestAccountsSurviveARestartWithoutTheirSecrets(t *testing.T) {
	dir, c := t.TempDir(), &clock{start}
	a, db := open(t, dir, "o1", c)
	ada := join(t, a, "Ada", Owner, 1)
	_, secret, err := a.AddKey(t.Context(), AdminCaller(), NewKey{Name: "site", Scopes: []string{VideosRead}})
	must(t, err)
	cookie, err := a.SignIn(ada)
	must(t, err)
	for _, b := range []*kv.Bucket{a.rows, a.sessions} {
		must(t, b.Scan(nil, nil, func(key, value []byte) (bool, error) {
			for _, s := range []string{secret[len(liveKey)+idChars:], cookie} {
				if strings.Contains(string(key)+string(value), s) {
					t.Errorf("a secret is stored: %s", value)
				}
			}
			return true, nil
		}))
	}
	must(t, db.Close())
	a, db = open(t, dir, "o1", c)
	defer db.Close()
	if who, err := a.ByKey(secret); err != nil || who.Name != "site" {
		t.Errorf("%+v, %v", who, err)
	}
	if who, _, err := a.BySession(cookie, nil); err != nil || who.ID != ada.ID || who.Role != Owner {
		t.Errorf("%+v, %v", who, err)
	}
}

func TestLastOwnerStays(t *testing.T) {
	a := opened(t, "o1", &clock{start})
	ada, bob := join(t, a, "Ada", Owner, 1), join(t, a, "Bob", Editor, 2)
	editor, owner := Editor, Owner
	_, err := a.Remove(t.Context(), AdminCaller(), Member, ada.ID)
	wantKind(t, err, fault.Conflict)
	_, err = a.ChangeMember(t.Context(), AdminCaller(), ada.ID, nil, &editor)
	wantKind(t, err, fault.Conflict)
	_, err = a.ChangeMember(t.Context(), ada.Caller(), bob.ID, nil, &owner)
	must(t, err)
	_, err = a.Remove(t.Context(), ada.Caller(), Member, ada.ID)
	must(t, err)
	if all := a.List(Member); len(all) != 1 || all[0].Name != "Bob" {
		t.Errorf("%+v", all)
	}
}

func TestNobodyGivesMoreThanTheyHave(t *testing.T) {
	a := opened(t, "o1", &clock{start})
	ada := join(t, a, "Ada", Owner, 1)
	// A key that manages people could otherwise make itself an owner.
	hr := Caller{Kind: Key, ID: "k", Scopes: []string{PeopleWrite, VideosRead, SessionsRead}}
	_, _, err := a.Invite(t.Context(), hr, "Eve", Owner, 0)
	wantKind(t, err, fault.Forbidden)
	_, _, err = a.Invite(t.Context(), hr, "Ann", Analyst, 0)
	must(t, err)
	_, _, err = a.AddKey(t.Context(), hr, NewKey{Name: "x", Scopes: []string{NodesWrite}})
	wantKind(t, err, fault.Forbidden)
	_, err = a.Remove(t.Context(), hr, Member, ada.ID)
	wantKind(t, err, fault.Forbidden)
	_, _, err = a.LoginLink(hr, nil)
	wantKind(t, err, fault.Forbidden)
}

func TestNewAdminTokenEndsTheOperatorsSessions(t *testing.T) {
	a := opened(t, "o1", &clock{start})
	code, _, err := a.LoginLink(AdminCaller(), []byte("old"))
	must(t, err)
	other, _, err := a.LoginLink(AdminCaller(), []byte("old"))
	must(t, err)
	who, cookie, err := a.UseLoginLink(code, "Grace", []byte("old"))
	if err != nil || who.Kind != Admin || who.Name != "Grace" {
		t.Fatalf("%+v, %v", who, err)
	}
	_, _, err = a.BySession(cookie, []byte("old"))
	must(t, err)
	_, _, err = a.BySession(cookie, []byte("new"))
	wantKind(t, err, fault.Unauthorized)
	_, _, err = a.UseLoginLink(other, "", []byte("new"))
	wantKind(t, err, fault.Forbidden)
}

func TestSessionsAreRenewedWhileInUse(t *testing.T) {
	c := &clock{start}
	a := opened(t, "o1", c)
	ada := join(t, a, "Ada", Editor, 1)
	idle, err := a.SignIn(ada)
	must(t, err)
	busy, err := a.SignIn(ada)
	must(t, err)
	for c.now.Sub(start) < maxSession-SessionLife {
		c.now = c.now.Add(SessionLife / 2)
		_, renewed, err := a.BySession(busy, nil)
		if err != nil || !renewed && c.now.Sub(start) <= maxSession-SessionLife {
			t.Fatalf("after %v: renewed %v, %v", c.now.Sub(start), renewed, err)
		}
	}
	c.now = c.now.Add(SessionLife)
	_, _, err = a.BySession(busy, nil)
	wantKind(t, err, fault.Unauthorized)
	_, _, err = a.BySession(idle, nil)
	wantKind(t, err, fault.Unauthorized)
}

func TestExpiredThingsNoLongerWork(t *testing.T) {
	c := &clock{start}
	a := opened(t, "o1", c)
	_, code, err := a.Invite(t.Context(), AdminCaller(), "Ada", Editor, time.Hour)
	must(t, err)
	_, key, err := a.AddKey(t.Context(), AdminCaller(), NewKey{Name: "site", Scopes: []string{VideosRead}, Life: time.Hour})
	must(t, err)
	_, link, err := a.AddLink(AdminCaller(), UploadLink{Video: "v1"}, time.Hour)
	must(t, err)
	_, err = a.ByKey(key)
	must(t, err)
	_, err = a.Link(link)
	must(t, err)
	c.now = c.now.Add(time.Hour)
	_, err = a.Join(t.Context(), code, model.Wallet{1})
	wantKind(t, err, fault.Forbidden)
	_, err = a.ByKey(key)
	wantKind(t, err, fault.Unauthorized)
	_, err = a.Link(link)
	wantKind(t, err, fault.Unauthorized)
	for _, junk := range []string{"", "sg_live_", "sg_test_" + strings.Repeat("a", 36), key + "x", key[:len(key)-1]} {
		_, err = a.ByKey(junk)
		wantKind(t, err, fault.Unauthorized)
	}
}

func TestExpiryOfAKeyIsAChange(t *testing.T) {
	c := &clock{start}
	a := opened(t, "o1", c)
	_, _, err := a.AddKey(t.Context(), AdminCaller(), NewKey{Name: "site", Scopes: []string{VideosRead}, Life: time.Hour})
	must(t, err)
	must(t, a.prune())
	changed := a.Changed()
	for _, expired := range []bool{false, true} {
		must(t, a.prune())
		select {
		case <-changed:
			if !expired {
				t.Error("changed before the key has expired")
			}
		default:
			if expired {
				t.Error("nobody learns that the key has expired")
			}
		}
		c.now = c.now.Add(time.Hour)
	}
}

// Three origins change the same entries while they cannot reach each other. Whatever the order in
// which they exchange them afterwards, all agree, and nobody who was removed returns.
func TestOriginsAgreeInAnyOrder(t *testing.T) {
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 0))
		c := &clock{start}
		all := []*Accounts{opened(t, "o1", c), opened(t, "o2", c), opened(t, "o3", c)}
		boss := join(t, all[0], "Boss", Owner, 9)
		ada, bob := join(t, all[0], "Ada", Editor, 1), join(t, all[0], "Bob", Editor, 2)
		_, secret, err := all[0].AddKey(t.Context(), AdminCaller(), NewKey{Name: "site", Scopes: []string{VideosRead}})
		must(t, err)
		syncBoth(t, all[0], all[1])
		syncBoth(t, all[0], all[2])
		if _, err := all[1].ByKey(secret); err != nil {
			t.Fatal(err)
		}
		analyst, operator := Analyst, Operator
		_, err = all[0].ChangeMember(context.Background(), AdminCaller(), ada.ID, nil, &analyst)
		must(t, err)
		_, err = all[1].ChangeMember(context.Background(), AdminCaller(), ada.ID, nil, &operator) // at the same moment
		must(t, err)
		_, err = all[2].Remove(context.Background(), AdminCaller(), Member, bob.ID)
		must(t, err)
		c.now = c.now.Add(time.Second)
		name := "Robert"
		_, err = all[1].ChangeMember(context.Background(), AdminCaller(), bob.ID, &name, nil) // later than the removal
		must(t, err)
		for range 12 {
			i, j := random.IntN(3), random.IntN(3)
			syncBoth(t, all[i], all[j])
		}
		for _, p := range [][2]int{{0, 1}, {1, 2}, {0, 1}, {0, 2}} {
			syncBoth(t, all[p[0]], all[p[1]])
		}
		for _, a := range all {
			members := a.List(Member)
			if len(members) != 2 || members[0].ID != boss.ID && members[1].ID != boss.ID {
				t.Errorf("seed %d: members %+v", seed, members)
			}
			i := slices.IndexFunc(members, func(e Entry) bool { return e.ID == ada.ID })
			if want, _ := all[0].find(Member, ada.ID); i < 0 || members[i].Role != want.Role {
				t.Errorf("seed %d: Ada is %+v, want %+v", seed, members, want)
			}
		}
	}
}

func syncBoth(t *testing.T, from, to *Accounts) {
	t.Helper()
	mine, err := from.Exchange(Records{})
	must(t, err)
	theirs, err := to.Exchange(mine)
	must(t, err)
	_, err = from.Exchange(theirs)
	must(t, err)
}

func TestInvitationWorksAtItsOriginAlone(t *testing.T) {
	c := &clock{start}
	one, two := opened(t, "o1", c), opened(t, "o2", c)
	_, code, err := one.Invite(t.Context(), AdminCaller(), "Ada", Editor, 0)
	must(t, err)
	syncBoth(t, one, two)
	_, err = two.Join(t.Context(), code, model.Wallet{1})
	wantKind(t, err, fault.Conflict)
	_, err = one.Join(t.Context(), code, model.Wallet{1})
	must(t, err)
	_, err = one.Join(t.Context(), code, model.Wallet{2})
	wantKind(t, err, fault.Forbidden)
}
