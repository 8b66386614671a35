package entitlement

import (
	"bytes"
	"testing"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

// codeResult returns the result of readCode for an account with this code.
func codeResult(account []byte) []byte {
	head := min(len(account), codeBytes)
	return append(number(int64(len(account))).Data, append(bytes.Clone(account[:head]), make([]byte, codeBytes-head)...)...)
}

func TestOnlyAccountsOfTheRegistryAreTokenBound(t *testing.T) {
	b := binding{other, "115792089237316195423570985008687907853269984665640564039457584007913129639935"}
	account := accountCode(pass, rights, 1, b)
	at := chainAccount{1, accountAddress(account)}
	if got, ok := decodeBinding(codeResult(account), at); !ok || got != b {
		t.Fatalf("%+v, %v", got, ok)
	}
	changed := bytes.Clone(account)
	changed[len(changed)-1] ^= 1
	for name, tc := range map[string]struct {
		result []byte
		at     chainAccount
	}{
		"another address":  {codeResult(account), chainAccount{1, pass}},
		"another token":    {codeResult(changed), at},
		"another chain":    {codeResult(account), chainAccount{5, at.account}},
		"zero contract":    {codeResult(accountCode(pass, rights, 1, binding{token: "7"})), chainAccount{1, accountAddress(accountCode(pass, rights, 1, binding{token: "7"}))}},
		"longer code":      {codeResult(append(bytes.Clone(account), 0)), at},
		"no code":          {codeResult(nil), at},
		"plain ERC-1167":   {codeResult(account[:45]), at},
		"truncated result": {codeResult(account)[:100], at},
		"empty result":     {nil, at},
	} {
		if got, ok := decodeBinding(tc.result, tc.at); ok {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

// Chains of accounts beyond maxNesting, and cycles, must end the search.
func TestNestingLimitAndCycles(t *testing.T) {
	f := facts{{1, pass, ownerOf("1"), callRead}: {}}
	p := subject{wallet: alice, bound: &model.Bound{}}
	next := func(id string) (chainAccount, binding) {
		b := binding{other, id}
		return chainAccount{1, accountAddress(accountCode(pass, model.Hash{}, 1, b))}, b
	}
	ids := []string{"1", "2", "3", "4", "5", "6"}
	put := func(id string, owner model.Address) {
		at, b := next(id)
		f[read{chain: 1, contract: at.account, kind: codeRead}] = rpc.Result{Data: codeResult(accountCode(pass, model.Hash{}, 1, b))}
		f[read{1, other, ownerOf(id), callRead}] = holder(owner)
	}
	for i, id := range ids[:len(ids)-1] {
		at, _ := next(ids[i+1])
		put(id, at.account)
	}
	put("6", alice)
	for first, want := range map[int]bool{5: true, 6 - maxNesting: true, 6 - maxNesting - 1: false} {
		at, _ := next(ids[first])
		f[read{1, pass, ownerOf("1"), callRead}] = holder(at.account)
		if a := evalRule(tokens(1, "1"), p, newFactView(f)); a.Allowed != want {
			t.Errorf("from %d: %+v", first, a)
		}
	}
	back, _ := next("5")
	put("6", back.account)
	f[read{1, pass, ownerOf("1"), callRead}] = holder(back.account)
	f[read{1, pass, balanceOf(alice), callRead}] = number(0)
	s := viewOfPlain(f)
	if a := evalRule(tokens(1, "1"), p, s); a.Allowed || len(missingFacts(s)) != 0 || len(s.lookedUp) > 7 {
		t.Errorf("cycle: %+v, %d reads", a, len(s.lookedUp))
	}
}

// For a gate with many tokens that strangers own, only some of the owners' code may be read.
func TestCodeReadsAreLimited(t *testing.T) {
	f := facts{}
	var ids []string
	for i := range 256 {
		id := number(int64(i)).Data
		ids = append(ids, string(rune('0'+i/100))+string(rune('0'+i/10%10))+string(rune('0'+i%10)))
		f[read{1, pass, ownerOf(ids[i]), callRead}] = holder(model.Address{0xee, id[31], 1})
	}
	f[read{1, pass, balanceOf(alice), callRead}] = number(0)
	s := viewOfPlain(f)
	evalRule(tokens(1, ids...), subject{wallet: alice, bound: &model.Bound{}}, s)
	if n := len(missingFacts(s)); n != maxCodeReads {
		t.Errorf("code of %d accounts is read", n)
	}
}

func FuzzDecodeBinding(f *testing.F) {
	account := accountCode(pass, rights, 1, binding{other, "7"})
	a := accountAddress(account)
	f.Add(codeResult(account), a[:])
	f.Add(codeResult(account)[:64], []byte{1})
	f.Fuzz(func(t *testing.T, answer, at []byte) {
		var p chainAccount
		p.chain = 1
		copy(p.account[:], at)
		if b, ok := decodeBinding(answer, p); ok {
			if len(answer) != word+codeBytes || encodeTokenCall("1234", b.token) == "" {
				t.Fatalf("%+v of %x", b, answer)
			}
		}
	})
}
