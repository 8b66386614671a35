package entitlement

import (
	"bytes"
	"math/big"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
)

var (
	registry = model.Address{0xde, 0x1e}
	vault    = model.Wallet{0xfa, 1}
	stranger = model.Wallet{0xfa, 2}
	rights   = model.Hash{31: 1}
)

// all returns a delegation of everything.
func all(from, to model.Wallet) delegation {
	return delegation{scope: scopeAll, from: from, to: to, token: "0", amount: new(big.Int)}
}

// of returns a delegation limited to a contract, and perhaps to a token or an amount.
func of(s scope, contract model.Address, token string, amount int64) delegation {
	d := all(vault, bob)
	d.scope, d.contract, d.token, d.amount = s, contract, token, big.NewInt(amount)
	return d
}

// encode returns delegations as the registry encodes them.
func encode(list ...delegation) []byte {
	out := append(number(32).Data, number(int64(len(list))).Data...)
	for _, d := range list {
		id, _ := new(big.Int).SetString(d.token, 10)
		for _, w := range [][]byte{{byte(d.scope)}, d.to[:], d.from[:], d.rights[:], d.contract[:], id.Bytes(), d.amount.Bytes()} {
			out = append(out, common.LeftPadBytes(w, word)...)
		}
	}
	return out
}

func delegating(list ...delegation) (subject, facts) {
	f := facts{}
	for k, v := range world {
		f[k] = v
	}
	f[read{1, registry, getIncomingDelegations(bob), largeRead}] = rpc.Result{Data: encode(list...)}
	// vault holds token 8 of pass, 5 units and some coins; stranger holds nothing.
	for _, w := range []model.Wallet{vault, stranger, bob} {
		f[read{1, pass, balanceOf(w), callRead}] = number(0)
		f[read{1, other, balanceOfID(w, "5"), callRead}] = number(0)
	}
	f[read{1, pass, balanceOf(vault), callRead}] = number(1)
	f[read{1, pass, ownerOf("8"), callRead}] = holder(vault)
	f[read{1, pass, userOf("8"), callRead}] = holder(vault)
	f[read{1, pass, userExpires("8"), callRead}] = number(90)
	f[read{1, pass, expiresAt("8"), callRead}] = number(70)
	f[read{1, other, balanceOfID(vault, "5"), callRead}] = number(5)
	return subject{wallet: bob, delegates: &model.Delegates{Registries: map[model.ChainID]model.Address{1: registry}}}, f
}

