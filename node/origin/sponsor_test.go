package origin

import (
	"encoding/hex"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// give makes a collection and gives a wallet its pass, as a creator does who repeats both requests after a
// failure. It returns when that is done or the process is dead.
func (p *process) give(name string, to model.Wallet) model.Address {
	p.t.Helper()
	made, err := p.passes.Collections.Create(passes.NewCollection{Name: name, Key: name})
	if err == nil {
		p.await("the deployment", func() bool {
			c, _, _ := p.passes.Holders.Gifts(made.Contract)
			return p.dead() || c.State == passes.Done
		})
		_, err = p.passes.Holders.Give(made.Contract, []model.Wallet{to}, 0)
	}
	if !p.dead() {
		succeed(p.t, err)
	}
	p.await("the gift", func() bool {
		c, gifts, _ := p.passes.Holders.Gifts(made.Contract)
		if !p.dead() && c.Given.Failed > 0 {
			p.t.Fatalf("%+v", gifts)
		}
		return p.dead() || c.Given.Waiting == 0
	})
	return made.Contract
}

// dieAtEachStep runs a task in a process that dies after 1, 2, … steps, and then in a new process. Whatever was
// sent is either still pending at the restart, or mined.
func (w *paying) dieAtEachStep(steps int64, transactions int64, task func(p *process, round int)) {
	round := 0
	for step := int64(1); step <= steps; step++ {
		for _, mined := range []bool{false, true} {
			round++
			before := w.books()
			p := w.start(step)
			task(p, round)
			if p.stop(); !p.dead() {
				w.t.Fatalf("the task has fewer than %d steps", step)
			}
			pending := w.hasPending()
			if mined {
				w.mine()
			}
			p = w.start(immortal)
			task(p, round)
			w.paidFor(before, transactions)
			if p.stop(); w.t.Failed() {
				w.t.Fatalf("died after step %d, mined %v", step, mined)
			}
			if !pending {
				break // mining makes no difference
			}
		}
	}
}

func TestDeploymentAndGiftArePaidOnceWhereverTheOriginDies(t *testing.T) {
	w, to := newPaying(t), model.Wallet{1}
	w.claimed(0) // the first collection also deploys the implementation
	// Each has six steps: accept, record, broadcast, note as sent, book the cost, note as done.
	w.dieAtEachStep(12, 2, func(p *process, round int) {
		if contract := p.give(fmt.Sprint("Crew ", round), to); !p.dead() && w.passesOf(contract, to) != 1 {
			t.Errorf("the wallet has %d passes", w.passesOf(contract, to))
		}
	})
}

// direct returns an operator with the same key that bypasses the ledger.
func (p *process) direct() *operator.Operator {
	o, err := operator.New(p.t.Context(), p.url, p.key)
	succeed(p.t, err)
	p.t.Cleanup(o.Close)
	return o
}

// acceptsAll is the creation code of a contract account that accepts every signature (ERC-1271).
const acceptsAll = "6f631626ba7e60e01b60005260206000f360005260106010f3"

func TestClaimIsPaidOnceWhereverTheOriginDies(t *testing.T) {
	w := newPaying(t)
	p := w.start(immortal)
	o, ctx := p.direct(), t.Context()
	pass, err := o.DeployAccessPass(ctx, "Free", "F")
	succeed(t, err)
	code, err := sale.Terms{Pass: pass, Creator: w.key.Address(), Supply: 99, PerWallet: 1, FirstID: 1}.Code(time.Now())
	succeed(t, err)
	made, err := o.DeploySale(ctx, code)
	succeed(t, err)
	if again, err := o.DeploySale(ctx, code); err != nil || !again.There || again.Contract != made.Contract {
		t.Errorf("deploying the sale again: %+v, %v", again, err)
	}
	_, err = o.GrantRole(ctx, pass, "minter", made.Contract)
	succeed(t, err)
	w.sale = model.SaleRef{Chain: paidChain, Contract: made.Contract}
	var wallets []model.Wallet
	for range 6 {
		code, _ := hex.DecodeString(acceptsAll)
		account, err := o.Create(ctx, code)
		succeed(t, err)
		wallets = append(wallets, account.Contract)
	}
	p.stop()
	deadline := time.Now().Add(24 * time.Hour)
	// The steps: record, broadcast, book the cost.
	w.dieAtEachStep(3, 1, func(p *process, round int) {
		deadline = deadline.Add(time.Second) // the viewer signs anew
		c, err := p.sponsor.Claim(ctx, "film", model.SignedClaim{SaleRef: w.sale, Wallet: wallets[round-1], Deadline: deadline, Signature: []byte{1}})
		succeed(t, err)
		w.await("the claim", func() bool {
			c, _ = p.sponsor.Status(c.ID)
			return p.dead() || c.State == model.ClaimDone || c.State == model.ClaimFailed
		})
		if !p.dead() && w.passesOf(pass, wallets[round-1]) != 1 {
			t.Errorf("the wallet has %d passes: %+v", w.passesOf(pass, wallets[round-1]), c)
		}
	})
	if next, err := w.start(immortal).direct().DeploySale(ctx, code); err != nil || next.There || next.Contract == made.Contract {
		t.Errorf("a sale with the terms of one that has sold passes: %+v, %v", next, err)
	}
}

func TestReservationIsReturnedOnlyIfTheNodeClearlyRejects(t *testing.T) {
	w := newPaying(t)
	p := w.start(immortal)
	contract := p.give("Crew", model.Wallet{1})
	for i, c := range []struct {
		failure string
		arrives bool
	}{
		{`{"code":-32000,"message":"request timed out"}`, true},
		{`{"code":-32603,"message":"bad gateway"}`, false},
		{`{"code":-32000,"message":"nonce too low"}`, true},
		{`{"code":-32000,"message":"already known"}`, true},
	} {
		var calls atomic.Int32
		failOnce := func(forward func()) string {
			first := calls.Add(1) == 1
			if !first || c.arrives {
				forward()
			}
			return map[bool]string{true: c.failure}[first]
		}
		p.broadcast.Store(&failOnce)
		before, to := w.books(), model.Wallet{2, byte(i)}
		p.give("Crew", to)
		if w.paidFor(before, 1); w.passesOf(contract, to) != 1 {
			t.Errorf("%s: %d passes", c.failure, w.passesOf(contract, to))
		}
	}
	reject := func(func()) string { return `{"code":-32000,"message":"insufficient funds for gas * price + value"}` }
	p.broadcast.Store(&reject)
	before := w.books()
	_, err := p.passes.Holders.Give(contract, []model.Wallet{{3}}, 0)
	succeed(t, err)
	w.await("the rejection", func() bool {
		_, gifts, _ := p.passes.Holders.Gifts(contract)
		last := gifts[len(gifts)-1]
		return last.State == passes.Waiting && strings.Contains(last.Detail, "top it up")
	})
	w.paidFor(before, 0)
}

func TestGiftSurvivesAReorg(t *testing.T) {
	w := newPaying(t)
	p := w.start(immortal)
	contract := p.give("Crew", model.Wallet{1})
	for i, nonceTaken := range []bool{false, true} {
		before, head, to := w.books(), w.chain.Head().Number, model.Wallet{2, byte(i)}
		p.give("Crew", to)
		p.stop()
		_, err := w.chain.Fork(w.chain.Head().Number - head)
		succeed(t, err)
		if w.mine(); w.passesOf(contract, to) != 0 {
			t.Fatal("the reorg left the pass")
		}
		if nonceTaken {
			other := (&paying{t: t, chain: w.chain, key: w.key, db: newRows(t)}).start(immortal)
			_, err = other.direct().Create(t.Context(), []byte{0})
			succeed(t, err)
			before.sent, before.coins = w.books().sent, w.books().coins
		}
		p = w.start(immortal)
		w.await("the pass", func() bool { return w.passesOf(contract, to) == 1 })
		w.paidFor(before, 1)
	}
}

func TestRestoredDatabaseMintsNoPassAgain(t *testing.T) {
	w := newPaying(t)
	p := w.start(immortal)
	contract, o := p.give("Crew", model.Wallet{1}), p.direct()
	// The chain is ahead of the database: pass 2 was given and sold, pass 3 given and burnt.
	succeed(t, o.Mint(t.Context(), contract, w.key.Address(), "2"))
	_, err := o.Transfer(t.Context(), contract, model.Wallet{9}, "2")
	succeed(t, err)
	succeed(t, o.Mint(t.Context(), contract, model.Wallet{3}, "3"))
	_, err = o.Revoke(t.Context(), contract, "3")
	succeed(t, err)
	before := w.books()
	p.steps.Store(1)
	_, err = p.passes.Holders.Give(contract, []model.Wallet{w.key.Address(), {3}}, 0)
	succeed(t, err)
	p.stop()
	p = w.start(immortal)
	p.give("Crew", model.Wallet{3})
	w.paidFor(before, 0)
}
