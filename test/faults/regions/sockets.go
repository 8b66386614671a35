package main

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"os"
	"runtime"
	"time"

	"golang.org/x/sys/unix"
)

// inside calls fn on a thread in the host's network namespace. Sockets that fn opens stay there.
func (h host) inside(fn func() error) error {
	there, err := os.Open("/run/netns/" + h.name)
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
		return fmt.Errorf("enter %s: %w", h.name, err)
	}
	defer func() {
		// A thread that cannot return stays locked, and ends with its goroutine.
		if unix.Setns(int(here.Fd()), unix.CLONE_NEWNET) == nil {
			runtime.UnlockOSThread()
		}
	}()
	return fn()
}

// listenUDP opens a UDP socket on the host.
func (h host) listenUDP() (pc *net.UDPConn, err error) {
	err = h.inside(func() error {
		pc, err = net.ListenUDP("udp4", &net.UDPAddr{IP: h.addr.AsSlice()})
		return err
	})
	return pc, err
}

// dial connects from the host. The address must be an IP address, or the resolver's threads would
// be outside.
func (h host) dial(ctx context.Context, network, addr string) (c net.Conn, err error) {
	if _, err := netip.ParseAddrPort(addr); err != nil {
		return nil, err
	}
	err = h.inside(func() error {
		c, err = (&net.Dialer{}).DialContext(ctx, network, addr)
		return err
	})
	return c, err
}

// http returns a client for plain HTTP from the host itself, such as to a node's admin port.
func (h host) http() *http.Client {
	return &http.Client{Timeout: 3 * time.Second, Transport: &http.Transport{DialContext: h.dial, DisableKeepAlives: true}}
}
