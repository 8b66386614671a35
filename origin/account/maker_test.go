package account

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// team is an origin with two owners, so that Ada can be removed.
type team struct {
	*Accounts
	t     *testing.T
	clock *clock
	ada   Entry
}

func newTeam(t *testing.T) team {
	c := &clock{start}
	a := opened(t, "o1", c)
	join(t, a, "Boss", Owner, 9)
	return team{a, t, c, join(t, a, "Ada", Owner, 1)}
}

// key makes a key with all scopes, and returns a function that authenticates it.
func (m team) key(by Caller, life time.Duration) func() Caller {
	m.t.Helper()
	_, secret, err := m.AddKey(m.t.Context(), by, NewKey{Name: "key", Scopes: Scopes(), Site: "https://club.example", Life: life})
	must(m.t, err)
	return func() Caller {
		m.t.Helper()
		who, err := m.ByKey(secret)
		must(m.t, err)
		return who
	}
}

func (m team) invite(by Caller) string {
	m.t.Helper()
	_, code, err := m.Invite(m.t.Context(), by, "Eve", Owner, 0)
	must(m.t, err)
	return code
}

func (m team) end(by, whom Caller) {
	m.t.Helper()
	_, err := m.Remove(m.t.Context(), by, whom.Kind, whom.ID)
	must(m.t, err)
}

func (m team) makeAda(role Role) {
	m.t.Helper()
	_, err := m.ChangeMember(m.t.Context(), AdminCaller(), m.ada.ID, nil, &role)
	must(m.t, err)
}

func (m team) wantRefused(code string) {
	m.t.Helper()
	_, err := m.Join(m.t.Context(), code, model.Wallet{7})
	wantKind(m.t, err, fault.Forbidden)
}

// works reports whether a key is accepted.
func (m team) works(key Caller) bool {
	_, isSuspended := m.Rights(m.entries[key.ID])
	return !isSuspended
}

// viaPreviousRelease returns records as an origin of the previous release passes them on.
func viaPreviousRelease(t *testing.T, a *Accounts) Records {
	t.Helper()
	all, err := a.Exchange(Records{})
	must(t, err)
	for i := range all.Entries {
		all.Entries[i].Lineage = Lineage{}
	}
	return all
}

func TestGrantsEndWithTheirMakerAndStayEnded(t *testing.T) {
	for name, c := range map[string]struct {
		lose      func(team)
		linksGoOn bool
	}{
		"removed":              {lose: func(m team) { m.end(AdminCaller(), m.ada.Caller()) }},
		"removed and invited":  {lose: func(m team) { m.end(AdminCaller(), m.ada.Caller()); join(m.t, m.Accounts, "Ada", Owner, 1) }},
		"demoted":              {lose: func(m team) { m.makeAda(Analyst) }},
		"demoted and promoted": {lose: func(m team) { m.makeAda(Analyst); m.makeAda(Owner) }},
		"made an editor":       {lose: func(m team) { m.makeAda(Editor) }, linksGoOn: true},
	} {
		t.Run(name, func(t *testing.T) {
			m := newTeam(t)
			ada := m.ada.Caller()
			own, byKey := m.invite(ada), m.invite(m.key(m.key(ada, 0)(), 0)())
			_, link, err := m.AddLink(ada, UploadLink{Video: "v"}, 0)
			must(t, err)
			login, _, err := m.LoginLink(ada, nil)
			must(t, err)
			c.lose(m)
			m.wantRefused(own)
			m.wantRefused(byKey)
			if open := m.List(Invitation); len(open) != 0 {
				t.Errorf("still listed: %+v", open)
			}
			if _, err := m.Link(link); (err == nil) != c.linksGoOn {
				t.Errorf("upload link: %v", err)
			}
			_, _, err = m.UseLoginLink(login, "", nil)
			wantKind(t, err, fault.Forbidden)
			// A request that was authenticated before the change.
			_, _, err = m.Invite(t.Context(), ada, "Eve", Owner, 0)
			wantKind(t, err, fault.Forbidden)
			_, _, err = m.AddKey(t.Context(), ada, NewKey{Name: "late", Scopes: []string{VideosRead}})
			wantKind(t, err, fault.Forbidden)
		})
	}
}

func TestKeysAreLimitedToTheRoleOfTheirMember(t *testing.T) {
	m := newTeam(t)
	key := m.key(m.key(m.ada.Caller(), 0)(), 0)
	for _, role := range []Role{Editor, Analyst, Operator, Owner} {
		m.makeAda(role)
		if got, want := key().Scopes, slices.Sorted(slices.Values(role.Scopes())); !slices.Equal(slices.Sorted(slices.Values(got)), want) {
			t.Errorf("the key of an %s has %v", role, got)
		}
	}

	_, writer, err := m.AddKey(t.Context(), key(), NewKey{Name: "cms", Scopes: []string{VideosWrite}})
	must(t, err)
	_, shop, err := m.AddKey(t.Context(), key(), NewKey{Name: "shop", Scopes: []string{OrdersWrite}})
	must(t, err)
	m.makeAda(Analyst)
	if who, err := m.ByKey(writer); err != nil || !slices.Equal(who.Scopes, []string{VideosRead}) {
		t.Errorf("%v, %v", who.Scopes, err)
	}
	_, err = m.ByKey(shop)
	wantKind(t, err, fault.Unauthorized)
}

