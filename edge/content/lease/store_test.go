package lease_test

import (
	"encoding/json"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestWorkOfTheOriginDoesNotGrowWithViewers(t *testing.T) {
	for _, viewers := range []int{1, 200} {
		run(t, gated, func(w *world) {
			var all sync.WaitGroup
			for i := range viewers {
				g := w.open(model.SessionID(fmt.Sprint(i)))
				all.Go(func() {
					for window := range 25 {
						w.plays(g, window)
						<-time.After(4 * time.Second)
					}
				})
			}
			all.Wait()
			w.wantCalls(4, 0) // in 100 s, with a renewal every 30
		})
	}
}

func TestKeysAreDroppedWhenTheyAreNotNeeded(t *testing.T) {
	inState := func(s model.SessionState) func(*world) {
		return func(w *world) { w.open("s", func(g *model.Grant, _ *model.SignIn) { g.State = s }) }
	}
	for name, c := range map[string]struct {
		change func(*world)
		after  time.Duration
		leases int
	}{
		"a paused viewer":  {func(*world) {}, 10 * time.Minute, 1},
		"a new title":      {func(w *world) { w.edit(func(v *model.PublicVideo) { v.Title = "new" }) }, time.Minute, 1},
		"a suspension":     {inState(model.Suspended), time.Minute, 1},
		"the viewer left":  {inState(model.Closed), 31 * time.Second, 0},
		"the right's loss": {inState(model.RevokedState), 31 * time.Second, 0},
		"left in an outage": {func(w *world) {
			w.loseOrigin(false)
			w.with(func() { clear(w.grants) })
		}, 10 * time.Minute, 1},
		"unpublished": {func(w *world) { w.with(func() { w.video = nil }) }, time.Second, 0},
		"a new gate":  {func(w *world) { w.edit(func(v *model.PublicVideo) { v.Gate = json.RawMessage(public) }) }, time.Second, 0},
		"a dropped file": {func(w *world) {
			w.edit(func(v *model.PublicVideo) { v.Manifest = &model.Manifest{Cut: 2, FirstWindow: 100, KeyWindows: 200} })
		}, time.Second, 0},
		"other content under the same id": {func(w *world) {
			w.edit(func(v *model.PublicVideo) {
				v.Manifest = &model.Manifest{KeyWindows: 100, Renditions: []model.RenditionContent{{Segments: []model.Segment{{Blob: model.Blob{CID: "other"}}}}}}
			})
		}, time.Second, 0},
		"a change that only the origin knows": {func(w *world) {
			w.with(func() { w.leaseErr = fault.At("origin", fault.Conflict, "/gate_digest", "changed") })
		}, term/2 + time.Second, 0},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, gated, func(w *world) {
				w.plays(w.open("s"), 0)
				c.change(w)
				w.pass(c.after)
				w.wantLeases(c.leases)
			})
		})
	}
}

func TestSessionDoesNotRideOnTheLeaseOfAnother(t *testing.T) {
	for name, change := range map[string]func(*model.Grant, *model.SignIn){
		"no proof":                  func(g *model.Grant, _ *model.SignIn) { g.Proof = nil },
		"no login":                  func(g *model.Grant, _ *model.SignIn) { g.Login = "" },
		"an expired proof":          func(g *model.Grant, _ *model.SignIn) { g.Proof.GoodUntil = time.Now().Add(-time.Second) },
		"a proof for another gate":  func(g *model.Grant, _ *model.SignIn) { g.Proof.GateDigest = "00" },
		"another wallet's proof":    func(g *model.Grant, _ *model.SignIn) { g.Proof.Wallet = model.Wallet{2} },
		"a removed watcher":         func(g *model.Grant, _ *model.SignIn) { g.Proof.Node = "removed" },
		"another file":              func(g *model.Grant, _ *model.SignIn) { g.File = 2 },
		"a login for another video": func(_ *model.Grant, who *model.SignIn) { who.Video = "other" },
		"a login at another site":   func(_ *model.Grant, who *model.SignIn) { who.AtSite = true },
		"an unconfirmed login":      func(_ *model.Grant, who *model.SignIn) { who.ByContract = true },
		"a login that is too old":   func(_ *model.Grant, who *model.SignIn) { who.At = who.At.Add(-49 * time.Hour) },
		"a domain new to the lease": func(_ *model.Grant, who *model.SignIn) { who.Domain = "other.example" },
	} {
		t.Run(name, func(t *testing.T) {
			run(t, gated, func(w *world) {
				w.plays(w.open("holder"), 0)
				w.with(func() { w.refuses["s"] = true })
				w.fails(w.open("s", change), fault.Forbidden)
				w.wantCalls(1, 1)
			})
		})
	}
}

func TestExpiredProofIsStaleDuringAnOutage(t *testing.T) {
	run(t, gated, func(w *world) {
		g := w.open("s", func(g *model.Grant, _ *model.SignIn) { g.Proof.GoodUntil = time.Now().Add(term) })
		w.plays(g, 0)
		w.loseOrigin(false)
		w.pass(term + time.Second)
		w.fails(g, fault.Stale)
		w.plays(w.open("s"), 1)
	})
}

func TestRefusedSessionDoesNotEndTheLeaseOfOthers(t *testing.T) {
	run(t, gated, func(w *world) {
		other := w.open("other")
		w.plays(other, 0)
		w.pass(time.Second)
		out := w.open("signed out") // has the newest proof
		w.plays(out, 0)
		w.with(func() { w.refuses[out.Session] = true })
		w.pass(term - 5*time.Second)
		w.wantCalls(3, 0)
		w.fails(out, fault.Forbidden)
		w.pass(4500 * time.Millisecond) // past the first term
		w.plays(other, 1)
		w.wantCalls(3, 1)
	})
}

func TestOlderOriginGivesSingleKeysUntilItIsUpgraded(t *testing.T) {
	run(t, gated, func(w *world) {
		w.with(func() { w.leaseErr = fault.New("origin", fault.Unsupported, "no leases") })
		g := w.open("s")
		for window := range 3 {
			w.plays(g, window)
		}
		w.wantCalls(1, 3)
		w.with(func() { w.leaseErr = nil })
		w.pass(20 * time.Second)
		w.plays(g, 3)
		w.wantCalls(2, 3)
	})
}

func TestLeasesFollowAFileThatGrowsOrIsReplaced(t *testing.T) {
	run(t, public, func(w *world) {
		old := w.open("old")
		w.plays(old, 99)
		w.edit(func(v *model.PublicVideo) { v.Manifest = &model.Manifest{KeyWindows: 20_000} })
		w.plays(old, 100)
		w.plays(old, 19_999) // of a second range
		w.edit(func(v *model.PublicVideo) {
			v.Previous, v.Manifest = []*model.Manifest{v.Manifest}, &model.Manifest{Cut: 2, FirstWindow: 20_000, KeyWindows: 20_010}
		})
		fresh := w.open("new")
		w.plays(fresh, 20_001)
		w.plays(old, 5)
		w.wantCalls(4, 0)
		w.with(func() { w.refuses["new"] = true })
		w.fails(fresh, fault.Forbidden) // window 0 is of the earlier file
	})
}

func TestPreviewsAreNotLeased(t *testing.T) {
	run(t, public, func(w *world) {
		if _, err := w.Key(t.Context(), model.PreviewID("abc"), 0, w.open("s")); err != nil {
			t.Fatal(err)
		}
		w.wantCalls(0, 1)
	})
}
