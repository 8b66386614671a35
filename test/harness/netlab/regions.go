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

// Regions are bridges with a connection between each pair.
type Regions struct{ relay *relay }

// StartRegions creates n regions. The seed decides which packets are lost.
func StartRegions(n int, seed uint64, between func(a, b int) Profile) (*Regions, error) {
	if err := Isolated(); err != nil {
		return nil, err
	}

	var taps, steps []string
	for i := range n {
		taps = append(taps, fmt.Sprint("far", i))
		steps = append(steps, "link add "+bridge(i)+" type bridge", "link set "+bridge(i)+" up", "link set "+taps[i]+" master "+bridge(i)+" up")
	}
	relay, err := newRelay(taps, seed)
	if err != nil {
		return nil, err
	}

	r := &Regions{relay}
	for a := range n {
		for b := range a {
			r.Connect(a, b, between(a, b))
		}
	}
	for _, tap := range taps { // bursts wait there while the relay has no processor
		steps = append(steps, fmt.Sprintf("link set %s txqueuelen %d", tap, queueFrames))
	}
	return r, Loopback.ip(steps...)
}

// Connect changes the connection between two regions. Packets that are under way still arrive.
func (r *Regions) Connect(a, b int, p Profile) {
	r.relay.paths[a][b].set(p)
	r.relay.paths[b][a].set(p)
}

// Delivered returns how many bytes of frames have gone from one region to another.
func (r *Regions) Delivered(from, to int) int64 { return r.relay.paths[from][to].delivered.Load() }

// Traffic counts what one region has sent to another since Connect.
func (r *Regions) Traffic(from, to int) Traffic { return r.relay.paths[from][to].traffic() }

func bridge(region int) string { return fmt.Sprint("region", region) }

// Join gives the test's own namespace an address in a region.
func Join(region int, addr netip.Prefix) (Host, error) {
	h := Host{Addr: addr.Addr().String()}
	if err := h.ip(fmt.Sprintf("addr add %s dev %s", addr, bridge(region))); err != nil {
		return h, err
	}
	return h, h.SetCongestion(Cubic)
}

// NewIn creates a host in a region. Its programs look names up at the resolver.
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

// Ping measures the round trip to another host. It takes the shortest of three, because some may be lost or late.
func (h Host) Ping(ctx context.Context, to Host) (time.Duration, error) {
	out, err := h.Command(ctx, "ping", "-q", "-n", "-c", "3", "-i", "0.2", "-W", "2", to.Addr).CombinedOutput()
	m := fastest.FindSubmatch(out)
	if err != nil || m == nil {
		return 0, fmt.Errorf("ping from %s to %s: %w: %s", h.Name, to.Name, err, bytes.TrimSpace(out))
	}
	ms, err := strconv.ParseFloat(string(m[1]), 64)
	return time.Duration(ms * float64(time.Millisecond)), err
}