func TestKeysEndWithTheirMemberAtEveryOriginUntilTheyAreAdopted(t *testing.T) {
	m := newTeam(t)
	other := opened(t, "o2", m.clock)
	old, secret, err := m.AddKey(t.Context(), m.key(m.ada.Caller(), 0)(), NewKey{Name: "cms", Scopes: []string{VideosWrite}})
	must(t, err)
	who, err := m.ByKey(secret)
	must(t, err)
	_, link, err := m.AddLink(who, UploadLink{Video: "v"}, 0)
	must(t, err)
	syncBoth(t, m.Accounts, other)
	wantDead := func() {
		t.Helper()
		syncBoth(t, m.Accounts, other)
		for _, a := range []*Accounts{m.Accounts, other} {
			_, err := a.ByKey(secret)
			wantKind(t, err, fault.Unauthorized)
		}
	}

	m.end(AdminCaller(), m.ada.Caller())
	wantDead()
	if _, err := m.Link(link); err == nil {
		t.Error("the key's upload link works")
	}
	m.clock.now = start.Add(keepEnded + time.Hour)
	must(t, m.prune()) // forgets the member
	wantDead()

	_, fresh, err := other.AdoptKey(t.Context(), AdminCaller(), old.ID)
	must(t, err)
	wantDead()
	if who, err := m.ByKey(fresh); err != nil || who.Name != "cms" || !slices.Equal(who.Scopes, old.Scopes) {
		t.Errorf("the adopted key: %+v, %v", who, err)
	}
}

func TestRotationKeepsTheSuccessorsPowers(t *testing.T) {
	for ender, want := range map[string][2]bool{"itself": {true, true}, "successor": {true, false}, "admin": {false, false}, "parent": {false, false}} {
		m := newTeam(t)
		parent := m.key(m.ada.Caller(), 0)
		old := m.key(parent(), 0)
		successor, sibling, code := m.key(old(), 0)(), m.key(old(), 0)(), m.invite(old())
		m.end(map[string]Caller{"itself": old(), "successor": successor, "admin": AdminCaller(), "parent": parent()}[ender], old())
		m.wantRefused(code)
		if got := [2]bool{m.works(successor), m.works(sibling)}; got != want {
			t.Errorf("ended by %s: successor and sibling work %v, want %v", ender, got, want)
		}
	}

	for _, top := range []Kind{Member, Admin} {
		m := newTeam(t)
		key := m.key(map[Kind]Caller{Member: m.ada.Caller(), Admin: AdminCaller()}[top], 0)()
		for range 2 * maxAncestors {
			next := m.key(key, 0)()
			m.end(next, key)
			key = next
		}
		m.clock.now = start.Add(keepEnded + time.Hour)
		must(t, m.prune())
		if !m.works(key) {
			t.Errorf("%s: the key has ended with the records of its predecessors", top)
		}

		m.end(AdminCaller(), m.ada.Caller())
		if isAdas := top == Member; m.works(key) == isAdas || m.Through(m.ada.Caller().Actor())[key.Actor()] != isAdas {
			t.Errorf("%s: rotations have changed who answers for the key", top)
		}
	}
}

func TestNothingOutlastsTheKeyThatMadeIt(t *testing.T) {
	m := newTeam(t)
	key, end := m.key(AdminCaller(), time.Hour)(), start.Add(time.Hour)
	invitation, _, err := m.Invite(t.Context(), key, "Eve", Editor, 0)
	must(t, err)
	link, _, err := m.AddLink(key, UploadLink{Video: "v"}, 0)
	must(t, err)
	for name, got := range map[string]time.Time{"key without an end": m.key(key, 0)().ExpiresAt, "longer key": m.key(key, 2*time.Hour)().ExpiresAt,
		"invitation": invitation.ExpiresAt, "link": link.Until} {
		if !got.Equal(end) {
			t.Errorf("%s expires at %v, want %v", name, got, end)
		}
	}
	if got := m.key(key, time.Minute)().ExpiresAt; !got.Equal(start.Add(time.Minute)) {
		t.Errorf("a shorter key expires at %v", got)
	}
}

