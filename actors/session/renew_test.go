package session_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

var shortTTL = session.Config{TTL: 8 * time.Second, Linger: time.Minute, MaxPerWallet: 1, MaxPerEdge: 1}

// openFor opens a session for alice, whose login lasts that long.
func (h *testEdge) openFor(t *testing.T, login time.Duration) (model.SessionInfo, model.Ticket) {
	t.Helper()
	info, first, err := h.Open(t.Context(), "v", model.Viewer{Wallet: alice, Until: time.Now().Add(login)})
	if err != nil {
		t.Fatal(err)
	}
	return info, first
}

// play requests something once a second, while the chain's head is confirmed.
func (h *testEdge) play(with model.Ticket, d time.Duration) {
	for range d / time.Second {
		h.set(func() { h.confirmed = time.Now() })
		h.Grant(with)
		time.Sleep(time.Second)
	}
	synctest.Wait()
}

// The edge, the wallet and the token have room for no other session.
func TestSessionInUseIsRenewedInPlace(t *testing.T) {
	withEdge(t, shortTTL, func(t *testing.T, h *testEdge) {
		h.set(func() { h.seats = 1 })
		info, first := h.openFor(t, time.Hour)
		playing := h.Grant(first)
		h.play(first, 30*time.Second)
		if playing.Context.Err() != nil || !playing.ExpiresAt.After(time.Now()) {
			t.Error("a response under way did not survive the renewals")
		}
		if got := h.state(t, info.Session).ExpiresAt; time.Until(got) != shortTTL.TTL {
			t.Errorf("expires in %v, want %v", time.Until(got), shortTTL.TTL)
		}
		h.set(func() {
			if len(h.reports) != 1 || len(h.freed) > 0 {
				t.Errorf("%d events and %d seats freed, want only the event of the opening", len(h.reports), len(h.freed))
			}
			h.holders[alice] = false // without an event
		})
		h.play(first, 24*time.Second)
		wantState(t, h.state(t, info.Session), model.Expired, "session-expired") // a lost right is not renewed
		h.set(func() {
			if last := h.receipts[len(h.receipts)-1]; last.Decision != model.Revoked {
				t.Errorf("a right that ended silently was not found after a renewal: %+v", last)
			}
		})
	})
}

// A page that has buffered the rest of the video makes no request.
func TestSessionWithAnEventStreamIsRenewed(t *testing.T) {
	withEdge(t, shortTTL, func(t *testing.T, h *testEdge) {
		info, _ := h.openFor(t, time.Hour)
		_, unsubscribe, err := h.Subscribe(info.Session)
		if err != nil {
			t.Fatal(err)
		}
		h.play("another ticket", 3*shortTTL.TTL)
		wantState(t, h.state(t, info.Session), model.Active, "")
		unsubscribe()
		h.play("another ticket", 2*shortTTL.TTL)
		wantState(t, h.state(t, info.Session), model.Expired, "session-expired")
	})
}

func TestRenewalsEnd(t *testing.T) {
	for name, tc := range map[string]struct {
		login, played time.Duration
		reason        string // in the event
	}{
		"when the session is idle": {time.Hour, 10 * time.Second, model.Unused},
		"with the login":           {time.Minute, 60 * time.Second, "session-expired"},
	} {
		t.Run(name, func(t *testing.T) {
			withEdge(t, shortTTL, func(t *testing.T, h *testEdge) {
				info, first := h.openFor(t, tc.login)
				h.play(first, tc.played)
				time.Sleep(4 * time.Second)
				wantState(t, h.state(t, info.Session), model.Expired, "session-expired")
				h.set(func() {
					if last := h.reports[len(h.reports)-1]; last.Type != model.ViewingEnded || last.Reason != tc.reason {
						t.Errorf("last event: %+v", last)
					}
				})
			})
		})
	}
}

func TestRenewalsDoNotOutlastTheLogin(t *testing.T) {
	withEdge(t, shortTTL, func(t *testing.T, h *testEdge) {
		info, first := h.openFor(t, time.Minute)
		h.play(first, 59*time.Second)
		wantState(t, h.state(t, info.Session), model.Active, "")
		if c, err := sealer(t).Open(h.NewestTicket(first)); err != nil || time.Until(c.Expires) != time.Second {
			t.Errorf("the newest ticket expires in %v, want 1s: %v", time.Until(c.Expires), err)
		}
		h.play(first, time.Second)
		wantState(t, h.state(t, info.Session), model.Expired, "session-expired")
	})
}

func TestRenewalsWithoutAnOriginEndAfterTheGrace(t *testing.T) {
	for name, tc := range map[string]struct {
		grace, silence time.Duration
		want           model.SessionState
	}{
		"within the default grace": {15 * time.Minute, 17 * time.Minute, model.Active},
		"after it":                 {15 * time.Minute, 20 * time.Minute, model.Expired},
		"within a long grace":      {2 * time.Hour, 2 * time.Hour, model.Active},
	} {
		t.Run(name, func(t *testing.T) {
			cfg := shortTTL
			cfg.OriginGrace = tc.grace
			withEdge(t, cfg, func(t *testing.T, h *testEdge) {
				info, first := h.openFor(t, time.Hour)
				h.set(func() { h.silence = tc.silence })
				h.play(first, 10*time.Second)
				if got := h.state(t, info.Session).State; got != tc.want {
					t.Errorf("session is %s, want %s", got, tc.want)
				}
			})
		})
	}
}

