package index_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/big"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/entitlement"
	"github.com/streamgate/streamgate/chain/index"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// counters returns a set that counts with the chain's help, and the decider that helps.
func (r *harness) counters() (*index.Set, *entitlement.Decider) {
	r.w.t.Helper()
	d, err := entitlement.New(r.watch.Watcher)
	if err != nil {
		r.w.t.Fatal(err)
	}
	s := index.NewSet(parseGate, r.index)
	s.DecideWith(d)
	return s, d
}

func parseGate(raw json.RawMessage) (model.Gate, error) {
	return gate.Parse(raw, gate.Known{Chains: map[model.ChainID]uint64{31337: 0}})
}

// countAll counts until the contracts are indexed up to the chain's head.
func (r *harness) countAll(s *index.Set, raw string) (out model.GateCount) {
	r.w.t.Helper()
	r.waitFor("the wallets are counted", func() bool {
		ctx, cancel := context.WithTimeout(r.w.t.Context(), patience)
		defer cancel()
		var err error
		if out, err = s.Count(ctx, json.RawMessage(raw)); err != nil {
			r.w.t.Fatalf("%s: %v", raw, err)
		}
		return !out.Counting && len(out.Blocks) == 1 && out.Blocks[0].Number == r.w.chain.Head().Number
	})
	return out
}

func TestCountEqualsTheDecisionsAboutAllWallets(t *testing.T) {
	w := newWorld(t)
	w.deploy()
	pass, coin := bindings.NewAccessPass(), bindings.NewCoin()
	w.send(0, &w.flock, bindings.NewFlock().PackMove(big.NewInt(70)))
	for i := range 3 { // wallets 0, 1 and 2 hold passes; 0 has lent its pass to 3
		w.send(0, &w.pass, pass.PackMint(w.wallet(i), big.NewInt(int64(i))))
		w.send(0, &w.coin, coin.PackMint(w.wallet(i), big.NewInt(int64(10*i))))
	}
	w.send(0, &w.pass, pass.PackSetUser(big.NewInt(0), w.wallet(3), uint64(time.Now().Add(time.Hour).Unix())))
	w.send(0, &w.pass, pass.PackMintUntil(w.wallet(3), big.NewInt(9), uint64(time.Now().Add(time.Hour).Unix())))
	w.send(0, &w.pass, pass.PackMintUntil(common.Address{9}, big.NewInt(10), 1)) // expired
	w.commit()
	w.send(1, &w.pass, pass.PackTransferFrom(w.wallet(1), w.wallet(2), big.NewInt(1))) // not confirmed yet, but gone
	w.send(0, &w.coin, coin.PackMint(w.wallet(3), big.NewInt(100)))
	w.commit()
	r := w.start(options{})
	s, d := r.counters()

	all := []model.Wallet{{9}}
	for i := range wallets {
		all = append(all, model.Wallet(w.wallet(i)))
	}
	for i := range 7 {
		all = append(all, model.Wallet(common.BigToAddress(new(big.Int).Add(new(big.Int).Lsh(big.NewInt(0xf10c), 144), big.NewInt(int64(i))))))
	}
	rule := func(kind string, of common.Address, more string) string {
		return fmt.Sprintf(`{"%s":{"chain":31337,"contract":"%s"%s}}`, kind, of.Hex(), more)
	}
	any721, rich := rule("erc721", w.pass, ""), rule("erc20", w.coin, `,"min":"10"`)
	for raw, want := range map[string]int{
		any721:                             3,
		rule("erc721", w.pass, `,"min":2`): 1,
		rule("erc721", w.pass, `,"token_ids":["0","1","7"]`):                2,
		rule("erc721", w.pass, `,"token_ids":["0","10"]`):                   1,
		rule("erc721", w.pass, `,"admit_expired":true`):                     4,
		rule("erc721", w.flock, ""):                                         7,
		rule("erc721", w.flock, `,"min":8`):                                 1,
		rich:                                                                3,
		rule("erc4907_user", w.pass, ""):                                    1,
		rule("erc5643", w.pass, ""):                                         1,
		`{"any":[` + any721 + `,` + rich + `]}`:                             4,
		`{"all":[` + any721 + `,` + rich + `]}`:                             2,
		`{"all":[` + any721 + `,` + rich + `],"confirmations":{"31337":1}}`: 1,
		`{"any":[` + rule("erc4907_user", w.pass, "") + `,{"allow":["` + w.wallet(0).Hex() + `"]}]}`: 2,
	} {
		got := r.countAll(s, raw)
		g, err := parseGate(json.RawMessage(raw))
		if err != nil {
			t.Fatal(err)
		}
		verdicts, err := d.DecideMany(t.Context(), g, all, got.Blocks)
		if err != nil {
			t.Fatalf("%s: %v", raw, err)
		}
		admitted := 0
		for _, v := range verdicts {
			if v.Allowed {
				admitted++
			}
		}
		if int(got.Wallets) != admitted || admitted != want || !got.Exact {
			t.Errorf("%s\ncounted %d (exact: %v %s), the chain admits %d, want %d", raw, got.Wallets, got.Exact, got.Reason, admitted, want)
		}
		if len(got.Blocks) != 1 || len(got.Rules) == 0 {
			t.Errorf("%s: %+v", raw, got)
		}
	}
}

func TestGatesMayNameContractsThatWereTooLargeToCount(t *testing.T) {
	w := newWorld(t)
	w.deploy()
	w.flockHistory(60, 100)
	r := w.start(options{max: 4 << 20})
	s, _ := r.counters()
	flock := fmt.Sprintf(`{"erc721":{"chain":31337,"contract":"%s"}}`, w.flock.Hex())
	r.waitFor("the flock is given up", func() bool {
		n, err := s.Count(t.Context(), json.RawMessage(flock))
		return err == nil && !n.Counting && n.Reason != ""
	})
	r.track(w.flock)
	r.settle(w.flock)
	if got := r.index.State(model.Address(w.flock)); got.State != model.IndexComplete || got.Bytes <= 4<<20/8 {
		t.Errorf("%+v", got)
	}
}

func TestContractsThatNoGateNamesAreIndexedForAWhile(t *testing.T) {
	w := newWorld(t)
	w.deploy()
	w.send(0, &w.flock, bindings.NewFlock().PackMove(big.NewInt(50)))
	w.commit()
	r := w.start(options{})
	s, _ := r.counters()
	flock := fmt.Sprintf(`{"erc721":{"chain":31337,"contract":"%s"}}`, w.flock.Hex())
	if first, err := s.Count(t.Context(), json.RawMessage(flock)); err != nil || !first.Counting || first.Wallets != 0 {
		t.Errorf("at first: %+v, %v", first, err)
	}
	if got := r.countAll(s, flock); got.Wallets != 7 {
		t.Errorf("%+v", got)
	}
	r.index.AgeInterests()
	r.waitFor("the index has forgotten the contract", func() bool { return r.index.State(model.Address(w.flock)).State == model.IndexMissing })
	r.countAll(s, flock)
	r.track(w.flock) // a gate names it now
	r.waitFor("the contract stays", func() bool { return !r.index.IsTemporary(model.Address(w.flock)) })
	r.index.AgeInterests()
	r.settle(w.flock)

	for i := range 25 {
		raw := fmt.Sprintf(`{"erc721":{"chain":31337,"contract":"%s"}}`, common.BigToAddress(big.NewInt(int64(1000+i))).Hex())
		if _, err := s.Count(t.Context(), json.RawMessage(raw)); (err != nil) != (i >= index.MaxInterests) {
			t.Errorf("contract %d of those that no gate names: %v", i+1, err)
		}
	}
}
