package main

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"math/big"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Three collections end rights without an event: one transfers tokens without a log, one is a
// proxy whose implementations have different owners, and the tokens of one expire. Anybody may
// call them.

const (
	// recheck is how late a session may learn that its right ended without an event. Rechecks run
	// twice in that time, which allows for one failure.
	recheck = 8 * time.Second
	// busy is the additional time for answers on a busy machine. An edge waits as long for a late
	// answer before it suspends the session.
	busy = 10 * time.Second
	// returns is the interval at which a session without its right asks for it again, shortened
	// from an edge's one minute.
	returns = 3 * time.Second
)

// silentCode is a collection: ownerOf(id) reads slot id + shift. Any other call is treated as
// transfer(to, id).
func silentCode(shift byte) []byte {
	slot := "6024" + "35" + "60" + hex.EncodeToString([]byte{shift}) + "01"
	return deploying(common.FromHex("6000" + "35" + "60e0" + "1c" + "636352211e" + "14" + "601a" + "57" + // ownerOf? go to 0x1a
		"6004" + "35" + slot + "55" + "00" +
		"5b" + "6004" + "35" + "60" + hex.EncodeToString([]byte{shift}) + "01" + "54" + "6000" + "52" + "6020" + "6000" + "f3"))
}

// proxyCode delegates every call to the implementation in its last slot. A call with one word
// replaces the implementation.
func proxyCode() []byte {
	return deploying(common.FromHex("36" + "6020" + "14" + "601f" + "57" + // one word? go to 0x1f
		"36" + "6000" + "6000" + "37" +
		"6020" + "6000" + "36" + "6000" + "6000" + "19" + "54" + "5a" + "f4" +
		"6020" + "6000" + "f3" +
		"5b" + "6000" + "35" + "6000" + "19" + "55" + "00"))
}

// deploying returns a constructor for this code of at most 255 bytes.
func deploying(code []byte) []byte {
	return append([]byte{0x60, byte(len(code)), 0x80, 0x60, 11, 0x60, 0, 0x39, 0x60, 0, 0xf3}, code...)
}

// handing returns the call that transfers a token of an old or silent collection.
func handing(to common.Address, n *big.Int) []byte {
	data := crypto.Keccak256([]byte("transfer(address,uint256)"))[:4]
	data = append(data, common.LeftPadBytes(to.Bytes(), 32)...)
	return append(data, common.LeftPadBytes(n.Bytes(), 32)...)
}

// drawSilent transfers token 1 of one of the collections, leases it, or upgrades the proxy.
func (w *world) drawSilent(who, to int, on calling) (int, transfer) {
	switch w.rng.IntN(6) {
	case 0:
		return on(who, w.silent, handing(w.wallet(to), common.Big1), "transfers the silent token to %d", to)
	case 1:
		return on(who, w.proxied, handing(w.wallet(to), common.Big1), "transfers the proxy's token to %d", to)
	case 2, 3:
		return on(who, w.leases, handing(w.wallet(to), common.Big1), "leases the name to %d", to)
	default:
		n := w.rng.IntN(len(w.implementations))
		return on(who, w.proxied, common.LeftPadBytes(w.implementations[n].Bytes(), 32), "upgrades the proxy to implementation %d", n)
	}
}

// makeSilentGates creates the gates for these collections.
func (w *world) makeSilentGates() error {
	silent := func(w *world) common.Address { return w.silent }
	proxied := func(w *world) common.Address { return w.proxied }
	leases := func(w *world) common.Address { return w.leases }
	return errors.Join(
		w.addGate(w.firstOf(w.silent), tested{name: "a token transferred without an event", means: ownerAt(silent), silent: silent}),
		w.addGate(w.firstOf(w.proxied), tested{name: "a token of a proxy", means: ownerAt(proxied), silent: proxied}),
		w.addGate(w.firstOf(w.leases), tested{name: "a name that expires", means: ownerAt(leases), silent: leases}),
		w.addGate(fmt.Sprintf(`{"erc721":{"chain":%d,"contract":"%s"}}`, w.id(), evm.Checksum(model.Address(w.leases))),
			tested{name: "a key that expires", means: balance(leases, "balanceOf(address)", 1), silent: leases}))
}

// ownerAt reports whether the wallet owns token 1 of a collection.
func ownerAt(of func(*world) common.Address) rule {
	return func(ctx context.Context, t *truth, w common.Address) (bool, error) {
		owner, err := t.word(ctx, of(t.w), "ownerOf(uint256)", id(1))
		return isWallet(owner, w), err
	}
}

// holding records the holder of the token that a silent gate requires, and when each wallet lost
// it.
type holding struct {
	owner int // -1 for none of our wallets
	lost  [wallets]time.Time
}

// note records the holders of the silent tokens after an operation.
func (w *world) note(ctx context.Context) {
	question := append(crypto.Keccak256([]byte("ownerOf(uint256)"))[:4], common.LeftPadBytes(id(1), 32)...)
	for g, t := range w.gates {
		if t.silent == nil {
			continue
		}
		h := w.holdings[g]
		if h == nil {
			h = &holding{owner: -1}
			w.holdings[g] = h
		}
		owner := w.whose(ctx, t.silent(w), question)
		if h.owner >= 0 && owner != h.owner {
			h.lost[h.owner] = time.Now()
			if a := w.answers[viewer{g, h.owner, nobody}]; a != nil && a.verdict.Allowed {
				w.silently++
			}
		}
		h.owner = owner
	}
}

// overdue returns how long ago an undetected silent end became visible. Times when the watcher was
// stopped or a provider lied do not count.
func (w *world) overdue(k viewer) time.Duration {
	since := w.holdings[k.gate].lost[k.wallet]
	for _, t := range []time.Time{w.eye.opened, w.honest} {
		if t.After(since) {
			since = t
		}
	}
	return time.Since(since)
}

// lateness is how late the answer to a recheck may be. It depends on the machine, so only timed runs judge it.
func lateness() time.Duration {
	if tier.Timed() {
		return busy
	}
	return wait.HangBound
}

// judgeSilent excuses answers that a session cannot know to be outdated yet.
func (w *world) judgeSilent(k viewer, want bool) error {
	got := w.answers[k].verdict
	switch {
	case got.Allowed == want:
		return nil
	case !got.Allowed && got.Block().Hash != w.head.Hash:
		return nil // the right has returned and is requested again soon
	case got.Allowed && !w.o.deaf && w.overdue(k) <= recheck+lateness():
		return nil // a recheck may still find it
	}
	w.wrong++
	return fmt.Errorf("wallet %d under %q at block %d %v: the chain says %v, we say %v, decided at block %d %v; it must be found within %v (%v on a busy machine)", k.wallet,
		w.gates[k.gate].name, w.head.Number, w.head.Hash, want, got.Allowed, got.Block().Number, got.Block().Hash, recheck, recheck+lateness())
}

// settle waits until all silent ends have been found.
func (w *world) settle(ctx context.Context) error {
	for {
		if err := w.weigh(ctx); err != nil {
			return err
		}
		open := false
		for _, k := range w.viewers {
			if w.gates[k.gate].silent == nil || !w.answers[k].verdict.Allowed || w.holdings[k.gate].owner == k.wallet {
				continue
			}
			open = true
			if err := w.judgeSilent(k, false); err != nil {
				return err
			}
		}
		if !open {
			return nil
		}
		select {
		case <-time.After(again):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
