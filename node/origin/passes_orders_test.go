package origin

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const month = 30 * 24 * 60 * 60

// collection deploys a collection, and waits for it.
func (p *process) collection(n passes.NewCollection) model.Address {
	p.t.Helper()
	n.Name = cmp.Or(n.Name, "Crew")
	made, err := p.passes.Collections.Create(n)
	succeed(p.t, err)
	p.await("the deployment", func() bool { return p.get(made.Contract).State == passes.Done })
	return made.Contract
}

func (p *process) get(contract model.Address) passes.Collection {
	c, err := p.passes.Collections.Get(contract)
	succeed(p.t, err)
	return c
}

// unlessDead fails on an error of a living process.
func (p *process) unlessDead(err error) {
	p.t.Helper()
	if !p.dead() {
		succeed(p.t, err)
	}
}

func (p *process) link(contract model.Address, id string) passes.Order {
	p.t.Helper()
	made, err := p.passes.Orders.Links(contract, account.Maker{}, passes.NewOrder{ID: id})
	if p.unlessDead(err); err != nil {
		return passes.Order{}
	}
	return made[0]
}

func (p *process) awaitOrder(contract model.Address, id string, want passes.OrderState) (o passes.Order) {
	p.t.Helper()
	p.await("order "+id+" to be "+string(want), func() bool {
		o = p.link(contract, id)
		return p.dead() || o.State == want
	})
	return o
}

// claim returns when an order is claimed, or the process is dead.
func (p *process) claim(contract model.Address, id string, to model.Wallet) passes.Order {
	p.t.Helper()
	err := p.passes.Claims.Claim(p.link(contract, id).Secret, passes.Recipient{Wallet: to})
	p.unlessDead(err)
	return p.awaitOrder(contract, id, passes.OrderClaimed)
}

// cancel does not wait.
func (p *process) cancel(contract model.Address, id string) {
	p.t.Helper()
	ctx, stop := context.WithCancel(p.t.Context())
	stop()
	_, err := p.passes.Orders.Cancel(ctx, contract, id)
	p.unlessDead(err)
}

func (p *process) state(contract model.Address, token string) model.PassState {
	p.t.Helper()
	states, _, err := p.payer.States(p.t.Context(), contract, token)
	succeed(p.t, err)
	return states[0]
}

// asViewer returns a process with the key of a viewer who has coins.
func (p *process) asViewer() *process {
	return (&paying{t: p.t, chain: p.chain, key: p.viewer, db: newRows(p.t)}).start(immortal)
}

func (w *paying) wantEvents(of model.EventType, want int) {
	w.t.Helper()
	n := 0
	for _, e := range w.events.Range {
		if e.(model.Event).Type == of {
			n++
		}
	}
	if n != want {
		w.t.Errorf("%d events %s, want %d", n, of, want)
	}
}

func TestLinkGivesOnePassWhereverTheOriginDies(t *testing.T) {
	w := newPaying(t)
	p := w.start(immortal)
	contract, rounds := p.collection(passes.NewCollection{}), 0
	p.stop()
	// The steps: link, claim, record, broadcast, note as sent, book the cost, event, note as done.
	w.dieAtEachStep(8, 1, func(p *process, round int) {
		to := model.Wallet{1, byte(round)}
		if p.claim(contract, strconv.Itoa(round), to); !p.dead() && w.passesOf(contract, to) != 1 {
			t.Errorf("the wallet has %d passes", w.passesOf(contract, to))
		}
		rounds = round
	})
	w.wantEvents(model.PassClaimed, rounds)
}

// claimed makes a collection of monthly passes, with a claimed order for each round of dieAtEachStep.
func (w *paying) claimed(rounds int) model.Address {
	p := w.start(immortal)
	defer p.stop()
	contract := p.collection(passes.NewCollection{Lasts: month})
	for round := 1; round <= rounds; round++ {
		p.claim(contract, strconv.Itoa(round), model.Wallet{1, byte(round)})
	}
	return contract
}

func TestCancellationBurnsOnceWhereverTheOriginDies(t *testing.T) {
	w := newPaying(t)
	contract, rounds := w.claimed(16), 0
	// The steps: cancel, save the expiry, record, broadcast, note as sent, book the cost, event, note as done.
	w.dieAtEachStep(8, 1, func(p *process, round int) {
		if round > rounds { // the shop has its answer, and does not ask again
			p.cancel(contract, strconv.Itoa(round))
		}
		p.awaitOrder(contract, strconv.Itoa(round), passes.OrderCancelled)
		if rounds = round; !p.dead() && w.passesOf(contract, model.Wallet{1, byte(round)}) != 0 {
			t.Error("the wallet still has its pass")
		}
	})
	w.wantEvents(model.PassTakenBack, rounds)
}

