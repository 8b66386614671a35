package packets

import (
	"bytes"
	"encoding/binary"
	"errors"
	"net"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/net/ipv4"
)

// inbox is a kernel in whose socket packets wait. The control data and the port of each are its last byte.
type inbox struct {
	card
	waiting [][]byte
	err     error // of an empty socket; nil for EAGAIN
}

func (k *inbox) ReadBatch(ms []ipv4.Message, _ int) (int, error) {
	if len(k.waiting) == 0 && k.err != nil {
		return -1, k.err
	}
	if len(k.waiting) == 0 {
		return -1, syscall.EAGAIN
	}
	n := min(len(ms), len(k.waiting))
	for i, p := range k.waiting[:n] {
		last := p[len(p)-1:]
		ms[i].N, ms[i].NN, ms[i].Addr = copy(ms[i].Buffers[0], p), copy(ms[i].OOB, last), viewer(int(last[0]))
	}
	k.waiting = k.waiting[n:]
	return n, nil
}

// arrive adds a packet of each of the connections from first to last.
func (k *inbox) arrive(first, last uint32, mark byte) {
	for id := first; id <= last; id++ {
		k.waiting = append(k.waiting, shortHeader(id, mark))
	}
}

// shortHeader returns a packet with the size of a request.
func shortHeader(id uint32, mark byte) []byte {
	return append(binary.BigEndian.AppendUint32([]byte{0x40}, id), packet(mark, 200)...)
}

// acknowledgement returns a packet with the size of one.
func acknowledgement(id uint32) []byte { return shortHeader(id, 0)[:40] }

// longHeader returns a packet of a handshake, with a connection ID of the given length.
func longHeader(id uint32, idBytes byte) []byte {
	return append(binary.BigEndian.AppendUint32([]byte{0xc0, 0, 0, 0, 1, idBytes}, id), packet(0, 1200)...)
}

// readOnce reads a batch as quic-go does, and checks that each packet has its own address and control data.
func readOnce(t *testing.T, b *backlog) (packets [][]byte, err error) {
	t.Helper()
	ms := make([]ipv4.Message, 8)
	for i := range ms {
		ms[i] = ipv4.Message{Buffers: [][]byte{make([]byte, 1452)}, OOB: make([]byte, 128)}
	}
	n, _, err := b.read(ms, 0)
	for _, m := range ms[:n] {
		p := m.Buffers[0][:m.N]
		if last := p[m.N-1:]; !bytes.Equal(m.OOB[:m.NN], last) || m.Addr.(*net.UDPAddr).Port != int(last[0]) {
			t.Fatalf("a packet that ends with %v came from %v with the control data %v", last, m.Addr, m.OOB[:m.NN])
		}
		packets = append(packets, p)
	}
	return packets, err
}

func readAll(t *testing.T, b *backlog) (all [][]byte) {
	t.Helper()
	for {
		packets, err := readOnce(t, b)
		if errors.Is(err, syscall.EAGAIN) {
			return all
		}
		if err != nil || len(packets) == 0 {
			t.Fatalf("%d packets: %v", len(packets), err)
		}
		all = append(all, packets...)
	}
}

func connections(packets [][]byte) (ids []uint32) {
	for _, p := range packets {
		id, _ := connectionOf(p)
		ids = append(ids, id)
	}
	return ids
}

func TestPacketsKeepTheirOrderUnlessTheEdgeIsBehind(t *testing.T) {
	k := new(inbox)
	b := newBacklog(k, new(Waits), 1)
	for _, burst := range []struct {
		packets uint32
		inOrder bool
	}{{manyInARow, true}, {manyInARow, true}, {3 * manyInARow, false}, {manyInARow, true}} {
		k.arrive(1, burst.packets, 0)
		if ids := connections(readAll(t, &b)); len(ids) != int(burst.packets) || slices.IsSorted(ids) != burst.inOrder {
			t.Errorf("%d packets were read as %v", burst.packets, ids)
		}
		if b.queue.packets != nil {
			t.Errorf("the queue keeps its memory after %d packets", burst.packets)
		}
	}
}

// A viewer who waits sends the request again and again. All copies together get one acknowledgement.
func TestPacketsOfAConnectionAreReadTogetherAndInOrder(t *testing.T) {
	const viewers, copies = 100, 11
	k := new(inbox)
	b := newBacklog(k, new(Waits), 1)
	k.arrive(1001, 1000+manyInARow, 0)
	for mark := range byte(copies) {
		k.arrive(1, viewers, mark)
	}
	seen := map[uint32]bool{}
	for packets := range slices.Chunk(readAll(t, &b)[manyInARow:], copies) {
		id, _ := connectionOf(packets[0])
		seen[id] = true
		for mark, p := range packets {
			if want := shortHeader(id, byte(mark)); !bytes.Equal(p, want) {
				t.Fatalf("got %v, want %v", p, want)
			}
		}
	}
	if len(seen) != viewers {
		t.Errorf("packets of %d viewers, want %d", len(seen), viewers)
	}
}

func TestFreshPacketOvertakesTheBacklog(t *testing.T) {
	k := new(inbox)
	b := newBacklog(k, new(Waits), 1)
	k.arrive(1, 5000, 0)
	for range 20 {
		if _, err := readOnce(t, &b); err != nil {
			t.Fatal(err)
		}
	}
	k.arrive(9999, 9999, 0)
	if at := slices.Index(connections(readAll(t, &b)), 9999); at < 0 || at > turn {
		t.Errorf("read after %d others", at)
	}
}

func TestFullQueueLeavesPacketsInTheSocket(t *testing.T) {
	k := new(inbox)
	b := newBacklog(k, new(Waits), 1)
	const flood = 20_000 // 24 MB
	for id := range uint32(flood) {
		k.waiting = append(k.waiting, longHeader(id, 8))
	}
	b.inRow = manyInARow
	first, err := readOnce(t, &b)
	if err != nil || len(k.waiting) == 0 || b.queue.bytes > maxQueueBytes+drainBatch*2000 {
		t.Fatalf("%d bytes in the queue, %d packets in the socket: %v", b.queue.bytes, len(k.waiting), err)
	}
	if n := len(first) + len(readAll(t, &b)); n != flood {
		t.Errorf("read %d packets of %d", n, flood)
	}
}

func TestClosedSocketEndsABacklog(t *testing.T) {
	k := &inbox{err: net.ErrClosed}
	b := newBacklog(k, new(Waits), 1)
	k.arrive(1, 5000, 0)
	b.inRow = manyInARow
	for range 3 {
		if _, err := readOnce(t, &b); errors.Is(err, net.ErrClosed) {
			return
		}
	}
	t.Error("packets are still read")
}

func TestPacketsThatWaitedCountAsLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		k, waits := new(inbox), new(Waits)
		b := newBacklog(k, waits, 1)
		k.arrive(1, 1000, 0)
		for range 25 { // 200 packets
			if _, err := readOnce(t, &b); err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(lateAfter)
		readAll(t, &b)
		if first, second := waits.Late(), waits.Late(); first != 0.8 || second != 0 {
			t.Errorf("late: %v, then %v, want 0.8, then 0", first, second)
		}
	})
}
