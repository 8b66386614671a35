package egress_test

import (
	"net/netip"
	"testing"

	"github.com/streamgate/streamgate/internal/net/egress"
)

func TestOnlyPublicAndAllowedAddressesAreAdmitted(t *testing.T) {
	guard := egress.Guard{Allowed: []netip.Prefix{netip.MustParsePrefix("10.7.0.0/16")}}
	for address, admitted := range map[string]bool{
		"93.184.216.34": true, "2606:2800:220:1::1": true, "10.7.1.1": true, "::ffff:10.7.1.1": true,
		"10.1.2.3": false, "172.16.0.1": false, "192.168.1.1": false, "100.64.0.1": false, "0.0.0.0": false,
		"127.0.0.1": false, "::1": false, "169.254.169.254": false, "168.63.129.16": false, "fe80::1%eth0": false,
		"::ffff:10.0.0.1": false, "::10.0.0.1": false, "64:ff9b::a00:1": false, "fd00::1": false, "fe80::1": false,
		"224.0.0.1": false, "255.255.255.255": false, "::": false,
	} {
		if err := guard.Check(netip.MustParseAddr(address)); (err == nil) != admitted {
			t.Errorf("%s: %v", address, err)
		}
	}
	guard.Unencrypted = true
	if guard.Check(netip.MustParseAddr("93.184.216.34")) == nil || guard.Check(netip.MustParseAddr("10.7.1.1")) != nil {
		t.Error("without TLS, only the allowed networks must be admitted")
	}
}
