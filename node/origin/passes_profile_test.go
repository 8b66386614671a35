package origin

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const publicURL = "https://origin.example"

func (p *process) awaitProfile(contract model.Address) {
	p.t.Helper()
	p.await("the profile", func() bool { return p.dead() || p.get(contract).Profile.State == passes.Done })
}

func TestProfileReachesTheChainOnceWhereverTheOriginDies(t *testing.T) {
	w := newPaying(t)
	contract := w.claimed(0)
	// The steps: accept; record, broadcast and book the transaction; note as done.
	w.dieAtEachStep(5, 1, func(p *process, round int) {
		wanted := passes.Profile{Description: fmt.Sprint("Round ", round), Owner: model.Address{7}, RoyaltyBps: round}
		if p.get(contract).Profile.Profile != wanted {
			_, err := p.passes.Collections.SetProfile(contract, wanted, nil)
			p.unlessDead(err)
		}
		if p.awaitProfile(contract); p.dead() {
			return
		}
		got, err := p.direct().Profile(t.Context(), contract)
		own, terms, _ := strings.Cut(got.Description, "\n\n")
		if err != nil || own != wanted.Description || !strings.Contains(terms, "take this pass back from any holder") ||
			got.Owner != wanted.Owner || int(got.RoyaltyBps) != round {
			t.Errorf("%+v, %v", got, err)
		}
	})
}

func TestImplementationIsPaidOnceWhereverTheOriginDies(t *testing.T) {
	// Two steps store the collection. The next three record, broadcast and book the implementation.
	for step := int64(3); step <= 5; step++ {
		t.Run(fmt.Sprint("after step ", step), func(t *testing.T) {
			w := newPaying(t)
			before, p := w.books(), w.start(step)
			p.give("Crew", model.Wallet{1})
			p.stop()
			w.start(immortal).give("Crew", model.Wallet{1})
			w.paidFor(before, 3)
		})
	}
}

func TestCollectionsShareOneImplementationAndLinkToTheOrigin(t *testing.T) {
	w := newPaying(t)
	before, p := w.books(), w.start(immortal)
	var all []model.Address
	for i := range 3 {
		c, err := p.passes.Collections.Create(passes.NewCollection{Name: fmt.Sprintf(`The "%d"`, i)})
		succeed(t, err)
		all = append(all, c.Contract)
	}
	for _, contract := range all {
		p.await("the collection", func() bool { return p.get(contract).State == passes.Done })
		got, err := p.direct().Profile(t.Context(), contract)
		succeed(t, err)
		ref, err := p.passes.Collections.ByPage(strings.TrimPrefix(got.Link, publicURL+passes.PagePath))
		if err != nil || ref.Contract != contract || got.Image != got.Link+"/picture" {
			t.Errorf("%+v leads to %v, %v", got, ref, err)
		}
	}
	w.paidFor(before, 1+3)

	succeed(t, p.passes.Collections.PictureChanged(all[0]))
	p.awaitProfile(all[0])
	if got, err := p.direct().Profile(t.Context(), all[0]); err != nil || got.Image != got.Link+"/picture?v=1" {
		t.Errorf("after a new picture: %+v, %v", got, err)
	}
}

// Gates name its address already.
func TestCollectionThatRelease04LeftWaitingIsDeployedAtItsAddress(t *testing.T) {
	w := newPaying(t)
	c := passes.Collection{Chain: paidChain, Name: "Crew", Symbol: "C", State: passes.Waiting, Salt: model.Hash{1}}
	c.Contract = operator.AddressOf(c.Salt, operator.AccessPassCode(c.Name, c.Symbol, w.key.Address()))
	row, err := json.Marshal(c)
	succeed(t, err)
	succeed(t, w.db.Bucket("passes").Put(c.Contract[:], row))
	p := w.start(immortal)
	_, err = p.passes.Holders.Give(c.Contract, []model.Wallet{{1}}, 0)
	succeed(t, err)
	p.await("the gift", func() bool { return w.passesOf(c.Contract, model.Wallet{1}) == 1 })
	if p.get(c.Contract).Profile != nil {
		t.Error("it cannot have a profile")
	}
}
