package netlab

import (
	"bytes"
	"context"
	"fmt"
	"net/netip"
	"os"
	"regexp"
	"strconv"
	"time"
)

// StartRegions creates a bridge for each of n regions and delays the frames between them.
func StartRegions(n int, roundTrip func(a, b int) time.Duration) error {
	if err := Isolated(); err != nil {
		return err
	}
	var taps, steps []string
	for i := range n {
		taps = append(taps, fmt.Sprint("far", i))
		steps = append(steps, "link add "+bridge(i)+" type bridge", "link set "+bridge(i)+" up", "link set "+taps[i]+" master "+bridge(i)+" up")
	}
	if _, err := newRelay(taps, roundTrip); err != nil {
		return err
	}
	return Loopback.ip(steps...)
}

func bridge(region int) string { return fmt.Sprint("region", region) }

// Join gives the test's own namespace an address in a region.
func Join(region int, addr netip.Prefix) (Host, error) {
	return Host{Addr: addr.Addr().String()}, Loopback.ip(fmt.Sprintf("addr add %s dev %s", addr, bridge(region)))
}

// NewIn creates a host in a region. Its programs look names up at the resolver. The folder /etc/netns must
// exist before isolate.sh runs.
func NewIn(region int, name string, addr netip.Prefix, resolver netip.Addr) (Host, error) {
	h := Host{name, addr.Addr().String()}
	if err := h.attach(bridge(region), addr.Bits()); err != nil {
		return h, err
	}
	// ip shows this file as /etc/resolv.conf to the programs that it starts in the namespace.
	if err := os.Mkdir("/etc/netns/"+name, 0o755); err != nil {
		return h, err
	}
	conf := fmt.Sprintf("nameserver %s\noptions timeout:2 attempts:3\n", resolver)
	if err := os.WriteFile("/etc/netns/"+name+"/resolv.conf", []byte(conf), 0o644); err != nil {
		return h, err
	}
	return h, h.ip("route add default dev eth0")
}

var fastest = regexp.MustCompile(`= ([\d.]+)/`)

// Ping measures the round trip to another host. It takes the shortest of three, because the first includes ARP.
func (h Host) Ping(ctx context.Context, to Host) (time.Duration, error) {
	out, err := h.Command(ctx, "ping", "-q", "-n", "-c", "3", "-i", "0.2", "-W", "2", to.Addr).CombinedOutput()
	m := fastest.FindSubmatch(out)
	if err != nil || m == nil {
		return 0, fmt.Errorf("ping from %s to %s: %w: %s", h.Name, to.Name, err, bytes.TrimSpace(out))
	}
	ms, err := strconv.ParseFloat(string(m[1]), 64)
	return time.Duration(ms * float64(time.Millisecond)), err
}
