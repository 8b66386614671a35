package entitlement_test

import (
	"fmt"
	"math/big"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
)

// The ways of Odd721.
const (
	hybrid uint8 = iota
	declaredHybrid
	punks
	lock
	oldLock
	noOwners
)

// Holders in these tests have no keys.
var holder, other = model.Wallet{0x11}, model.Wallet{0x22}

type token struct {
	owner     model.Wallet
	isExpired bool
}

// odd deploys a collection with the tokens 1, 2 and so on. other gets the dust of a hybrid.
func (w *world) odd(t *testing.T, way uint8, all ...token) model.Address {
	contract := bindings.NewOdd721()
	at := w.send(t, nil, append(common.FromHex(bindings.Odd721MetaData.Bin), contract.PackConstructor(way)...))
	for i, one := range all {
		w.send(t, &at, contract.PackMint(common.Address(one.owner), big.NewInt(int64(i+1)), big.NewInt(w.endOf(one).Unix())))
	}
	w.send(t, &at, contract.PackGiveDust(common.Address(other), big.NewInt(7)))
	return at
}

func (w *world) endOf(one token) time.Time {
	if one.isExpired {
		return w.now().Add(-time.Hour)
	}
	return w.now().Add(24 * time.Hour)
}

func (w *world) mintUntil(t *testing.T, to model.Wallet, id string, until time.Time) {
	t.Helper()
	if _, err := w.alice.MintUntil(t.Context(), w.pass, to, id, until); err != nil {
		t.Fatal(err)
	}
}

func erc721(at model.Address, least uint64, ids ...string) model.Rule {
	return model.Rule{ERC721: &model.ERC721Rule{Chain: chainID, Contract: at, Min: least, TokenIDs: ids}}
}

func (w *world) wantAdmitted(t *testing.T, name string, r model.Rule, want ...model.Wallet) {
	t.Helper()
	for _, who := range []model.Wallet{holder, other} {
		if v := w.decide(t, gateOf(r), who); v.Allowed != slices.Contains(want, who) {
			t.Errorf("%s: %s is admitted: %t, because %s", name, who.Short(), v.Allowed, v.Reason)
		}
	}
}

func TestExpiredPassOpensNothingUnlessTheGateSaysSo(t *testing.T) {
	w := begin(t)
	soon, later := w.now().Add(time.Hour), w.now().Add(2*time.Hour)
	w.mintUntil(t, holder, "1", soon)
	w.mintUntil(t, holder, "2", later)
	w.mintUntil(t, other, "3", w.now().Add(-time.Hour))
	w.mintUntil(t, w.alice.Address(), "4", w.now().Add(-time.Hour))
	if _, err := w.alice.Lend(t.Context(), w.pass, other, "4", later); err != nil {
		t.Fatal(err)
	}

	w.wantAdmitted(t, "any token", erc721(w.pass, 1), holder)
	w.wantAdmitted(t, "named tokens", erc721(w.pass, 1, "1", "3"), holder)
	w.wantAdmitted(t, "a rental", kinds(w.pass)["erc4907_user"])
	w.wantAdmitted(t, "an amount", kinds(w.pass)["erc20"])
	former := erc721(w.pass, 1)
	former.ERC721.AdmitExpired = true
	w.wantAdmitted(t, "former members", former, holder, other)

	for least, want := range map[uint64]time.Time{1: later, 2: soon} {
		if v := w.decide(t, gateOf(erc721(w.pass, least)), holder); !v.Until.Equal(want) {
			t.Errorf("with %d tokens needed, the right ends at %v, want %v", least, v.Until, want)
		}
	}
	if v := w.decide(t, gateOf(erc721(w.pass, 1)), other); !watches(v, "3") || !strings.Contains(v.Reason, "expired") {
		t.Errorf("a renewal would go unnoticed, or the reason is unclear: %+v", v)
	}

	if err := w.alice.Mint(t.Context(), w.pass, other, "5"); err != nil {
		t.Fatal(err)
	}
	if v := w.decide(t, gateOf(erc721(w.pass, 1)), other); !v.Allowed || !v.Until.IsZero() {
		t.Errorf("a permanent pass: %+v", v)
	}
}

