package tcptune

import (
	"net"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

func TestBothEndsGetTheOptions(t *testing.T) {
	withReno := net.ListenConfig{Control: func(_, _ string, raw syscall.RawConn) error { // the machine's default may be BBR
		return raw.Control(func(fd uintptr) { _ = unix.SetsockoptString(int(fd), unix.IPPROTO_TCP, unix.TCP_CONGESTION, "reno") })
	}}
	ln, err := withReno.Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()

	dialled, err := Dialer(time.Minute)(t.Context(), "tcp", ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer dialled.Close()
	accepted, err := Listener(ln, 5000).Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer accepted.Close()

	for c, want := range map[net.Conn]int{dialled: 128 << 10, accepted: 5000} {
		var unsent int
		var name string
		withSocket(c, func(fd int) { name = controller(fd) })
		withSocket(c, func(fd int) { unsent, _ = unix.GetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT) })
		if unsent != want || (Probe() == nil && name != "bbr") {
			t.Errorf("%q and %d unsent bytes, want bbr and %d", name, unsent, want)
		}
	}
}

// Root may choose any controller, but the service runs as another user.
func TestProbeAgreesWithTheKernelsListForUnprivilegedUsers(t *testing.T) {
	allowed, err := os.ReadFile("/proc/sys/net/ipv4/tcp_allowed_congestion_control")
	if err != nil {
		t.Skipf("this container hides the list: %v", err)
	}

	for _, name := range []string{"reno", "cubic", "bbr", "unknown"} {
		if err := probe(name); (err == nil) != slices.Contains(strings.Fields(string(allowed)), name) {
			t.Errorf("%s: %v, but the kernel allows %s", name, err, allowed)
		}
	}
}
