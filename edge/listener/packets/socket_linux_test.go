package packets

import (
	"net"
	"net/netip"
	"testing"
	"time"

	"golang.org/x/net/ipv4"
	"golang.org/x/net/ipv6"
	"golang.org/x/sys/unix"
)

// Packets that waited keep their ECN mark and source address, over both IP versions.
func TestPacketsThatWaitedArriveAsWritten(t *testing.T) {
	for _, c := range []struct{ name, listen, source string }{
		{"IPv4", "0.0.0.0", "127.0.0.2"},
		{"IPv6", "::1", "::1"},
		{"IPv4 on a socket for both", "::", "127.0.0.2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			server, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.ParseIP(c.listen)})
			if err != nil {
				t.Skipf("no %s here: %v", c.name, err)
			}
			w := Wrap(server, new(Waits), func(bool) {}).(*conn)
			defer w.Close()
			source := netip.MustParseAddr(c.source)
			client, err := net.ListenUDP("udp", net.UDPAddrFromAddrPort(netip.AddrPortFrom(source, 0)))
			if err != nil {
				t.Fatal(err)
			}
			defer client.Close()
			receiveTOS(t, client)
			w.hold(true)
			to := client.LocalAddr().(*net.UDPAddr)
			oob := append(sourceControl(source), control(100, 0)[:unix.CmsgSpace(2)]...)
			if source.Is4() {
				oob = append(oob, message(unix.IPPROTO_IP, unix.IP_TOS, []byte{2})...)
			} else {
				oob = append(oob, message(unix.IPPROTO_IPV6, unix.IPV6_TCLASS, []byte{2, 0, 0, 0})...)
			}
			write(t, w, packet('a', 200), oob, to)
			write(t, w, packet('b', 150), oob, to)
			w.send()
			if err := client.SetReadDeadline(time.Now().Add(20 * time.Second)); err != nil {
				t.Fatal(err)
			}
			for _, want := range []int{100, 100, 100, 50} {
				b, oob := make([]byte, 1500), make([]byte, 128)
				n, oobn, _, from, err := client.ReadMsgUDPAddrPort(b, oob)
				if err != nil || n != want || from.Addr().Unmap() != source {
					t.Fatalf("got %d bytes from %v, want %d from %v: %v", n, from, want, source, err)
				}
				if _, data, _, err := unix.ParseOneSocketControlMessage(oob[:oobn]); err != nil || data[0]&3 != 2 {
					t.Errorf("ECN mark is %v, want 2: %v", data, err)
				}
			}
		})
	}
}

func sourceControl(source netip.Addr) []byte {
	if source.Is4() {
		return (&ipv4.ControlMessage{Src: source.AsSlice()}).Marshal()
	}
	return (&ipv6.ControlMessage{Src: source.AsSlice()}).Marshal()
}

func receiveTOS(t *testing.T, c *net.UDPConn) {
	t.Helper()
	raw, err := c.SyscallConn()
	if err != nil {
		t.Fatal(err)
	}
	if err := raw.Control(func(fd uintptr) {
		err4 := unix.SetsockoptInt(int(fd), unix.IPPROTO_IP, unix.IP_RECVTOS, 1)
		err6 := unix.SetsockoptInt(int(fd), unix.IPPROTO_IPV6, unix.IPV6_RECVTCLASS, 1)
		if err4 != nil && err6 != nil {
			t.Error(err4, err6)
		}
	}); err != nil {
		t.Fatal(err)
	}
}

// There is a sending goroutine for each viewer, and one that allocates must help each garbage collection.
func TestPacketIsSentWithoutAllocatingMemory(t *testing.T) {
	if raceDetector {
		t.Skip("the race detector allocates memory itself")
	}
	for _, listen := range []string{"127.0.0.1", "::"} {
		server, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.ParseIP(listen)})
		if err != nil {
			t.Skipf("no socket at %s here: %v", listen, err)
		}
		w := Wrap(server, new(Waits), func(bool) {}).(*conn)
		defer w.Close()
		client, err := net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()
		to := &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: client.LocalAddr().(*net.UDPAddr).Port} // in 16 bytes
		p := packet('a', 100)
		if n := testing.AllocsPerRun(20, func() { write(t, w, p, nil, to) }); n > 0 {
			t.Errorf("%s: %v allocations for a packet", listen, n)
		}
		b := make([]byte, 200)
		if err := client.SetReadDeadline(time.Now().Add(20 * time.Second)); err != nil {
			t.Fatal(err)
		}
		if n, err := client.Read(b); err != nil || n != len(p) {
			t.Errorf("%s: got %d bytes: %v", listen, n, err)
		}
	}
}