func TestCollectionsThatDepartFromTheStandardAdmitTheirHolders(t *testing.T) {
	w := begin(t)
	for name, way := range map[string]uint8{"a hybrid": hybrid, "a declared hybrid": declaredHybrid, "punks": punks} {
		at := w.odd(t, way, token{owner: holder}, token{owner: holder})
		for _, r := range []model.Rule{erc721(at, 1), erc721(at, 2), erc721(at, 1, "2")} {
			if faults := w.check(t, gateOf(r)); len(faults) > 0 {
				t.Errorf("%s: %v", name, faults)
			}
			w.wantAdmitted(t, name, r, holder)
		}
		w.wantAdmitted(t, name+", five tokens", erc721(at, 5))
	}

	for name, way := range map[string]uint8{"a lock": lock, "an old lock": oldLock} {
		at := w.odd(t, way, token{owner: holder}, token{other, true})
		w.wantAdmitted(t, name, erc721(at, 1), holder)
		w.wantAdmitted(t, name+" with ids", erc721(at, 1, "1", "2"), holder)
	}
	w.wantAdmitted(t, "an expired key beside a valid one", erc721(w.odd(t, lock, token{owner: holder}, token{holder, true}), 1, "2"))

	at := w.odd(t, noOwners, token{owner: holder})
	if faults := w.check(t, gateOf(erc721(at, 1, "1"))); len(faults) != 1 || !strings.Contains(faults[0].Detail, "leave out token_ids") {
		t.Errorf("ids without owners: %v", faults)
	}
	w.wantAdmitted(t, "the rule that the refusal names", erc721(at, 1), holder)
}

func TestNarrowingAGateNeverAdmitsMoreWallets(t *testing.T) {
	const tokens, gates = 4, 80
	w, random := begin(t), rand.New(rand.NewPCG(169, 0))
	someTokens := func() (all []token) {
		for range tokens {
			all = append(all, token{[]model.Wallet{holder, other}[random.IntN(2)], random.IntN(2) == 0})
		}
		return all
	}

	contracts := []model.Address{w.pass}
	for i, one := range someTokens() {
		w.mintUntil(t, one.owner, fmt.Sprint(i+1), w.endOf(one))
	}
	for way := range noOwners + 1 {
		contracts = append(contracts, w.odd(t, way, someTokens()...))
	}

	someRule := func() model.Rule {
		r := erc721(contracts[random.IntN(len(contracts))], 1+random.Uint64N(2))
		r.ERC721.AdmitExpired = random.IntN(4) == 0
		return r
	}

	var admitted, refused int
	for range gates {
		wide := someRule()
		withIDs, withMore := *wide.ERC721, *wide.ERC721
		for _, id := range random.Perm(tokens)[:2+random.IntN(tokens-1)] {
			withIDs.TokenIDs = append(withIDs.TokenIDs, fmt.Sprint(id+1))
		}
		withMore.Min++

		for _, who := range []model.Wallet{holder, other} {
			if w.decide(t, gateOf(wide), who).Allowed {
				admitted++
				continue
			}
			refused++
			for _, narrow := range []model.Rule{{ERC721: &withIDs}, {ERC721: &withMore}, {All: []model.Rule{someRule(), wide}}} {
				if v := w.decide(t, gateOf(narrow), who); v.Allowed {
					t.Fatalf("%+v refuses %s, but %s admits it: %s", *wide.ERC721, who.Short(), v.Rule, v.Reason)
				}
			}
		}
	}
	if min(admitted, refused) < gates/4 {
		t.Errorf("%d admissions and %d refusals show too little", admitted, refused)
	}
}
