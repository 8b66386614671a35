package packets

import (
	"errors"
	"net"
	"runtime"
	"syscall"
	"time"

	"golang.org/x/net/ipv4"
)

const (
	// manyInARow is how many packets must be read in a row for each processor, without emptying the socket,
	// before the rest is reordered. They are a few milliseconds of work.
	manyInARow = 32
	// turn is how many connections get their packets before the reader lets them work.
	turn = 8
	// drainBatch is how many packets one system call moves from the socket to the backlog.
	drainBatch = 32
)

// backlog reads from a socket. While packets arrive faster than they are handled, it takes them all out of
// the socket and lets a queue decide their order (doc.go). Not safe for concurrent use.
type backlog struct {
	kernel  kernel
	waits   *Waits
	behind  int // manyInARow for all processors
	inRow   int // packets read since the socket was empty
	started int // connections in this turn
	queue   queue
	current []received     // the rest of one connection's packets
	scratch []ipv4.Message // for drain
}

func newBacklog(k kernel, waits *Waits, processors int) backlog {
	return backlog{kernel: k, waits: waits, behind: manyInARow * processors}
}

// read is like ipv4.PacketConn.ReadBatch. emptied reports whether no more packets are waiting.
func (b *backlog) read(ms []ipv4.Message, flags int) (n int, emptied bool, err error) {
	defer func() {
		b.waits.all.Add(int64(n))
		b.waits.backlog.Store(int64(len(b.queue.packets)))
	}()
	if b.inRow >= b.behind {
		if n, err = b.reorder(ms); n > 0 || err != nil {
			return n, false, err
		}
		b.inRow, b.queue = 0, queue{} // frees its memory
	}
	n, err = b.kernel.ReadBatch(ms, flags)
	if b.inRow += n; n < len(ms) {
		b.inRow = 0
	}
	return max(n, 0), n < len(ms), err // n is -1 after an error
}

// reorder fills ms from the queue. It returns 0 if nothing is left there or in the socket.
func (b *backlog) reorder(ms []ipv4.Message) (n int, err error) {
	if len(b.current) == 0 && (b.started == turn || b.queue.isEmpty()) {
		// If the reader went on, the packets would wait in the scheduler's queue instead, oldest first.
		runtime.Gosched()
		b.started = 0
		if err := b.drain(len(ms[0].Buffers[0]), len(ms[0].OOB)); err != nil {
			return 0, err
		}
	}
	now := time.Now()
	for ; n < len(ms); n++ {
		if len(b.current) == 0 {
			if b.started == turn || b.queue.isEmpty() {
				break
			}
			b.current = b.queue.take(now)
			b.started++
			if now.Sub(b.current[0].at) >= lateAfter {
				b.waits.late.Add(int64(len(b.current)))
			}
		}
		b.current[0].copyTo(&ms[n])
		b.current = b.current[1:]
	}
	return n, nil
}

// drain moves packets from the socket to the queue until the socket is empty or the queue is full.
func (b *backlog) drain(dataBytes, controlBytes int) error {
	if b.scratch == nil {
		b.scratch = make([]ipv4.Message, drainBatch)
		for i := range b.scratch {
			b.scratch[i] = ipv4.Message{Buffers: [][]byte{make([]byte, dataBytes)}, OOB: make([]byte, controlBytes)}
		}
	}
	for !b.queue.isFull() {
		n, err := b.kernel.ReadBatch(b.scratch, syscall.MSG_DONTWAIT)
		if errors.Is(err, syscall.EAGAIN) {
			return nil
		}
		if err != nil {
			return err
		}
		now := time.Now()
		for i := range n {
			b.queue.add(copyOf(&b.scratch[i], now))
		}
		if n < len(b.scratch) {
			break
		}
	}
	return nil
}

// received is a copy of a received message.
type received struct {
	data, control []byte
	from          net.Addr
	at            time.Time // when it left the socket
}

func copyOf(m *ipv4.Message, now time.Time) received {
	b := append(append(make([]byte, 0, m.N+m.NN), m.Buffers[0][:m.N]...), m.OOB[:m.NN]...)
	return received{data: b[:m.N], control: b[m.N:], from: m.Addr, at: now}
}

func (p received) copyTo(m *ipv4.Message) {
	m.N, m.NN, m.Addr = copy(m.Buffers[0], p.data), copy(m.OOB, p.control), p.from
}
