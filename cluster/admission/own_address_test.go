package admission

import (
	"net/netip"
	"strings"
	"testing"
)

func TestMoveIsFoundOnlyAfterOriginsHaveAgreedWithTheConfiguration(t *testing.T) {
	addresses := func(text string) (all []netip.Addr) {
		for a := range strings.FieldsSeq(text) {
			all = append(all, netip.MustParseAddr(a))
		}
		return all
	}
	const old, next, inner = "192.0.2.1", "198.51.100.7", "10.0.0.5"
	advertised, moved := netip.MustParseAddr(old), netip.MustParseAddr(next)

	for name, c := range map[string]struct {
		ownBefore, seenBefore, own, seen string
		want                             Move
	}{
		"nothing has changed":            {old, old, old, old, Move{}},
		"a new address of the machine":   {old, old, next, next, Move{From: advertised, To: moved, IsLocal: true}},
		"and no origin has answered":     {old, old, next, "", Move{From: advertised, To: moved, IsLocal: true}},
		"a move behind NAT":              {old, old, inner, next, Move{From: advertised, To: moved}},
		"before an origin has answered":  {old, old, inner, "", Move{From: advertised}},
		"a new address of the NAT":       {inner, old, inner, next, Move{From: advertised, To: moved}},
		"a second address":               {old, old, old + " " + next, next, Move{}},
		"traffic always left elsewhere":  {inner, next, inner, next, Move{}},
		"an origin in a private network": {inner, old, inner, inner, Move{}},
		"an origin over IPv6":            {inner, old, inner, "2001:db8::1", Move{}},
		"the address is now forwarded":   {old, old, inner, old, Move{}},
	} {
		seen := seenAddress{}.after(c.seenBefore, advertised, addresses(c.ownBefore)).after(c.seen, advertised, addresses(c.own))

		got, hasMoved := seen.move(advertised, addresses(c.own))
		if hasMoved != (c.want != Move{}) || (hasMoved && got != c.want) {
			t.Errorf("%s: got %+v, %v; want %+v", name, got, hasMoved, c.want)
		}
		if _, hasMoved := seen.move(moved, addresses(c.own)); hasMoved {
			t.Errorf("%s: a corrected configuration is reported", name)
		}
	}
}
