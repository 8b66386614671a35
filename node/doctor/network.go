package doctor

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/edge/listener"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
)

// checkAdvertisedAddress checks the address at which other nodes look for this one.
func checkAdvertisedAddress(ctx context.Context, c conf.Cluster) cli.Finding {
	const what = "advertised address"
	address := c.Advertised(c.ActorAddr)
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return bad(what, "correct cluster.actor_addr", "%v", err)
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	ips, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	if err != nil {
		return bad(what, "set cluster.advertise_host to an address, or to a name that resolves", "%v", err)
	}
	if slices.ContainsFunc(ips, netip.Addr.IsLoopback) {
		if seed := remoteSeed(c.Seeds, host); seed != "" {
			return bad(what, "set cluster.advertise_host to an address that other machines can reach", "%s is a loopback address, but the seed %s is on another machine", address, seed)
		}
	}
	own, err := net.InterfaceAddrs()
	if err != nil {
		return bad(what, "check the machine's network interfaces", "%v", err)
	}
	for _, a := range own {
		if p, err := netip.ParsePrefix(a.String()); err == nil && slices.ContainsFunc(ips, func(ip netip.Addr) bool { return ip.Unmap() == p.Addr() }) {
			return good(what, "%s", address)
		}
	}
	return good(what, "%s is not an address of this machine: its ports must be forwarded here, for gossip UDP too", address)
}

// remoteSeed returns a seed that is on another machine than host, empty if there is none.
func remoteSeed(seeds []string, host string) string {
	for _, s := range seeds {
		seed, _, err := net.SplitHostPort(s)
		if err == nil && seed != host && seed != "localhost" && seed != "::1" && !strings.HasPrefix(seed, "127.") {
			return s
		}
	}
	return ""
}

func checkPort(what, addr string, udp bool) cli.Finding {
	ln, err := net.Listen("tcp", addr)
	if err != nil {
		return bad(what, "stop the program that uses this port (it may be this node), or choose another port", "%v", err)
	}
	ln.Close()
	if !udp {
		return good(what, "%s", addr)
	}
	pc, err := net.ListenPacket("udp", addr)
	if err != nil {
		return bad(what, "free the UDP port too: HTTP/3 and gossip need it", "%v", err)
	}
	pc.Close()
	return good(what, "%s (TCP and UDP)", addr)
}

// checkUDP checks what the kernel offers to HTTP/3.
func checkUDP() []cli.Finding {
	const buffers, gso = "UDP buffers", "UDP segmentation"
	u, err := listener.ProbeUDP(conf.GSODisabled())
	if err != nil {
		return []cli.Finding{bad(buffers, "allow this process to open UDP sockets", "%v", err)}
	}
	out := []cli.Finding{good(buffers, "%s to receive, %s to send", mib(u.ReceiveBytes), mib(u.SendBytes))}
	if u.ReceiveBytes < listener.WantedUDPBuffer || u.SendBytes < listener.WantedUDPBuffer {
		out[0] = warn(buffers, fmt.Sprintf("sysctl -w net.core.rmem_max=%d net.core.wmem_max=%d, and the same in /etc/sysctl.d", listener.WantedUDPBuffer, listener.WantedUDPBuffer),
			"%s to receive, %s to send; many viewers over HTTP/3 need %s each", mib(u.ReceiveBytes), mib(u.SendBytes), mib(listener.WantedUDPBuffer))
	}
	if !u.GSO {
		return append(out, warn(gso, "use Linux 5 or newer, and unset QUIC_GO_DISABLE_GSO", "not available: HTTP/3 costs several times as much CPU"))
	}
	return append(out, good(gso, "the kernel sends several datagrams per call"))
}

// checkBBR explains the result of tcptune.Probe.
func checkBBR(probed error) cli.Finding {
	const (
		what  = "TCP congestion control"
		slow  = "transfers over long or lossy connections will be several times slower"
		allow = `sysctl -w net.ipv4.tcp_allowed_congestion_control="$(sysctl -n net.ipv4.tcp_allowed_congestion_control) bbr"`
		fix   = "as root, outside any container: modprobe tcp_bbr && " + allow + ". To keep it after a reboot, see docs/networks.md"
	)

	switch {
	case probed == nil:
		return good(what, "the kernel allows BBR")
	case errors.Is(probed, fs.ErrNotExist):
		return warn(what, fix, "the kernel has not loaded BBR: %s", slow)
	case errors.Is(probed, fs.ErrPermission):
		return warn(what, fix, "the kernel allows BBR only with CAP_NET_ADMIN: without it, %s", slow)
	}
	return warn(what, "use Linux 4.13 or newer", "BBR is not available (%v): %s", probed, slow)
}

// checkHTTP3Congestion compares the build's default with edge.congestion_control.
func checkHTTP3Congestion(built, wanted string) cli.Finding {
	const what = "HTTP/3 controller"

	switch {
	case wanted == "reno":
		return good(what, "Reno, as edge.congestion_control says")
	case built == "reno":
		return warn(what, "install a package, or run 'make install' in a clone instead of 'go install'",
			"Reno, because this build lacks BBR: viewers on lossy connections will get a fraction of their bandwidth")
	}
	return good(what, "BBR")
}

func mib(bytes int) string { return fmt.Sprintf("%.1f MiB", float64(bytes)/(1<<20)) }
