package fairshare_test

import (
	"errors"
	"io"
	"net"
	"net/netip"
	"testing"

	"github.com/streamgate/streamgate/internal/net/fairshare"
)

func TestClientIsAnIPv4AddressOrAnIPv6Network(t *testing.T) {
	for remote, want := range map[string]netip.Prefix{
		"192.0.2.1:443":                netip.MustParsePrefix("192.0.2.1/32"),
		"[::ffff:192.0.2.1]:443":       netip.MustParsePrefix("192.0.2.1/32"),
		"[2001:db8:1:2:3:4:5:6]:443":   netip.MustParsePrefix("2001:db8:1:2::/64"),
		"[fe80::1:2:3:4%eth0]:443":     netip.MustParsePrefix("fe80::/64"),
		"a pipe, which has no address": {},
	} {
		if got := fairshare.Client(remote); got != want {
			t.Errorf("%s: %v, want %v", remote, got, want)
		}
	}
}

func TestListenerClosesConnectionsAboveTheShareUntilOneEnds(t *testing.T) {
	inner, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	slots := fairshare.New(8, 0) // two for the first client
	l := fairshare.Listen(inner, slots)
	defer l.Close()
	accepted := make(chan net.Conn)
	go func() {
		defer close(accepted)
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			accepted <- c
		}
	}()
	dial := func() net.Conn {
		c, err := net.Dial("tcp", inner.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close() })
		return c
	}
	dial()
	first := <-accepted
	dial()
	defer (<-accepted).Close()
	if _, err := dial().Read(make([]byte, 1)); !errors.Is(err, io.EOF) {
		t.Errorf("a connection above the share: %v", err)
	}
	first.Close()
	first.Close() // gives back one slot, not two
	dial()
	defer (<-accepted).Close()
	if n := slots.Of(fairshare.Client(inner.Addr().String())); n != 2 {
		t.Errorf("%d slots are taken", n)
	}
}