// Another edge, whose TTL is longer, may renew the session by an hour for 20 minutes before it learns of the closing.
func TestClosingOutlastsEveryTicket(t *testing.T) {
	for name, end := range map[string]func(*testEdge, model.SessionID, model.Ticket) error{
		"by its id":                   func(h *testEdge, id model.SessionID, _ model.Ticket) error { return h.Close(id) },
		"by its expired first ticket": (*testEdge).CloseTicket,
		"on an edge of an old release": func(h *testEdge, id model.SessionID, _ model.Ticket) error {
			return h.closings.Close(model.Closing{ID: string(id), Wallet: alice, Until: time.Now().Add(time.Second)})
		},
	} {
		t.Run(name, func(t *testing.T) {
			withEdge(t, shortTTL, func(t *testing.T, h *testEdge) {
				info, first := h.openFor(t, 12*time.Hour)
				h.play(first, 10*time.Second)
				if err := end(h, info.Session, first); err != nil {
					t.Fatal(err)
				}
				wantState(t, h.state(t, info.Session), model.Closed, "closed")
				h.closings.mu.Lock()
				defer h.closings.mu.Unlock()
				if got := time.Until(h.closings.longest); got != 80*time.Minute {
					t.Errorf("closed for %v, want 1h20m", got)
				}
			})
		})
	}
}

func TestRenewalAddsAtMostAnHour(t *testing.T) {
	withEdge(t, session.Config{TTL: 24 * time.Hour}, func(t *testing.T, h *testEdge) {
		id := ticket.Renewable(model.NewSessionID(""), ticket.MaxRenewal)
		given, err := sealer(t).Seal(ticket.Claims{Session: id, Video: "v", Wallet: alice, Opened: time.Now(), Expires: time.Now().Add(15*time.Minute + time.Second)})
		if err != nil {
			t.Fatal(err)
		}
		h.adopt(t, given)
		h.play(given, time.Second)
		if got := time.Until(h.state(t, id).ExpiresAt); got != time.Hour {
			t.Errorf("expires in %v, want 1h", got)
		}
	})
}

func TestOnlyGuestsAreRenewedAfterARotationOfTheSecret(t *testing.T) {
	withEdge(t, session.Config{TTL: 8 * time.Second}, func(t *testing.T, h *testEdge) {
		h.set(func() { h.public = true })
		signedIn, first := h.openFor(t, time.Hour)
		guest, second := h.open(t, "v", guestWallet)
		h.set(func() { h.rotated = true })
		for range 5 {
			h.play(first, time.Second)
			h.play(second, time.Second)
		}
		wantState(t, h.state(t, guest.Session), model.Active, "")
		wantState(t, h.state(t, signedIn.Session), model.Expired, "session-expired")
	})
}

func TestSessionThatASiteOpenedIsNotRenewed(t *testing.T) {
	withEdge(t, shortTTL, func(t *testing.T, h *testEdge) {
		id := model.NewSessionID("")
		given, err := sealer(t).Seal(ticket.Claims{Session: id, Video: "v", Wallet: alice, Opened: time.Now(), Expires: time.Now().Add(10 * time.Second)})
		if err != nil {
			t.Fatal(err)
		}
		h.adopt(t, given)
		h.play(given, 10*time.Second)
		wantState(t, h.state(t, id), model.Expired, "session-expired")
	})
}

func TestRenewedSessionMovesBetweenEdges(t *testing.T) {
	withTwoEdges(t, session.Config{TTL: 8 * time.Second, Linger: time.Minute}, func(t *testing.T, a, b *testEdge) {
		info, first := a.openFor(t, time.Hour)
		a.play(first, 10*time.Second)
		if _, _, err := b.Adopt(t.Context(), first); fault.KindOf(err) != fault.Expired {
			t.Fatalf("an expired ticket at another edge: %v", err)
		}
		second := a.NewestTicket(first)
		for _, with := range []model.Ticket{second, first} { // the first one works once the session is there
			if g := b.adopt(t, with); g.State != model.Active || g.Session != info.Session {
				t.Fatalf("at the other edge: %+v", g)
			}
		}
		b.play(first, 10*time.Second)
		if a.NewestTicket(second) != second || b.NewestTicket(first) == second {
			t.Error("the session must be renewed only where it is in use")
		}
		wantState(t, a.state(t, info.Session), model.Expired, "session-expired")
		third := b.NewestTicket(first)
		if g := a.adopt(t, third); g.State != model.Active {
			t.Fatalf("back at the first edge: %+v", g)
		}
		if err := a.CloseTicket(info.Session, first); err != nil {
			t.Fatal(err)
		}
		wantState(t, a.state(t, info.Session), model.Closed, "closed")
		wantState(t, b.state(t, info.Session), model.Closed, "closed")
	})
}

func TestGuestKeepsAReplacedFileUntilItIsDeleted(t *testing.T) {
	withEdge(t, shortTTL, func(t *testing.T, h *testEdge) {
		h.set(func() { h.public, h.file = true, 1 })
		info, first := h.open(t, "v", guestWallet)
		h.set(func() { h.file, h.earlier = 2, []model.EarlierFile{{Number: 1, Gate: []byte(`"public"`)}} })
		h.changeGate("v", true)
		h.play(first, 20*time.Second)
		if g := h.Grant(first); g.State != model.Active || g.File != 1 {
			t.Errorf("after the renewals: %+v", g)
		}
		h.set(func() { h.earlier = nil })
		h.changeGate("v", true)
		wantState(t, h.state(t, info.Session), model.Expired, "session-expired")
	})
}
