package netlab

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"os"
	"os/exec"
	"runtime"

	"golang.org/x/sys/unix"
)

// Host is a machine of the test.
type Host struct {
	Name string // of its namespace; empty for that of the test
	Addr string
}

// Loopback is for servers that need no machine of their own.
var Loopback = Host{Addr: "127.0.0.1"}

// IP returns the host's address.
func (h Host) IP() netip.Addr { return netip.MustParseAddr(h.Addr) }

// Command returns a command that runs on the host and uses its resolver.
func (h Host) Command(ctx context.Context, program string, args ...string) *exec.Cmd {
	if h.Name == "" {
		return exec.CommandContext(ctx, program, args...)
	}
	// ip executes the program, so both have the same process ID.
	return exec.CommandContext(ctx, "ip", append([]string{"netns", "exec", h.Name, program}, args...)...)
}

// Start starts a prepared command on the host. Unlike with Command, it may run as another user.
func (h Host) Start(cmd *exec.Cmd) error { return h.Inside(cmd.Start) }

// Dial connects from the host. The address must be numeric, because the resolver's threads are not on the host.
func (h Host) Dial(ctx context.Context, network, addr string) (c net.Conn, err error) {
	if _, err := netip.ParseAddrPort(addr); err != nil && h.Name != "" {
		return nil, err
	}
	err = h.Inside(func() error {
		c, err = (&net.Dialer{}).DialContext(ctx, network, addr)
		return err
	})
	return c, err
}

// ListenUDP opens a UDP socket on the host.
func (h Host) ListenUDP() (pc *net.UDPConn, err error) {
	err = h.Inside(func() error {
		pc, err = net.ListenUDP("udp4", &net.UDPAddr{IP: h.IP().AsSlice()})
		return err
	})
	return pc, err
}

// HTTP returns a client that connects from the host, anew for each request.
func (h Host) HTTP() *http.Client {
	return &http.Client{Transport: &http.Transport{DialContext: h.Dial, DisableKeepAlives: true}}
}

// Inside calls fn on a thread in the host's namespace. The sockets and processes that fn creates stay there.
func (h Host) Inside(fn func() error) error {
	if h.Name == "" {
		return fn()
	}
	there, err := os.Open("/run/netns/" + h.Name)
	if err != nil {
		return err
	}
	defer there.Close()
	runtime.LockOSThread()
	here, err := os.Open(fmt.Sprintf("/proc/self/task/%d/ns/net", unix.Gettid()))
	if err != nil {
		runtime.UnlockOSThread()
		return err
	}
	defer here.Close()
	if err := unix.Setns(int(there.Fd()), unix.CLONE_NEWNET); err != nil {
		runtime.UnlockOSThread()
		return fmt.Errorf("enter %s: %w", h.Name, err)
	}
	err = fn()
	if back := unix.Setns(int(here.Fd()), unix.CLONE_NEWNET); back != nil {
		return errors.Join(err, back) // the thread stays locked, and ends with its goroutine
	}
	runtime.UnlockOSThread()
	return err
}
