package lease_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func atOtherDomain(_ *model.Grant, who *model.SignIn) { who.Domain = "www.watch.example" }

func TestGraceLastsExactlyAsLongAsItsSetting(t *testing.T) {
	for _, grace := range []time.Duration{4 * time.Second, 3 * time.Minute} {
		for _, before := range []time.Duration{0, 29 * time.Second, 31500 * time.Millisecond} { // renewals come every 30 s
			for frozen, gate := range map[bool]string{false: public, true: gated} {
				t.Run(fmt.Sprint(grace, " after ", before, " frozen ", frozen), func(t *testing.T) {
					runWith(t, gate, grace, func(w *world) {
						first := w.open("first")
						w.plays(first, 0)
						w.pass(before)
						w.loseOrigin(frozen)
						w.pass(grace - time.Millisecond)
						w.playsWithin(0, first, 99)
						w.playsWithin(0, w.open("new", atOtherDomain), 50)
						w.pass(time.Millisecond)
						w.fails(first, fault.Unavailable)
						w.pass(time.Second)
						w.wantLeases(0)
						w.with(func() { w.down, w.frozen = time.Time{}, false })
						w.plays(first, 1)
					})
				})
			}
		}
	}
}

func TestOriginThatAnswersPollsButRenewsNothingDoesNotExtendTheGrace(t *testing.T) {
	run(t, public, func(w *world) {
		g := w.open("s")
		w.plays(g, 0)
		w.with(func() { w.leaseErr = errDown })
		w.pass(term/2 + grace - time.Second)
		w.plays(g, 1)
		w.pass(2 * time.Second)
		w.fails(g, fault.Unavailable)
	})
}

func TestViewersDoNotWaitForAnOriginThatHasJustFrozen(t *testing.T) {
	t.Run("the last viewer has left, and the term is over", func(t *testing.T) {
		runWith(t, gated, 10*time.Second, func(w *world) {
			w.plays(w.open("left"), 0)
			w.with(func() { clear(w.grants) })
			w.pass(25 * time.Second)
			w.loseOrigin(true)
			w.playsWithin(200*time.Millisecond, w.open("new"), 1)
			w.pass(9 * time.Second)
			w.playsWithin(0, w.open("next"), 2)
		})
	})
	t.Run("a login at another domain", func(t *testing.T) {
		run(t, gated, func(w *world) {
			w.plays(w.open("first"), 0)
			w.loseOrigin(true)
			w.playsWithin(time.Second, w.open("new", atOtherDomain), 1)
		})
	})
	t.Run("an expired proof", func(t *testing.T) {
		run(t, gated, func(w *world) {
			w.plays(w.open("first"), 0)
			w.loseOrigin(true)
			w.fails(w.open("s", func(g *model.Grant, _ *model.SignIn) { g.Proof.GoodUntil = time.Now().Add(-time.Second) }), fault.Stale)
		})
	})
}

func TestNewProofEndsARefusalOnlyIfTheOldOneWasStale(t *testing.T) {
	for refusal, plays := range map[error]bool{fault.At("origin", fault.Stale, "/proof/good_until", "expired"): true, errRefused: false} {
		run(t, gated, func(w *world) {
			w.plays(w.open("s"), 0)
			w.with(func() { w.leaseErr = refusal })
			w.pass(term/2 + 2*time.Second)
			w.loseOrigin(false)
			if renewed := w.open("s"); plays {
				w.plays(renewed, 1)
			} else {
				w.fails(renewed, fault.Unavailable)
			}
		})
	}
}
