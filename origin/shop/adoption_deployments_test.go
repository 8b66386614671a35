package shop_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/passes/adoption"
)

const (
	backupBlock = 1_000_000
	// baseDay is a day's blocks on Base.
	baseDay = 43_200
)

var (
	deployingTx = model.Hash{0xde}
	stranger    = model.Address{0x57}
)

// loseUnsold leaves the shop a database that is current at backupBlock, and deploys the collection in the next block.
func (w *world) loseUnsold(edit func(*model.PassDeployment), blocksSince uint64) lost {
	was := w.loseCollection(newRows())
	was.head = backupBlock
	w.start()
	w.wait(0)
	w.stop()

	d := model.PassDeployment{Contract: course, Transaction: deployingTx.String(), Sender: payingKey, Salt: was.Salt, Link: was.page}
	edit(&d)
	was.deployments = map[uint64]model.PassDeployment{backupBlock + 1: d}
	was.nonce++
	was.head += blocksSince
	was.takeRequests()
	return was
}

func (w *world) adopt(r adoption.Request) (passes.Collection, error) {
	return w.passes.Collections.Adopt(w.t.Context(), r, nil, nil)
}

func asItIs(*model.PassDeployment) {}

func withRandomSalt(d *model.PassDeployment) { clear(d.Salt[16:]) }

func TestOnlyOurDeploymentsAreAdopted(t *testing.T) {
	for name, c := range map[string]struct {
		edit                    func(*model.PassDeployment)
		isFound, mayBeRequested bool
	}{
		"ours":                   {asItIs, true, true},
		"ours, of release 0.5":   {withRandomSalt, true, true},
		"ours, by a former key":  {func(d *model.PassDeployment) { d.Sender = model.Address{0x0b} }, true, true},
		"by another site's node": {func(d *model.PassDeployment) { withRandomSalt(d); d.Link = "https://other.example" }, false, true},
		"a stranger's":           {edit: func(d *model.PassDeployment) { withRandomSalt(d); d.Sender = stranger }},
		"our salt, another code": {edit: func(d *model.PassDeployment) { d.Code, d.Sender = []byte{1}, stranger }},
		"our salt, other terms":  {edit: func(d *model.PassDeployment) { d.Salt[23]++; d.Sender = stranger }},
	} {
		test := func(w *world) {
			w.loseUnsold(c.edit, 100)
			w.start()
			w.wait(time.Minute)
			if isFound := len(w.passes.Collections.List()) > 0; isFound != c.isFound {
				w.t.Errorf("the search has adopted it: %v", isFound)
			}

			for _, r := range []adoption.Request{{Contract: course}, {Transaction: deployingTx}} {
				_, err := w.adopt(r)
				if c.mayBeRequested {
					w.must(err)
				} else {
					w.wantRefusal(err, fault.Conflict, "not by the paying key")
				}
			}
		}
		t.Run(name, func(t *testing.T) { simulate(t, setup{supply: 10}, test) })
	}
}

func TestOurDeploymentIsNotAdoptedWhereAStrangerHasRepeatedIt(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		was := w.loseUnsold(func(d *model.PassDeployment) { d.Sender = stranger }, 100)
		w.finders = map[model.ChainID]adoption.Finder{otherChain: was.finder, chainID: &finder{}}
		w.start()
		w.wait(time.Minute)

		_, err := w.adopt(adoption.Request{Contract: course})
		w.wantRefusal(err, fault.Conflict, "not by the paying key")
		w.wantCollections(0)
	})
}

func TestSearchCoversADayOfShortRangesOnceAndSurvivesAnOutage(t *testing.T) {
	simulate(t, setup{supply: 10}, func(w *world) {
		was := w.loseUnsold(asItIs, baseDay)
		was.setOutage(errDown)
		w.start()
		w.wait(time.Minute)
		w.stop()
		w.start()
		w.wait(time.Minute)
		was.setOutage(nil)
		w.wait(time.Hour)

		if c := w.wantCollections(1)[0]; c.Lasts != was.Lasts || c.Supply != 10 || c.Warning != "" {
			w.t.Errorf("adopted %+v", c)
		}
		w.wantNoTheftAlarm()

		was.takeRequests()
		w.stop()
		w.start()
		w.wait(7 * day)
		if n := was.takeRequests(); n != 1 {
			w.t.Errorf("a restart and an idle week took %d requests, want one for the nonce", n)
		}
	})
}

func TestCollectionBeyondTheSearchIsAdoptedByItsTransaction(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		was := w.loseUnsold(withRandomSalt, 365*baseDay)
		w.start()
		w.wait(day)
		w.wantCollections(0)
		if n := was.takeRequests(); n > 5001 {
			w.t.Errorf("the search took %d requests", n)
		}

		_, err := w.adopt(adoption.Request{Contract: course})
		w.wantRefusal(err, fault.Conflict, "block explorer")
		_, err = w.adopt(adoption.Request{Transaction: model.Hash{1}})
		w.wantRefusal(err, fault.NotFound, "none of the chains")
		if c, err := w.adopt(adoption.Request{Transaction: deployingTx}); err != nil || c.Warning == "" {
			w.t.Fatalf("adopted %+v, %v, want a warning of its unknown terms", c, err)
		}

		_, err = w.passes.Collections.Adopt(w.t.Context(), adoption.Request{Contract: course}, new(int64(60)), new(uint64(3)))
		w.must(err)
		w.stop()
		w.start()
		if c := w.wantCollections(1)[0]; c.Lasts != 60 || c.Left != 3 || c.Warning != "" {
			w.t.Errorf("with its terms: %+v", c)
		}
		_, err = w.passes.Collections.Adopt(w.t.Context(), adoption.Request{Contract: course}, nil, new(uint64(4)))
		w.wantRefusal(err, fault.Conflict, "cannot change")
	})
}