func TestCancellationOfAnInterruptedClaimLeavesNoPass(t *testing.T) {
	w := newPaying(t)
	contract := w.claimed(0)
	for step := int64(1); step <= 7; step++ {
		id, to, before := fmt.Sprint(step), model.Wallet{byte(step)}, w.books()
		p := w.start(step)
		p.claim(contract, id, to)
		p.stop()
		p = w.start(immortal)
		p.cancel(contract, id)
		p.awaitOrder(contract, id, passes.OrderCancelled)
		p.await("the supply", func() bool { return p.get(contract).Left == 100_000 })
		w.mine()
		if sent := w.books().sent - before.sent; w.passesOf(contract, to) != 0 || sent != 0 && sent != 2 {
			t.Errorf("step %d: %d passes after %d transactions", step, w.passesOf(contract, to), sent)
		}
		p.stop()
	}
}

func TestRenewalCountsOnceWhereverTheOriginDies(t *testing.T) {
	w := newPaying(t)
	contract, rounds := w.claimed(1), 0
	p := w.start(immortal)
	token := p.link(contract, "1").Token
	number, _ := strconv.ParseInt(token, 10, 64)
	first := p.state(contract, token).Expires
	p.stop()
	w.dieAtEachStep(6, 1, func(p *process, round int) {
		if round > rounds {
			_, err := p.passes.Holders.Renew(t.Context(), contract, number, 0)
			succeed(t, err)
		}
		rounds = round
		p.await("the renewal", func() bool {
			all, _ := p.passes.Holders.Of(contract, nil)
			return p.dead() || all[0].State == passes.Held
		})
	})
	want := first.Add(time.Duration(rounds) * month * time.Second)
	if got := w.start(immortal).state(contract, token).Expires; !got.Equal(want) || time.Until(first) < 29*24*time.Hour {
		t.Errorf("expires %v, want %v", got, want)
	}
}

func TestOneOfManyWhoOpenALinkTogetherGetsThePass(t *testing.T) {
	w := newPaying(t)
	contract := w.claimed(0)
	p, before := w.start(immortal), w.books()
	secret := p.link(contract, "1").Secret
	var people sync.WaitGroup
	results := make([]error, 16)
	for i := range results {
		to := passes.Recipient{Wallet: model.Wallet{1, byte(i)}}
		people.Go(func() { results[i] = p.passes.Claims.Claim(secret, to) })
	}
	people.Wait()
	p.awaitOrder(contract, "1", passes.OrderClaimed)
	for i, err := range results {
		if has := w.passesOf(contract, model.Wallet{1, byte(i)}); (has == 1) != (err == nil) {
			t.Errorf("person %d has %d passes, and was told: %v", i, has, err)
		}
	}
	w.paidFor(before, 1)
}

func TestCancellationBurnsAPassThatHasGoneToSomebodyElse(t *testing.T) {
	w := newPaying(t)
	contract := w.claimed(0)
	p := w.start(immortal)
	viewer, buyer := p.asViewer().direct(), model.Wallet{9}
	for _, id := range []string{"sold before", "sold while the burn is under way"} {
		token := p.claim(contract, id, w.viewer.Address()).Token
		before := w.books()
		sell := sync.OnceFunc(func() {
			if _, err := viewer.Transfer(t.Context(), contract, buyer, token); err != nil {
				t.Error(err)
			}
		})
		if id == "sold before" {
			sell()
		}
		overtake := func(forward func()) string { sell(); forward(); return "" }
		p.broadcast.Store(&overtake)
		p.cancel(contract, id)
		if p.awaitOrder(contract, id, passes.OrderCancelled); w.passesOf(contract, buyer) != 0 {
			t.Errorf("%s: the new holder still has the pass", id)
		}
		w.paidFor(before, 1)
	}
	w.wantEvents(model.PassTakenBack, 2)
}

func TestCancellationSurvivesAReorg(t *testing.T) {
	w := newPaying(t)
	contract, holder := w.claimed(1), model.Wallet{1, 1}
	p, head := w.start(immortal), w.chain.Head().Number
	p.cancel(contract, "1")
	p.awaitOrder(contract, "1", passes.OrderCancelled)
	p.stop()
	_, err := w.chain.Fork(w.chain.Head().Number - head)
	succeed(t, err)
	other := (&paying{t: t, chain: w.chain, key: w.key, db: newRows(t)}).start(immortal)
	w.mine()
	_, err = other.direct().Create(t.Context(), []byte{0}) // takes the burn's nonce
	if succeed(t, err); w.passesOf(contract, holder) != 1 {
		t.Fatal("the reorg did not bring the pass back")
	}
	p = w.start(immortal)
	w.await("the second burn", func() bool { return w.passesOf(contract, holder) == 0 })
	p.awaitOrder(contract, "1", passes.OrderCancelled)
}

func TestRestoredDatabaseKeepsOrdersToOnePass(t *testing.T) {
	w := newPaying(t)
	contract, restored := w.claimed(2), newRows(t)
	succeed(t, w.db.Bucket("passes").Scan(nil, nil, func(key, value []byte) (bool, error) {
		return true, restored.Bucket("passes").Put(key, value)
	}))
	w.db = restored
	p, before := w.start(immortal), w.books()
	if o := p.claim(contract, "1", model.Wallet{7}); o.Wallet != (model.Wallet{1, 1}) {
		t.Errorf("claimed again: %+v", o)
	}
	p.cancel(contract, "2")
	w.await("the burn", func() bool { return w.passesOf(contract, model.Wallet{1, 2}) == 0 })
	w.paidFor(before, 1)
}
