package doctor

import (
	"net"
	"net/netip"
	"strings"
	"testing"
)

func addresses(list string) (all []netip.Addr) {
	for text := range strings.FieldsSeq(list) {
		all = append(all, netip.MustParseAddr(text))
	}
	return all
}

func TestNameFailsOnlyIfItMustBeWrong(t *testing.T) {
	const public, behindNAT = "10.0.0.2 192.0.2.1 2001:db8::1", "10.0.0.2"
	for name, tc := range map[string]struct {
		own, answers string
		lookup       error
		ok           bool
		fix          string
	}{
		"right":            {own: public, answers: "::ffff:192.0.2.1 2001:db8::1", ok: true},
		"split horizon":    {own: behindNAT, answers: "10.0.0.2", ok: true},
		"hosts file":       {own: public, answers: "127.0.1.1 fe80::1", ok: true, fix: "its A record has 192.0.2.1"},
		"NAT":              {own: behindNAT, answers: "192.0.2.1", ok: true, fix: "this server's public address"},
		"provider's NAT":   {own: "100.64.0.9", answers: "192.0.2.1", ok: true, fix: "this server's public address"},
		"no record":        {own: public, lookup: &net.DNSError{IsNotFound: true}, fix: "add an A record for films.test with 192.0.2.1"},
		"no resolver":      {own: public, lookup: &net.DNSError{IsTimeout: true}, fix: "/etc/resolv.conf"},
		"another server":   {own: public, answers: "198.51.100.9", fix: "one A record, with 192.0.2.1"},
		"parking page too": {own: public, answers: "192.0.2.1 198.51.100.9", fix: "one A record, with 192.0.2.1"},
		"neighbour":        {own: behindNAT, answers: "10.0.0.3", fix: "one A record"},
		"stale AAAA":       {own: behindNAT, answers: "192.0.2.1 2001:db8::9", fix: "delete the AAAA record"},
	} {
		got := judgeName("films.test", addresses(tc.answers), tc.lookup, addresses(tc.own))

		warns := tc.ok && tc.fix != ""
		if got.OK != tc.ok || got.Warning != warns || !strings.Contains(got.Fix, tc.fix) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
