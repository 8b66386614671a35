package session_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// closings fakes Closings for one edge and passes each closing to the other one.
type closings struct {
	sessions *session.Service
	other    *closings // may be nil

	mu          sync.Mutex // guards what follows
	known       map[string]bool
	unavailable error     // returned by Await
	crowded     bool      // returned by Crowded
	longest     time.Time // of all closings
}

func (c *closings) Await(context.Context) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.unavailable
}

func (c *closings) Has(id string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.known[id]
}

func (c *closings) Crowded() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.crowded
}

func (c *closings) Close(cl model.Closing) error {
	for _, at := range []*closings{c, c.other} {
		if at != nil {
			at.learn(cl)
		}
	}
	return nil
}

func (c *closings) Note(cl model.Closing) { go func() { _ = c.Close(cl) }() }

func (c *closings) learn(cl model.Closing) {
	c.mu.Lock()
	again := c.known[cl.ID]
	c.known[cl.ID] = true
	if cl.Until.After(c.longest) {
		c.longest = cl.Until
	}
	c.mu.Unlock()
	if !again {
		c.sessions.Ended(cl)
	}
}

// wantClosed fails unless the ticket is rejected as that of a closed session.
func (h *testEdge) wantClosed(t *testing.T, ticket model.Ticket) {
	t.Helper()
	synctest.Wait()
	g, _, err := h.Adopt(t.Context(), ticket)
	if err == nil && g.State != model.Closed || err != nil && fault.KindOf(err) != fault.NotFound {
		t.Errorf("ticket of a closed session: grant %+v, error %v", g, err)
	}
}

func TestClosedSessionIsClosedOnEveryEdge(t *testing.T) {
	withTwoEdges(t, session.Config{}, func(t *testing.T, a, b *testEdge) {
		info, both := a.open(t, "v", alice)
		b.adopt(t, both)
		if err := a.Close(info.Session); err != nil {
			t.Fatal(err)
		}
		a.wantClosed(t, both)
		b.wantClosed(t, both)

		there, only := b.open(t, "v", bob)
		if err := a.CloseTicket(there.Session, only); err != nil {
			t.Fatalf("closing on an edge without the session: %v", err)
		}
		b.wantClosed(t, only)
		if a.asked[bob] != 0 {
			t.Error("closing by ticket asked a watcher")
		}
		if err := a.CloseTicket("another", only); fault.KindOf(err) != fault.NotFound {
			t.Errorf("closing with the ticket of another session: %v", err)
		}
	})
}

func TestOnlyTheOwnerClosesASession(t *testing.T) {
	withTwoEdges(t, session.Config{}, func(t *testing.T, a, b *testEdge) {
		a.set(func() { a.public = true })
		login := model.Viewer{Wallet: alice, Login: "phone12345", Until: time.Now().Add(time.Hour)}
		info, ticket, err := a.Open(t.Context(), "v", login)
		if err != nil {
			t.Fatal(err)
		}
		guest, _ := a.open(t, "v", guestWallet)
		for name, tc := range map[string]struct {
			at *testEdge
			id model.SessionID
			by model.Viewer
		}{
			"another wallet":                     {a, info.Session, model.Viewer{Wallet: bob, Login: "other12345"}},
			"another wallet at another edge":     {b, info.Session, model.Viewer{Wallet: bob, Login: "other12345"}},
			"a guest":                            {a, guest.Session, model.Viewer{}},
			"a guest at another edge":            {b, guest.Session, model.Viewer{}},
			"a wallet closes a guest's session":  {a, guest.Session, login},
			"unknown session":                    {b, "x", model.Viewer{}},
			"the right wallet without its login": {b, info.Session, model.Viewer{Wallet: alice}},
		} {
			if err := tc.at.CloseAs(tc.id, tc.by); fault.KindOf(err) != fault.NotFound {
				t.Errorf("%s: %v", name, err)
			}
		}
		wantState(t, a.state(t, info.Session), model.Active, "")
		wantState(t, a.state(t, guest.Session), model.Active, "")
		if err := b.CloseAs(info.Session, login); err != nil {
			t.Fatal(err)
		}
		a.wantClosed(t, ticket)
	})
}

