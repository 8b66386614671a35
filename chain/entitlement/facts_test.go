package entitlement

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Contracts written by hand may return more than a word, or less.
func TestFirstWordOfAResultCounts(t *testing.T) {
	long := func(res rpc.Result, more ...byte) rpc.Result { return rpc.Result{Data: slices.Concat(res.Data, more)} }
	bytes := slices.Concat(number(32).Data, number(5).Data, []byte("hello"), make([]byte, 27))
	for name, tc := range map[string]struct {
		owner, balance rpc.Result
		holds, has     bool
	}{
		"a word":                 {holder(alice), number(2), true, true},
		"two words":              {long(holder(alice), number(7).Data...), long(number(2), number(7).Data...), true, true},
		"a word and a byte":      {long(holder(alice), 1), long(number(2), 1), true, true},
		"zero, and another word": {long(holder(bob), number(7).Data...), long(number(0), number(7).Data...), false, false},
		"a byte string":          {rpc.Result{Data: bytes}, rpc.Result{Data: bytes}, false, false},
		"an empty byte string":   {rpc.Result{Data: bytes[:64:64]}, rpc.Result{Data: slices.Concat(number(32).Data, number(0).Data)}, false, false},
		"one byte":               {rpc.Result{Data: []byte{1}}, rpc.Result{Data: []byte{1}}, false, false},
	} {
		f := facts{{1, pass, ownerOf("1"), callRead}: tc.owner, {1, pass, balanceOf(alice), callRead}: tc.balance}
		p := subject{wallet: alice}
		if a := evalRule(tokens(1, "1"), p, newFactView(f)); a.Allowed != tc.holds {
			t.Errorf("%s: token 1: %+v", name, a)
		}
		if a := evalRule(tokens(1), p, newFactView(f)); a.Allowed != tc.has {
			t.Errorf("%s: any token: %+v", name, a)
		}
		if s := (read{1, pass, balanceOf(alice), callRead}).describeResult(tc.balance); tc.has && s != "2" || !tc.has && !strings.ContainsAny(s, "0b") {
			t.Errorf("%s: described as %q", name, s)
		}
	}
}

func TestNatureFollowsAContractThatGetsNewCode(t *testing.T) {
	d, err := New()
	if err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		others, allowance rpc.Result
		want              nature
		isKnown           bool
	}{
		{rpc.Result{}, rpc.Result{}, plain, false}, // it is not deployed yet
		{rpc.Result{Reverted: true}, rpc.Result{Reverted: true}, plain, true},
		{rpc.Result{Reverted: true}, number(0), coin, true},
	} {
		f := facts{}
		for _, call := range probesOf(pass) {
			f[read{1, pass, call, callRead}] = step.others
		}
		f[read{1, pass, allowanceOf(pass), callRead}] = step.allowance

		s := newFactView(f)
		evalRule(tokens(1), subject{wallet: alice}, s)
		d.noteNatures(s)
		if got, isKnown := d.natures.of(1, pass); got != step.want || isKnown != step.isKnown {
			t.Errorf("after %+v, the nature is %v", step, got)
		}
	}
}

func TestSelectorsAreThoseOfTheRealContracts(t *testing.T) {
	for signature, call := range map[string]string{
		"publicLockVersion()": publicLockVersion, "keyExpirationTimestampFor(uint256)": keyExpiration("1"), "punkIndexToAddress(uint256)": punkOwner("1"),
	} {
		if hash := evm.Keccak256([]byte(signature)); call[:4] != string(hash[:4]) {
			t.Errorf("%s is %x, not %x", signature, hash[:4], call[:4])
		}
	}
}

// viewOfPlain is newFactView for when pass and other need no probes.
func viewOfPlain(f facts) *factView {
	d, _ := New() // it fails only for watchers
	for _, ref := range []model.TokenRef{{Chain: 1, Contract: pass}, {Chain: 5, Contract: other}} {
		d.natures.found.Add(ref, foundNature{plain, time.Now()})
	}
	s := newFactView(f)
	s.natures = d.natures
	return s
}
