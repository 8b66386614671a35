package shop_test

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

// otherChain sorts before the one that has the passes.
const otherChain = chainID - 1

// copyOf returns a paid session with the edited metadata of an open checkout.
func (w *world) copyOf(p purchase, edit func(map[string]string)) purchase {
	w.t.Helper()
	var err error
	p.URL, err = w.stripe.Copy(p.URL, edit)
	w.must(err)
	return w.pay(p)
}

func asRelease05(metadata map[string]string) {
	maps.DeleteFunc(metadata, func(key, _ string) bool { return strings.HasPrefix(key, "streamgate_collection") })
}

func (w *world) wantNoTheftAlarm() {
	w.t.Helper()
	if roles := w.passes.Payments.Roles(chainID); roles.Read != 1 || roles.Profile.Collections != 0 {
		w.t.Errorf("the profile's check: %+v", roles)
	}
}

func TestRestoreAdoptsACollectionThatWasSoldByCard(t *testing.T) {
	for name, c := range map[string]struct {
		downtime     time.Duration
		lacksAccount bool
	}{
		"at once":                   {},
		"after a year":              {downtime: 365 * day},
		"Stripe is connected again": {downtime: 2 * day, lacksAccount: true},
	} {
		test := func(w *world) {
			backup := w.cardRows.clone()
			once, monthly := w.sell(""), w.sell("month")
			buyer, member, late := w.bought(once), w.bought(monthly), w.checkout(once)
			if c.lacksAccount {
				backup = newRows()
			}

			was := w.loseCollection(backup)
			w.pay(late)
			w.skip(c.downtime)
			w.start()
			if c.lacksAccount {
				w.must(w.cards.Connect(w.t.Context(), fakestripe.Key, "admin", false))
			}
			w.wait(time.Minute)

			got := w.wantCollections(1)[0]
			if got.Identity() != was.Identity() || got.Name != "Course" || got.Profile.RoyaltyBps != 500 || got.Left != 7 || got.Warning != "" {
				w.t.Errorf("adopted %+v, want %+v", got, was.Collection)
			}
			for _, p := range []purchase{buyer, member, late} {
				w.want(p, cards.Fulfilled, 1)
			}
			w.wantNoTheftAlarm()

			w.skip(month)
			w.must(w.stripe.Refund(w.lastPayment(buyer), 0))
			w.wait(day + time.Minute)
			w.want(buyer, cards.Refunded, 0)
			if until := w.chain.passesOf(member.wallet)[0].Expires; !until.After(w.stripe.Now()) {
				w.t.Errorf("the member's pass has ended at %v", until)
			}
			if w.cards.Status().Account.PortalURL == "" {
				w.t.Error("members have no portal")
			}

			w.stop()
			w.finders = nil // it is stored like any other
			w.start()
			w.wait(0)
			w.bought(w.sell("year"))
			w.wantNoTheftAlarm()
		}
		t.Run(name, func(t *testing.T) { simulate(t, setup{supply: 10}, test) })
	}
}

func TestSessionOfRelease05LeadsToTheChainThatHasItsPass(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		backup := w.cardRows.clone()
		p := w.checkout(w.sell("month"))
		was := w.loseCollection(backup.clone())
		p = w.copyOf(p, asRelease05)

		// The other chain has no such contract, but must say so.
		other := &finder{outage: errDown}
		w.finders[otherChain] = other
		w.start()
		w.wait(time.Minute)
		w.wantCollections(0)
		other.setOutage(nil)
		w.wait(5 * time.Minute)
		w.want(p, cards.Fulfilled, 1)

		// Now a stranger has repeated the deployment there.
		w.loseCollection(backup)
		w.finders[otherChain] = &finder{contract: was.contract}
		w.start()
		w.wait(time.Minute)
		w.want(p, cards.Fulfilled, 1)
		w.wantNoTheftAlarm()

		w.bought(w.sell("")) // a checkout that repeats the guess does not confirm it
		c := w.wantCollections(1)[0]
		if c.Chain != chainID || c.Lasts != was.Lasts || !strings.Contains(c.Warning, "passes adopt") {
			w.t.Errorf("adopted %+v", c)
		}
		_, err := w.passes.Collections.ByPage(was.page[strings.LastIndex(was.page, "/")+1:])
		w.must(err)
	})
}

func TestSessionOfRelease05WaitsWhileItsChainIsAmbiguous(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		backup := w.cardRows.clone()
		p := w.checkout(w.sell(""))
		was := w.loseCollection(backup)
		w.finders[otherChain] = &finder{contract: was.contract}
		p = w.copyOf(p, asRelease05)

		w.start()
		w.wait(time.Minute)
		w.want(p, cards.Unfulfilled, 0)
		if detail := w.orderOf(p).Detail; !strings.Contains(detail, "passes adopt") {
			w.t.Errorf("the order says %q", detail)
		}
	})
}

func TestOrdersThatLackedTheirCollectionAreFinishedAfterAnUpgrade(t *testing.T) {
	for name, isRefunded := range map[string]bool{"unfulfilled": false, "refunded": true} {
		test := func(w *world) {
			backup := w.cardRows.clone()
			p := w.bought(w.sell(""))
			w.loseCollection(backup)
			finders := w.finders

			w.finders = nil // like a release that adopts nothing
			w.start()
			w.wait(time.Minute)
			w.want(p, cards.Unfulfilled, 1)
			if isRefunded {
				w.must(w.stripe.Refund(w.lastPayment(p), 0))
				w.wait(time.Minute)
				w.want(p, cards.Refunded, 1)
			}
			w.wait(3 * day) // so that no poll finds its events again

			w.stop()
			w.finders = finders
			w.start()
			w.wait(time.Minute)
			if isRefunded {
				w.want(p, cards.Refunded, 0)
			} else {
				w.want(p, cards.Fulfilled, 1)
			}
		}
		t.Run(name, func(t *testing.T) { simulate(t, setup{}, test) })
	}
}

func TestEditedMetadataAdoptsNothing(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		backup := w.cardRows.clone()
		p := w.checkout(w.sell(""))
		was := w.loseCollection(backup)
		w.finders[otherChain] = &finder{}

		w.copyOf(p, func(m map[string]string) { m["streamgate_contract"] = model.Address{0xba}.String() })
		w.copyOf(p, func(m map[string]string) { m["streamgate_signature"] = strings.Repeat("a", 32) }) // as another site signs
		w.start()
		w.wait(time.Minute)
		w.wantCollections(0)

		w.copyOf(p, func(m map[string]string) { m["streamgate_collection"] = `{"chain":4,"supply":1}` })
		w.wait(time.Minute)
		if c := w.wantCollections(1)[0]; c.Chain != chainID || c.Supply != was.Supply {
			w.t.Errorf("adopted %+v", c)
		}
	})
}

func TestForeignLinkInAnAdoptedProfileIsStillReported(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		backup := w.cardRows.clone()
		w.bought(w.sell(""))
		w.loseCollection(backup).contract.Profile.Link = "https://thief.example"

		w.start()
		w.wait(time.Minute)
		if roles := w.passes.Payments.Roles(chainID); roles.Profile.Collections != 1 {
			w.t.Errorf("the profile's check: %+v", roles)
		}
	})
}
