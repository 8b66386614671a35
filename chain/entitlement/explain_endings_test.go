package entitlement

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

func TestEndingsListTheEventsThatEndTheRight(t *testing.T) {
	p, f := delegating(all(vault, bob))
	wants := map[string]struct {
		rule model.Rule
		who  model.Wallet
		want []string // event and part of when
	}{
		"any token":    {tokens(2), alice, []string{"Transfer any from 0xa1", "ConsecutiveTransfer any from"}},
		"named tokens": {tokens(1, "1", "2"), alice, []string{"Transfer of token 1, from", "Transfer of token 2, from", "ConsecutiveTransfer of a range"}},
		"units":        {units("5", 2), alice, []string{"TransferSingle of token 5", "TransferBatch of token 5"}},
		"coins":        {coins("2"), alice, []string{"Transfer if it leaves less than 2"}},
		"user":         {user("1"), bob, []string{"UpdateUser of token 1", "Transfer of token 1"}},
		"subscription": {subscribed("2"), alice, []string{"SubscriptionUpdate of token 2", "Transfer of token 2"}},
		"delegated":    {tokens(1, "8"), bob, []string{"Transfer of token 8, from 0xfa", "ConsecutiveTransfer of a range", "Delegate… from " + evm.Checksum(vault)}},
		"list":         {model.Rule{Allow: []model.Wallet{bob}}, bob, nil},
		"any of two":   {model.Rule{Any: []model.Rule{coins("2"), user("7"), units("5", 2)}}, alice, []string{"Transfer", "TransferSingle", "TransferBatch"}},
		"all of two":   {model.Rule{All: []model.Rule{coins("2"), units("5", 2)}}, alice, []string{"Transfer", "TransferSingle", "TransferBatch"}},
		"refused":      {tokens(9), alice, nil},
	}
	for name, tc := range wants {
		t.Run(name, func(t *testing.T) {
			p := p
			p.wallet = tc.who
			if tc.who != bob {
				p.delegates = nil
			}
			a := evalRule(tc.rule, p, newFactView(f))
			got := endings(tc.rule, a, p)
			if len(got) != len(tc.want) {
				t.Fatalf("%+v of %+v", got, a)
			}
			for i, e := range got {
				event, when, _ := strings.Cut(tc.want[i], " ")
				words := strings.Fields(when)
				if e.Event != event || e.Contract.IsZero() || e.Chain != 1 || e.Rule == "" || len(words) > 0 && !strings.Contains(strings.ToLower(fmt.Sprint(e.When)), strings.ToLower(when)) && !strings.Contains(e.When, words[0]) {
					t.Errorf("%+v, want %s %s", e, event, when)
				}
			}
		})
	}
}

func TestReadsAreDescribed(t *testing.T) {
	for want, tc := range map[string]struct {
		r   read
		res string
	}{
		"ownerOf(7) = " + evm.Checksum(alice):                              {read{1, pass, ownerOf("7"), callRead}, string(holder(alice).Data)},
		"balanceOf(" + evm.Checksum(alice) + ") = 3":                       {read{1, pass, balanceOf(alice), callRead}, string(number(3).Data)},
		"balanceOf(" + evm.Checksum(alice) + ", 5) = 3":                    {read{1, pass, balanceOfID(alice, "5"), callRead}, string(number(3).Data)},
		"userExpires(1) = 100 (1970-01-01T00:01:40Z)":                      {read{1, pass, userExpires("1"), callRead}, string(number(100).Data)},
		"expiresAt(1) = 0":                                                 {read{1, pass, expiresAt("1"), callRead}, string(number(0).Data)},
		"userOf(1) = empty: no such contract":                              {read{1, pass, userOf("1"), callRead}, ""},
		"getIncomingDelegations(" + evm.Checksum(bob) + ") = 1 delegation": {read{1, registry, getIncomingDelegations(bob), largeRead}, string(encode(all(vault, bob)))},
		"tokens ever received by " + evm.Checksum(bob) + " = 2 tokens":     {read{1, pass, string(bob[:]), receivedRead}, string(tokenListFact([]string{"1", "2"}).Data)},
		"code = not a token-bound account":                                 {read{chain: 1, contract: pass, kind: codeRead}, string(codeResult([]byte{1}))},
	} {
		res := number(0)
		res.Data = []byte(tc.res)
		if got := tc.r.String() + " = " + tc.r.describeResult(res); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestEachRuleSaysHowSoonItsEndIsNoticed(t *testing.T) {
	rule := model.Rule{Any: []model.Rule{{Allow: []model.Wallet{bob}}, {All: []model.Rule{tokens(1), user("1")}}}}
	for within, words := range map[time.Duration]string{30 * time.Second: "30 s", 90 * time.Second: "90 s", 10 * time.Minute: "10 min", 24 * time.Hour: "24 h", 1500 * time.Millisecond: "1.5s"} {
		g := model.Gate{Rule: rule, MaxStaleness: time.Second, Recheck: within}
		before := evalRule(rule, subject{wallet: bob}, newFactView(facts{}))
		a := withDetection(rule, before.RuleAnswer, g)
		if a.Ends != "" || a.Rules[0].Ends != "" {
			t.Errorf("rules that read no chain have %q and %q", a.Ends, a.Rules[0].Ends)
		}
		for i, want := range []string{"Transfer and ConsecutiveTransfer events end it at once; ", "UpdateUser and Transfer events end it at once, as does its expiry; "} {
			if got := a.Rules[1].Rules[i].Ends; got != want+"an end without an event is found within "+words {
				t.Error(got)
			}
		}
		if strings.Contains(before.Rules[1].Rules[0].Ends, "event") {
			t.Error("the original answer was changed")
		}
	}
}
