package packets

import (
	"bytes"
	"encoding/binary"
	"net"
	"slices"
	"sync"
	"testing"
	"unsafe"

	"golang.org/x/net/ipv4"
	"golang.org/x/sys/unix"
)

// sent is a message that a card took.
type sent struct {
	to      string
	data    []byte
	control []byte
}

// card is a kernel whose writes can fail.
type card struct {
	mu   sync.Mutex
	took []sent
	most int // messages in a call; 0 for no limit
	// refuse returns the error of a message, or nil.
	refuse func(m *ipv4.Message) error
}

func (c *card) ReadBatch([]ipv4.Message, int) (int, error) { return -1, net.ErrClosed }

// WriteBatch returns an error only if it fails at the first message, as sendmmsg does.
func (c *card) WriteBatch(ms []ipv4.Message, _ int) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i := range ms {
		if c.most > 0 && i == c.most {
			return i, nil
		}
		if c.refuse != nil {
			if err := c.refuse(&ms[i]); err != nil && i == 0 {
				return -1, &net.OpError{Op: "write", Err: err}
			} else if err != nil {
				return i, nil
			}
		}
		c.took = append(c.took, sent{ms[i].Addr.String(), bytes.Join(ms[i].Buffers, nil), slices.Clone(ms[i].OOB)})
	}
	return len(ms), nil
}

// all returns what the card took, and forgets it.
func (c *card) all() []sent {
	c.mu.Lock()
	defer c.mu.Unlock()
	took := c.took
	c.took = nil
	return took
}

// holding returns a connection that holds packets back until its lanes tick.
func holding(t *testing.T, c *card) *conn {
	t.Helper()
	udp, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	w := wrap(udp, c, new(Waits), func(bool) {})
	t.Cleanup(func() { w.Close() })
	w.hold(true)
	return w
}

// viewer returns an address that nothing is sent to, because a card takes all packets.
func viewer(port int) *net.UDPAddr { return &net.UDPAddr{IP: net.IPv4(192, 0, 2, 1), Port: port} }

// control returns the control data of a train, as quic-go makes it.
func control(segment uint16, ecn byte) []byte {
	var out []byte
	if segment > 0 {
		out = append(out, message(unix.IPPROTO_UDP, unix.UDP_SEGMENT, binary.NativeEndian.AppendUint16(nil, segment))...)
	}
	return append(out, message(unix.IPPROTO_IP, unix.IP_TOS, []byte{ecn})...)
}

func message(level, kind int32, data []byte) []byte {
	b := make([]byte, unix.CmsgSpace(len(data)))
	h := (*unix.Cmsghdr)(unsafe.Pointer(&b[0]))
	h.Level, h.Type = level, kind
	h.SetLen(unix.CmsgLen(len(data)))
	copy(b[unix.CmsgLen(0):], data)
	return b
}

// packet returns n equal bytes.
func packet(b byte, n int) []byte { return bytes.Repeat([]byte{b}, n) }

func write(t *testing.T, c *conn, p, oob []byte, to *net.UDPAddr) {
	t.Helper()
	if n, oobn, err := c.WriteMsgUDP(p, oob, to); n != len(p) || oobn != len(oob) || err != nil {
		t.Fatalf("wrote %d of %d bytes, %d of %d of control data: %v", n, len(p), oobn, len(oob), err)
	}
}

// isTrain reports whether a message has a segment size and more than one packet.
func isTrain(m *ipv4.Message) bool {
	size := segmentSize(m.OOB)
	return size > 0 && len(bytes.Join(m.Buffers, nil)) > size
}