func TestDelegationScopes(t *testing.T) {
	limited, elsewhere := all(vault, bob), all(vault, alice)
	limited.rights = rights
	cases := map[string]struct {
		list []delegation
		rule model.Rule
		ok   bool
	}{
		"none":                        {nil, tokens(1), false},
		"everything":                  {[]delegation{all(vault, bob)}, tokens(1), true},
		"everything, one token":       {[]delegation{all(vault, bob)}, tokens(1, "8"), true},
		"everything, another token":   {[]delegation{all(vault, bob)}, tokens(1, "1"), false},
		"everything, vault is empty":  {[]delegation{all(stranger, bob)}, tokens(1), false},
		"second vault holds it":       {[]delegation{all(stranger, bob), all(vault, bob)}, tokens(1), true},
		"to somebody else":            {[]delegation{elsewhere}, tokens(1), false},
		"limited rights":              {[]delegation{limited}, tokens(1), false},
		"the contract":                {[]delegation{of(scopeContract, pass, "0", 0)}, tokens(1), true},
		"another contract":            {[]delegation{of(scopeContract, other, "0", 0)}, tokens(1), false},
		"the token":                   {[]delegation{of(scopeERC721, pass, "8", 0)}, tokens(1, "8"), true},
		"the token, for any":          {[]delegation{of(scopeERC721, pass, "8", 0)}, tokens(1), true},
		"the token, for two":          {[]delegation{of(scopeERC721, pass, "8", 0)}, tokens(2), false},
		"a token the vault lacks":     {[]delegation{of(scopeERC721, pass, "3", 0)}, tokens(1), false},
		"another token":               {[]delegation{of(scopeERC721, pass, "3", 0)}, tokens(1, "8"), false},
		"a contract's token, not all": {[]delegation{of(scopeERC721, other, "8", 0)}, tokens(1, "8"), false},
		"enough units":                {[]delegation{of(scopeERC1155, other, "5", 3)}, units("5", 3), true},
		"too few units delegated":     {[]delegation{of(scopeERC1155, other, "5", 2)}, units("5", 3), false},
		"too few units held":          {[]delegation{of(scopeERC1155, other, "5", 9)}, units("5", 6), false},
		"units of another id":         {[]delegation{of(scopeERC1155, other, "6", 9)}, units("5", 1), false},
		"units, all":                  {[]delegation{of(scopeContract, other, "0", 0)}, units("5", 5), true},
		"coins":                       {[]delegation{of(scopeERC20, pass, "0", 1)}, coins("1"), true},
		"too few coins delegated":     {[]delegation{of(scopeERC20, pass, "0", 1)}, coins("2"), false},
		"ERC-20 scope, ERC-721 rule":  {[]delegation{of(scopeERC20, pass, "0", 1)}, tokens(1), false},
		"the user":                    {[]delegation{all(vault, bob)}, user("8"), true},
		"the user of a token":         {[]delegation{of(scopeERC721, pass, "8", 0)}, user("8"), true},
		"a subscription":              {[]delegation{of(scopeContract, pass, "0", 0)}, subscribed("8"), true},
		"a list":                      {[]delegation{all(vault, bob)}, model.Rule{Allow: []model.Wallet{vault}}, false},
		"all of two":                  {[]delegation{all(vault, bob)}, model.Rule{All: []model.Rule{tokens(1), units("5", 1)}}, true},
		"all of two, one covered":     {[]delegation{of(scopeContract, pass, "0", 0)}, model.Rule{All: []model.Rule{tokens(1), units("5", 1)}}, false},
		"twice":                       {[]delegation{of(scopeERC721, pass, "3", 0), of(scopeERC721, pass, "8", 0)}, tokens(1), true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			p, f := delegating(tc.list...)
			s := newFactView(f)
			a := evalRule(tc.rule, p, s)
			if more := missingFacts(s); len(more) > 0 {
				for _, r := range more {
					f[r] = rpc.Result{Reverted: true}
				}
				a = evalRule(tc.rule, p, newFactView(f))
			}
			if a.Allowed != tc.ok || a.Allowed != (a.Satisfy == "") {
				t.Fatalf("%+v", a)
			}
			if a.Allowed && (a.Holder != vault || !strings.Contains(a.Rule, "delegated by "+vault.Short()) || !strings.Contains(a.Reason, "delegated to "+bob.Short())) {
				t.Fatalf("%+v", a)
			}
			for _, d := range tc.list {
				if follows := len(a.holders) > 0; a.Allowed && (!follows || a.holders[len(a.holders)-1] != d.from && len(tc.list) == 1) {
					t.Fatalf("answer depends on %v, not on %v", a.holders, d.from)
				}
			}
		})
	}
}

func TestDelegationWithTheGatesRightsOrWithAllRightsCounts(t *testing.T) {
	limited := all(vault, bob)
	limited.rights = rights
	p, f := delegating(limited)
	p.delegates.Rights = rights
	if a := evalRule(tokens(1), p, newFactView(f)); !a.Allowed {
		t.Fatalf("%+v", a)
	}
	p, f = delegating(all(vault, bob))
	p.delegates.Rights = rights
	if a := evalRule(tokens(1), p, newFactView(f)); !a.Allowed {
		t.Fatalf("%+v", a)
	}
}

func TestDelegatedRightEndsWithTheLatestExpiry(t *testing.T) {
	p, f := delegating(all(vault, bob))
	f[read{1, pass, userOf("9"), callRead}], f[read{1, pass, userExpires("9"), callRead}] = holder(bob), number(60)
	a := evalRule(user("8", "9"), p, newFactView(f))
	if !a.Allowed || !a.Holder.IsZero() || !a.expiry.at.Equal(time.Unix(90, 0)) {
		t.Fatalf("%+v until %v", a, a.expiry.at)
	}
}

func TestDelegationsAreNotReadIfTheWalletQualifies(t *testing.T) {
	p, f := delegating(all(vault, bob))
	f[read{1, pass, balanceOf(bob), callRead}] = number(1)
	s := newFactView(f)
	asked := func(r read) bool { return r.contract == registry }
	if a := evalRule(tokens(1), p, s); !a.Allowed || slices.ContainsFunc(s.lookedUp, asked) || len(a.holders) != 0 {
		t.Fatalf("%+v, %d reads", a, len(s.lookedUp))
	}
}

