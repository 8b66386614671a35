package packets

import (
	"errors"
	"net"
	"net/netip"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/net/ipv4"
)

// maxLanes limits the memory for waiting packets, together with the size of a batch.
const maxLanes = 8

// kernel sends and receives many packets at once, as ipv4.PacketConn does for both IP versions.
type kernel interface {
	ReadBatch(ms []ipv4.Message, flags int) (int, error)
	WriteBatch(ms []ipv4.Message, flags int) (int, error)
}

// conn is a socket for quic.Transport. quic-go reads with ReadBatch in a single goroutine and
// writes with WriteMsgUDP in many.
type conn struct {
	*net.UDPConn
	// A viewer's packets stay in one lane, so that their order stays. Several lanes can send at
	// the same time.
	lanes   []lane
	written atomic.Int64 // bytes

	// Only ReadBatch uses these.
	backlog backlog
	load    load
	holding bool // packets to viewers wait in the lanes until ReadBatch sends them
	emptied bool // the last read took everything
	busy    func(bool)
}

// Wrap returns a connection for quic.Transport that reads from c and writes to it. Closing the
// connection closes c. The connection counts its packets in waits. It calls busy when it starts or stops
// working in batches; busy must not block.
func Wrap(c *net.UDPConn, waits *Waits, busy func(bool)) net.PacketConn {
	return wrap(c, ipv4.NewPacketConn(c), waits, busy)
}

func wrap(c *net.UDPConn, k kernel, waits *Waits, busy func(bool)) *conn {
	w := &conn{UDPConn: c, backlog: newBacklog(k, waits, runtime.GOMAXPROCS(0)), busy: busy, lanes: make([]lane, min(runtime.GOMAXPROCS(0), maxLanes)), load: load{limits: manyViewers}}
	for i := range w.lanes {
		w.lanes[i].kernel = k
	}
	return w
}

// ReadBatch waits for packets like ipv4.PacketConn.ReadBatch. While the load is busy, it also sends
// what waits in the lanes, so it must be called again soon.
func (c *conn) ReadBatch(ms []ipv4.Message, flags int) (int, error) {
	for {
		wait := flags
		if c.holding {
			if c.emptied {
				c.pause()
			}
			c.send()
			wait |= syscall.MSG_DONTWAIT
		}
		n, emptied, err := c.backlog.read(ms, wait)
		c.emptied = emptied
		for i := range ms[:n] {
			c.load.add(ms[i].Buffers[0][:ms[i].N])
		}
		nothing := c.holding && errors.Is(err, syscall.EAGAIN)
		c.hold(c.load.check(time.Now(), c.written.Load()) && (err == nil || nothing))
		if !nothing {
			return n, err
		}
	}
}

// send sends what waits in the lanes.
func (c *conn) send() {
	for i := range c.lanes {
		c.lanes[i].tick()
	}
}

// hold starts or stops holding packets back.
func (c *conn) hold(on bool) {
	if on == c.holding {
		return
	}
	c.holding = on
	c.busy(on)
	for i := range c.lanes {
		if on {
			c.lanes[i].open()
		} else {
			c.lanes[i].finish()
		}
	}
}

// WriteMsgUDP sends a packet, or a train of packets if oob has a segment size. If it must wait for
// others, WriteMsgUDP copies it and returns at once.
func (c *conn) WriteMsgUDP(b, oob []byte, addr *net.UDPAddr) (n, oobn int, err error) {
	c.written.Add(int64(len(b)))
	if addr == nil {
		return c.UDPConn.WriteMsgUDP(b, oob, nil)
	}
	held, err := c.lanes[addr.Port%len(c.lanes)].add(b, oob, addr)
	if err != nil {
		return 0, 0, &net.OpError{Op: "write", Net: "udp", Source: c.LocalAddr(), Addr: addr, Err: err}
	}
	if held {
		return len(b), len(oob), nil
	}
	// With a *net.UDPAddr, each packet would allocate an address. During a garbage collection, such a
	// goroutine must help to collect, and there is one for each viewer.
	to := addr.AddrPort()
	return c.UDPConn.WriteMsgUDPAddrPort(b, oob, netip.AddrPortFrom(to.Addr().Unmap(), to.Port()))
}

// Close sends the packets that wait, unless the kernel's buffer is full, and closes the socket.
func (c *conn) Close() error {
	c.send()
	err := c.UDPConn.Close() // ends writes that wait for the kernel
	for i := range c.lanes {
		c.lanes[i].close()
	}
	return err
}
