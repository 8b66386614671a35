package main

import (
	"bytes"
	"context"
	"fmt"
	"net/netip"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// lab is the network: a bridge for each region, joined by the relay, and a namespace for each
// host. run.sh starts this program in its own namespaces, so nothing outlives it.
type lab struct{ relay *relay }

// labVar is set by run.sh.
const labVar = "STREAMGATE_REGIONS_LAB"

func newLab() (*lab, error) {
	taps, steps := []string{}, []string{"link set lo up"}
	for i := range places {
		tap := fmt.Sprintf("far%d", i)
		taps = append(taps, tap)
		steps = append(steps, fmt.Sprintf("link add %s type bridge", bridge(i)), fmt.Sprintf("link set %s up", bridge(i)),
			fmt.Sprintf("link set %s master %s up", tap, bridge(i)))
	}
	r, err := newRelay(taps, roundTrip)
	if err != nil {
		return nil, err
	}
	return &lab{r}, ip("", steps...)
}

func bridge(region int) string { return fmt.Sprintf("region%d", region) }

// host is a machine of the test: a network namespace with an address and a resolver.
type host struct {
	name   string
	region int
	addr   netip.Addr
}

// add makes a host.
func (l *lab) add(name string, region, number int) (host, error) {
	h := host{name, region, address(region, number)}
	// Programs that ip starts in the namespace see this file as /etc/resolv.conf.
	if err := os.MkdirAll("/etc/netns/"+name, 0o755); err != nil {
		return h, err
	}
	conf := fmt.Sprintf("nameserver %s\noptions timeout:2 attempts:3\n", address(region, resolverHost))
	if err := os.WriteFile("/etc/netns/"+name+"/resolv.conf", []byte(conf), 0o644); err != nil {
		return h, err
	}
	if err := ip("", "netns add "+name,
		fmt.Sprintf("link add v-%s type veth peer name eth0 netns %s", name, name),
		fmt.Sprintf("link set v-%s master %s up", name, bridge(region))); err != nil {
		return h, err
	}
	return h, ip(name, fmt.Sprintf("addr add %s/%d dev eth0", h.addr, netBits), "link set eth0 up", "link set lo up", "route add default dev eth0")
}

// unplug cuts a host off or connects it again.
func (l *lab) unplug(h host, cut bool) error {
	state := "up"
	if cut {
		state = "down"
	}
	return ip("", "link set v-"+h.name+" "+state)
}

// command returns a program to run on the host. ip executes it, so both have the same pid.
func (h host) command(ctx context.Context, args ...string) *exec.Cmd {
	return exec.CommandContext(ctx, "ip", append([]string{"netns", "exec", h.name}, args...)...)
}

var fastest = regexp.MustCompile(`= ([\d.]+)/`)

// ping measures the round trip to an address: the shortest of three, because the first one also has
// to find the address.
func (h host) ping(ctx context.Context, to netip.Addr) (time.Duration, error) {
	out, err := h.command(ctx, "ping", "-q", "-n", "-c", "3", "-i", "0.2", "-W", "2", to.String()).CombinedOutput()
	m := fastest.FindSubmatch(out)
	if err != nil || m == nil {
		return 0, fmt.Errorf("ping from %s to %s: %w: %s", h.name, to, err, bytes.TrimSpace(out))
	}
	t, err := strconv.ParseFloat(string(m[1]), 64)
	return time.Duration(t * float64(ms)), err
}

// ip runs commands of the program ip in a namespace, "" for this one.
func ip(namespace string, commands ...string) error {
	args := []string{"-batch", "-"}
	if namespace != "" {
		args = append([]string{"-n", namespace}, args...)
	}
	cmd := exec.Command("ip", args...)
	cmd.Stdin = strings.NewReader(strings.Join(commands, "\n") + "\n")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("ip %s: %w: %s", strings.Join(commands, "; "), err, bytes.TrimSpace(out))
	}
	return nil
}