func TestUnreadableDelegationsAreExplained(t *testing.T) {
	p, f := delegating()
	for name, res := range map[string]rpc.Result{"too many": {Reverted: true}, "malformed": {Data: bytes.Repeat([]byte{0xff}, 64)}, "truncated": {Data: encode(all(vault, bob))[:200]}} {
		f[read{1, registry, getIncomingDelegations(bob), largeRead}] = res
		if a := evalRule(tokens(1), p, newFactView(f)); a.Allowed || !strings.Contains(a.Reason, "the delegations to it cannot be read") {
			t.Errorf("%s: %+v", name, a)
		}
	}
	f[read{1, registry, getIncomingDelegations(bob), largeRead}] = rpc.Result{} // no registry on this chain
	if a := evalRule(tokens(1), p, newFactView(f)); a.Allowed || strings.Contains(a.Reason, ";") {
		t.Errorf("%+v", a)
	}
}

// Anybody can delegate to anybody. Such delegations must not displace an earlier one, or cause
// unbounded work.
func TestManyDelegationsDoNotHideAnEarlierOne(t *testing.T) {
	list := []delegation{all(vault, bob)}
	for i := range 2000 {
		list = append(list, all(model.Wallet{0xee, byte(i), byte(i >> 8)}, bob))
	}
	p, f := delegating(list...)
	s := viewOfPlain(f)
	evalRule(tokens(1), p, s)
	for _, r := range missingFacts(s) {
		f[r] = number(0)
	}
	s = viewOfPlain(f)
	if a := evalRule(tokens(1), p, s); !a.Allowed || len(a.holders) != maxVaults || len(s.lookedUp) > maxVaults+2 {
		t.Fatalf("%+v: %d facts, depends on %d wallets", a, len(s.lookedUp), len(a.holders))
	}
}

func TestRegistryCallsMatchTheABI(t *testing.T) {
	abi := bindings.NewDelegateRegistry()
	if got, want := getIncomingDelegations(alice), string(abi.PackGetIncomingDelegations(common.Address(alice))); got != want {
		t.Errorf("%x, want %x", got, want)
	}
	list := []delegation{all(vault, bob), of(scopeERC1155, other, "5", 3)}
	theirs, err := abi.UnpackGetIncomingDelegations(encode(list...))
	if err != nil || len(theirs) != 2 || theirs[1].Type != 5 || theirs[1].TokenId.Int64() != 5 || model.Address(theirs[1].From) != vault {
		t.Fatalf("%+v, %v", theirs, err)
	}
	if ours, ok := decodeDelegations(encode(list...)); !ok || len(ours) != 2 || ours[1].scope != scopeERC1155 || ours[1].contract != other || ours[1].amount.Int64() != 3 {
		t.Fatalf("%+v, %v", ours, ok)
	}
}

func FuzzDecodeDelegations(f *testing.F) {
	f.Add(encode())
	f.Add(encode(all(vault, bob), of(scopeERC721, pass, "7", 0)))
	f.Add(bytes.Repeat([]byte{0xff}, 300))
	f.Add(append(number(32).Data, bytes.Repeat([]byte{0x01}, 32)...))
	f.Fuzz(func(t *testing.T, b []byte) {
		list, ok := decodeDelegations(b)
		if !ok && list != nil || len(list) > maxDelegations || len(list) > len(b)/(delegationWords*word) {
			t.Fatalf("%d delegations from %d bytes, %v", len(list), len(b), ok)
		}
		again, ok := decodeDelegations(encode(list...))
		if !ok || len(again) != len(list) {
			t.Fatalf("%d delegations, %d after a round trip", len(list), len(again))
		}
	})
}

// Edges pause a viewer when the token of the evidence moves, so a stranger must not get to choose it.
func TestOwnHoldingsAreTheEvidenceBeforeDelegatedOnes(t *testing.T) {
	p, f := delegating(all(vault, bob))
	delete(f, read{1, pass, balanceOf(bob), callRead})
	a := evalRule(model.Rule{Any: []model.Rule{tokens(1), tokens(1, "3")}}, p, newFactView(f))
	if !a.parts[0].Allowed || !a.Allowed || !a.Holder.IsZero() || a.Tokens[0].ID != "3" {
		t.Errorf("%+v", a)
	}
}
