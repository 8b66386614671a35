// Command cmd writes a database that locates viewers: cmd FILE 203.0.113.0/24=50.11,8.68 …
package main

import (
	"fmt"
	"net/netip"
	"os"

	"github.com/streamgate/streamgate/test/harness/geoip"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "geoip:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) < 2 {
		return fmt.Errorf("want a file and places, such as city.mmdb 203.0.113.0/24=50.11,8.68")
	}
	places := map[netip.Prefix]geoip.Point{}
	for _, arg := range args[1:] {
		var a, b, c, d byte
		var bits int
		var p geoip.Point
		if _, err := fmt.Sscanf(arg, "%d.%d.%d.%d/%d=%g,%g", &a, &b, &c, &d, &bits, &p.Latitude, &p.Longitude); err != nil {
			return fmt.Errorf("%q: want NETWORK=LATITUDE,LONGITUDE: %w", arg, err)
		}
		places[netip.PrefixFrom(netip.AddrFrom4([4]byte{a, b, c, d}), bits)] = p
	}
	return geoip.Write(args[0], places)
}
