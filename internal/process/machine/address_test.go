package machine

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func routeTable(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestDefaultRouteIsFound(t *testing.T) {
	v4 := routeTable(t, "route", "Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\tMTU\tWindow\tIRTT\n"+
		"eth1\t0000000A\t00000000\t0001\t0\t0\t0\t000000FF\t0\t0\t0\neth0\t00000000\t0100000A\t0003\t0\t0\t0\t00000000\t0\t0\t0\n")
	if got := defaultInterface(v4, "00000000", 1, 0, 8); got != "eth0" {
		t.Errorf("IPv4: %q", got)
	}
	zero := strings.Repeat("0", 32)
	v6 := routeTable(t, "ipv6_route", zero+" 00 "+zero+" 00 "+zero+" ffffffff 00000001 00000000 00200200       lo\n"+
		zero+" 00 "+zero+" 00 fe800000000000000000000000000001 00000400 00000001 00000000 00000003     eth2\n")
	if got := defaultInterface(v6, zero, 0, 9, 10); got != "eth2" {
		t.Errorf("IPv6: %q", got)
	}
}