func TestDemotionAtAnotherOriginEndsGrantsHere(t *testing.T) {
	for _, previous := range []bool{false, true} {
		m := newTeam(t)
		other := team{opened(t, "o2", m.clock), t, m.clock, m.ada}
		syncBoth(t, m.Accounts, other.Accounts)
		other.makeAda(Editor)
		// This origin does not know yet.
		code, key, lapses := m.invite(m.ada.Caller()), m.key(m.ada.Caller(), 0), m.Lapses()
		if previous {
			_, err := m.Exchange(viaPreviousRelease(t, other.Accounts))
			must(t, err)
		} else {
			syncBoth(t, other.Accounts, m.Accounts)
		}
		<-lapses
		_, err := m.Exchange(viaPreviousRelease(t, m.Accounts)) // an echo erases nothing
		must(t, err)
		if key().May(PeopleWrite) {
			t.Errorf("previous release %v: the key is not limited", previous)
		}
		m.makeAda(Owner)
		m.wantRefused(code)
	}
}

func TestDataOfThePreviousRelease(t *testing.T) {
	m := newTeam(t)
	stays, goes := m.ada.Caller(), join(t, m.Accounts, "Bob", Owner, 2).Caller()
	good, bad := m.invite(stays), m.invite(goes)
	ofStays, ofGoes := m.key(m.key(stays, 0)(), 0)(), m.key(m.key(goes, 0)(), 0)()
	// The previous release removed Bob, and recorded no lineage and no makers of links.
	for _, e := range viaPreviousRelease(t, m.Accounts).Entries {
		e.Ended = e.Ended || e.ID == goes.ID
		m.entries[e.ID] = e
	}
	link := uploadLink + newSecret()
	raw, err := json.Marshal(UploadLink{ID: "l", Video: "v", Until: start.Add(time.Hour)})
	must(t, err)
	must(t, m.links.Put(hash(link), raw))

	m.wantRefused(bad)
	if m.works(ofGoes) || !m.works(ofStays) {
		t.Errorf("the key of a removed member works: %v; that of another: %v", m.works(ofGoes), m.works(ofStays))
	}
	delete(m.entries, goes.ID)
	if m.works(ofGoes) {
		t.Error("the key of a forgotten member works")
	}
	_, err = m.Join(t.Context(), good, model.Wallet{3})
	must(t, err)
	m.end(AdminCaller(), stays)
	_, err = m.Link(link)
	must(t, err)
	if m.works(ofStays) {
		t.Error("the key works after its member's removal")
	}
}

func TestLineageSurvivesARestart(t *testing.T) {
	m := newTeam(t)
	ada := m.ada.Caller()
	key := m.key(ada, 0)()
	m.makeAda(Analyst)
	m.makeAda(Owner)
	again, err := Open(m.cfg, m.db)
	must(t, err)
	if !again.Lapsed(ada.Maker(), ToUse(VideosWrite)) || !again.Lapsed(key.Maker(), ToUse(NodesWrite)) || !again.Valid(key.Maker(), ToUse(VideosRead)) {
		t.Errorf("%+v", again.entries)
	}
	if stranger := (Maker{By: "key:unheard"}); again.Valid(stranger, Need{}) || again.Lapsed(stranger, Need{}) {
		t.Error("a grant of an unknown maker must be refused, but not ended")
	}
}

func TestEndedEntriesNeverBlockNewOnesAndNeverReturn(t *testing.T) {
	m := newTeam(t)
	oldest := Entry{ID: newID(), Kind: Key, CreatedAt: start.Add(-2 * time.Hour), ChangedAt: start.UnixMilli(), Ended: true}
	m.entries[oldest.ID] = oldest
	for range maxClosed + 1 {
		e := oldest
		e.ID, e.CreatedAt = newID(), start.Add(-time.Hour)
		m.entries[e.ID] = e
	}
	join(t, m.Accounts, "Eve", Editor, 3)
	if _, kept := m.entries[oldest.ID]; kept || len(m.entries) > maxClosed {
		t.Fatalf("%d entries; the oldest is kept: %v", len(m.entries), kept)
	}
	again, err := Open(m.cfg, m.db)
	must(t, err)
	oldest.Ended = false
	fresh := Entry{ID: newID(), Kind: Key, CreatedAt: start}
	_, err = again.Exchange(Records{[]Entry{oldest, fresh}})
	must(t, err)
	if keys := again.List(Key); len(keys) != 1 || keys[0].ID != fresh.ID {
		t.Errorf("keys after an exchange with an origin that missed a revocation: %+v", keys)
	}
}

func TestFullStoreStillTakesJoinsAndRevocations(t *testing.T) {
	m := newTeam(t)
	code := m.invite(AdminCaller())
	for range maxOpen - m.countOpen() {
		id := newID()
		m.entries[id] = Entry{ID: id, Kind: Key}
	}
	_, _, err := m.Invite(t.Context(), AdminCaller(), "One more", Editor, 0)
	wantKind(t, err, fault.TooMany)
	_, err = m.Join(t.Context(), code, model.Wallet{3})
	must(t, err)
	removed := m.ada
	removed.Ended = true
	_, err = m.Exchange(Records{[]Entry{{ID: newID(), Kind: Key}, removed}})
	wantKind(t, err, fault.TooMany)
	_, err = m.find(Member, m.ada.ID)
	wantKind(t, err, fault.NotFound)
}