func TestSessionClosedByTheWalletLimitIsClosedOnEveryEdge(t *testing.T) {
	withTwoEdges(t, session.Config{MaxPerWallet: 1}, func(t *testing.T, a, b *testEdge) {
		_, oldest := a.open(t, "v", alice)
		a.open(t, "v", alice)
		a.wantClosed(t, oldest)
		b.wantClosed(t, oldest)
	})
}

func TestSignOutEndsOnlyTheSessionsOfThatLogin(t *testing.T) {
	withTwoEdges(t, session.Config{}, func(t *testing.T, a, b *testEdge) {
		phone := model.Viewer{Wallet: alice, Login: "phone12345", Until: time.Now().Add(time.Hour)}
		tv := model.Viewer{Wallet: alice, Login: "tv12345678", Until: time.Now().Add(time.Hour)}
		enter := func(h *testEdge, v model.Viewer) model.Ticket {
			_, ticket, err := h.Open(t.Context(), "v", v)
			if err != nil {
				t.Fatal(err)
			}
			return ticket
		}
		first, second, other := enter(a, phone), enter(b, phone), enter(b, tv)
		if err := a.SignOut(phone); err != nil {
			t.Fatal(err)
		}
		for _, h := range []*testEdge{a, b} {
			h.wantClosed(t, first)
			h.wantClosed(t, second)
			if g := h.adopt(t, other); g.State != model.Active {
				t.Errorf("session of another login is %s", g.State)
			}
			if _, _, err := h.Open(t.Context(), "v", phone); fault.KindOf(err) != fault.Unauthorized {
				t.Errorf("opening with a login that was signed out: %v", err)
			}
		}
	})
}

func TestTicketIsRejectedUntilClosingsAreKnown(t *testing.T) {
	withTwoEdges(t, session.Config{}, func(t *testing.T, a, b *testEdge) {
		_, ticket := a.open(t, "v", alice)
		b.closings.unavailable = fault.New("test", fault.Unavailable, "an origin has not answered")
		if g, _, err := b.Adopt(t.Context(), ticket); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("adopted although closings are unknown: %+v, %v", g, err)
		}
		b.closings.unavailable = nil
		if g := b.adopt(t, ticket); g.State != model.Active {
			t.Errorf("session is %s", g.State)
		}
	})
}

// The login is signed out while the watcher decides.
func TestSessionClosedWhileItOpensIsClosed(t *testing.T) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		v := model.Viewer{Wallet: alice, Login: "phone12345", Until: time.Now().Add(time.Hour)}
		h.set(func() {
			h.decide = func(context.Context) (model.Verdict, error) {
				return model.Verdict{Allowed: true, Blocks: []model.BlockRef{block(10)}}, h.SignOut(v)
			}
		})
		_, ticket, err := h.Open(t.Context(), "v", v)
		if err != nil && !errors.Is(err, context.Canceled) {
			t.Fatal(err)
		}
		h.wantClosed(t, ticket)
	})
}

// A crowded list of closings makes the limits by address apply, but evicts no session.
func TestManyClosingsCrowdTheEdge(t *testing.T) {
	withEdge(t, session.Config{Unused: time.Second}, func(t *testing.T, h *testEdge) {
		_, ticket := h.open(t, "v", alice)
		if h.Crowded() {
			t.Error("crowded with one session")
		}
		h.closings.mu.Lock()
		h.closings.crowded = true
		h.closings.mu.Unlock()
		if !h.Crowded() {
			t.Error("not crowded with crowded closings")
		}
		time.Sleep(20 * time.Second) // longer than evictEvery
		if g := h.Grant(ticket); g == nil || g.State != model.Active {
			t.Errorf("a session was evicted because of closings: %+v", g)
		}
	})
}
