package entitlement

import (
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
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

func TestCollectionIsForgottenWhenItAnswersAllowance(t *testing.T) {
	d, err := New()
	if err != nil {
		t.Fatal(err)
	}
	for want, answer := range []rpc.Result{1: {Reverted: true}, 0: number(0)} {
		for _, res := range []rpc.Result{{Reverted: true}, answer} {
			s := newFactView(facts{{1, pass, allowanceOf(pass), callRead}: res})
			evalRule(tokens(1), subject{wallet: alice}, s)
			d.noteCollections(s)
		}
		if got := d.knownCollections(model.Gate{Rule: tokens(1)}, 1); len(got) != want {
			t.Errorf("after the answer %+v, the known collections are %v", answer, got)
		}
	}
}
