package entitlement_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/entitlement"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// mute is a contract that answers every call with one number, at first 1. A word sent to it
// becomes the next number. It emits no events.
const mute = "0x6001600055601a8060106000396000f3" + "36602014601257600054600052602060" + "00f35b60003560005500"

func (w *world) recheck(t testing.TB, rights []entitlement.Right, atLeast ...model.BlockRef) []*model.Verdict {
	t.Helper()
	out, err := w.decider.Recheck(t.Context(), rights, atLeast)
	if err != nil || len(out) != len(rights) {
		t.Fatalf("%d verdicts for %d rights: %v", len(out), len(rights), err)
	}
	return out
}

func TestRecheckFindsARightThatEndedWithoutAnEvent(t *testing.T) {
	everywhere(t, func(t *testing.T, w *world) {
		silent := w.send(t, nil, common.FromHex(mute))
		w.mint(t, "1")
		g, other := ofCollection(silent, 1), w.rule(40, "1")
		if v := w.decide(t, g, w.bob); !v.Allowed {
			t.Fatalf("%+v", v)
		}
		rights := []entitlement.Right{{Gate: g, Wallet: w.bob}, {Gate: other, Wallet: w.alice.Address()}, {Gate: other, Wallet: w.bob}}
		check := func(want ...bool) {
			t.Helper()
			head := w.chain.Head()
			for i, v := range w.recheck(t, rights, head) {
				if v == nil || v.Allowed != want[i] || v.Block().Number < head.Number {
					t.Errorf("right %d at block %d: %+v", i, head.Number, v)
				}
			}
		}
		check(true, true, false) // confirmations are not required again
		w.send(t, &silent, make([]byte, 32))
		check(false, true, false)
	})
}

// Edges that recheck at the same time share the calls.
func TestRechecksShareRequests(t *testing.T) {
	w := begin(t)
	w.mint(t, "1")
	g := w.rule(0)
	w.decide(t, g, w.bob)
	const edges, each = 20, 50
	before := w.requests(t)
	var all sync.WaitGroup
	for i := range edges {
		all.Go(func() {
			rights := []entitlement.Right{{Gate: g, Wallet: w.alice.Address()}}
			for n := range each {
				rights = append(rights, entitlement.Right{Gate: g, Wallet: model.Wallet{1, byte(i), byte(n)}})
			}
			got, err := w.decider.Recheck(t.Context(), rights, nil)
			if err != nil {
				t.Error(err)
				return
			}
			for n, v := range got {
				if v == nil || v.Allowed != (n == 0) {
					t.Errorf("edge %d, right %d: %+v", i, n, v)
				}
			}
		})
	}
	all.Wait()
	if n := w.requests(t) - before; n > edges/2 {
		t.Errorf("%d rights took %d requests", edges*each, n)
	}
}

// A batch must continue as long as one caller waits for it, even if the provider does not answer
// for long.
func TestRecheckContinuesWhileOneCallerWaits(t *testing.T) {
	w := begin(t)
	w.mint(t, "1")
	g := w.rule(0)
	g.MaxStaleness = time.Minute
	w.decide(t, g, w.bob)
	rights := []entitlement.Right{{Gate: g, Wallet: w.alice.Address()}}
	gone, leave := context.WithCancel(t.Context())
	var first sync.WaitGroup
	first.Go(func() { _, _ = w.decider.Recheck(gone, rights, nil) }) // reads for both if it comes first
	time.AfterFunc(50*time.Millisecond, leave)
	if v := w.recheck(t, rights); v[0] == nil || !v[0].Allowed {
		t.Errorf("%+v", v[0])
	}
	first.Wait()

	_ = w.chain.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	began := time.Now()
	if _, err := w.decider.Recheck(ctx, rights, nil); fault.KindOf(err) != fault.Stale {
		t.Errorf("without a provider: %v", err)
	}
	tier.Within(t, "a recheck with a deadline of 1 s", time.Since(began), 6*time.Second)
}

// hundred is code that deploys a hundred contracts, each of which reports one token for every
// wallet.
const hundred = "0x602a80601b6000396064" + "5b8160006000f050600190038060" + "0a5700" +
	"601f80600b6000396000f3" + "60003560e01c6370a0823114601457" + "60006000fd" + "5b600160005260206000f3"

// The number of requests depends on the number of rights, not of gates.
func TestRecheckOfManyGatesSharesRequests(t *testing.T) {
	w := begin(t)
	var rights []entitlement.Right
	for range 3 {
		maker := w.send(t, nil, common.FromHex(hundred))
		for n := range uint64(100) {
			rights = append(rights, entitlement.Right{Gate: ofCollection(model.Address(crypto.CreateAddress(common.Address(maker), n+1)), 1), Wallet: w.bob})
		}
	}
	w.recheck(t, rights) // watches the contracts
	head, err := w.chain.Commit()
	if err != nil {
		t.Fatal(err)
	}
	before := w.requests(t)
	for i, v := range w.recheck(t, rights, head) {
		if v == nil || !v.Allowed || v.Block().Number < head.Number {
			t.Fatalf("gate %d at block %d: %+v", i, head.Number, v)
		}
	}
	if n := w.requests(t) - before; n > 2 { // a call has 250 reads, and calls are sent in batches
		t.Errorf("%d gates took %d requests", len(rights), n)
	}
}

func TestRecheckRefusesRightsOfDifferentChains(t *testing.T) {
	w := begin(t)
	g := w.rule(0)
	list := model.Gate{Rule: model.Rule{Allow: []model.Wallet{w.bob}}, MaxStaleness: time.Second}
	for _, rights := range [][]entitlement.Right{{{Gate: g, Wallet: w.bob}, {Gate: list, Wallet: w.bob}}, {{Gate: list, Wallet: w.bob}}} {
		if _, err := w.decider.Recheck(t.Context(), rights, nil); fault.KindOf(err) != fault.Invalid {
			t.Error(err)
		}
	}
}

// BenchmarkRecheck reads 1,000 rights at a new block each time.
func BenchmarkRecheck(b *testing.B) {
	w := begin(b)
	g := w.rule(0)
	w.decide(b, g, w.bob)
	var rights []entitlement.Right
	for i := range 1_000 {
		rights = append(rights, entitlement.Right{Gate: g, Wallet: model.Wallet([]byte(fmt.Sprintf("wallet %13d", i)))})
	}
	for b.Loop() {
		head, err := w.chain.Commit()
		if err != nil {
			b.Fatal(err)
		}
		w.recheck(b, rights, head)
	}
}
