package packets

import (
	"bytes"
	"encoding/binary"
	"slices"
	"testing"
	"time"
)

func takeAll(q *queue) (ids []uint32) {
	for !q.isEmpty() {
		id, _ := connectionOf(q.take(time.Time{})[0].data)
		ids = append(ids, id)
	}
	return ids
}

func TestNewestConnectionsComeFirstAndNewOnesLast(t *testing.T) {
	var q queue
	q.add(received{data: longHeader(100, 8)})
	q.add(received{data: longHeader(101, 20)})
	for id := range uint32(7) {
		q.add(received{data: shortHeader(id+1, 0)})
	}
	q.add(received{data: longHeader(8, ConnectionIDLength)}) // its handshake is under way
	q.add(received{data: shortHeader(2, 0)})                 // keeps its place
	if got, want := takeAll(&q), []uint32{8, 7, 6, 1, 5, 4, 3, 2, 100, 101}; !slices.Equal(got, want) || q.bytes != 0 {
		t.Errorf("order %v, want %v; %d bytes are left", got, want, q.bytes)
	}
}

func TestAcknowledgementsComeFirstAndInOrder(t *testing.T) {
	var q queue
	q.add(received{data: longHeader(100, 8)})
	q.add(received{data: acknowledgement(1)})
	q.add(received{data: shortHeader(50, 0)})
	for id := range uint32(9) {
		q.add(received{data: acknowledgement(id + 2)})
	}
	q.add(received{data: shortHeader(51, 0)})
	q.add(received{data: acknowledgement(50)}) // a probe of a viewer who waits has the same size
	if got, want := takeAll(&q), []uint32{1, 2, 3, 4, 5, 6, 7, 51, 8, 9, 10, 50, 100}; !slices.Equal(got, want) {
		t.Errorf("order %v, want %v", got, want)
	}
}

func TestFloodOfSmallPacketsLeavesTurnsForOthers(t *testing.T) {
	for name, other := range map[string][]byte{"request": shortHeader(1, 0), "handshake": longHeader(1, 8)} {
		var q queue
		for id := range uint32(1000) {
			q.add(received{data: acknowledgement(id + 2)})
		}
		q.add(received{data: other})
		if ids := takeAll(&q); len(ids) != 1001 || slices.Index(ids, 1) != acksInARow {
			t.Errorf("the %s came after %d of %d connections, want after %d", name, slices.Index(ids, 1), len(ids), acksInARow)
		}
	}
}

// Each millisecond, two packets arrive and one is handled.
func TestNoConnectionStarvesInALastingOverload(t *testing.T) {
	const old, opening = 1, 2
	var q queue
	start := time.Now()
	q.add(received{data: shortHeader(old, 0), at: start})
	q.add(received{data: longHeader(opening, 8), at: start})
	waited := map[uint32]time.Duration{}
	for ms := range uint32(10_000) {
		after := time.Duration(ms+1) * time.Millisecond
		q.add(received{data: shortHeader(10+2*ms, 0), at: start.Add(after)})
		q.add(received{data: shortHeader(11+2*ms, 0), at: start.Add(after)})
		id, _ := connectionOf(q.take(start.Add(after))[0].data)
		waited[id] = after
	}
	if waited[old] != oldestEvery*time.Millisecond || waited[opening] < newWait || waited[opening] > newWait+newEvery*time.Millisecond {
		t.Errorf("the known connection waited for %v, the new one for %v", waited[old], waited[opening])
	}
}

func FuzzConnectionOf(f *testing.F) {
	for _, seed := range [][]byte{nil, {0x40}, {0xc0, 0, 0, 0, 1, 4, 1, 2, 3}, shortHeader(7, 1), acknowledgement(7), longHeader(7, ConnectionIDLength), longHeader(7, 8)} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, packet []byte) {
		if id, isNew := connectionOf(packet); !isNew && !bytes.Contains(packet, binary.BigEndian.AppendUint32(nil, id)) {
			t.Errorf("the ID %x is not in the packet", id)
		}
		var q queue
		q.add(received{data: packet})
		if got := q.take(time.Time{}); len(got) != 1 || !bytes.Equal(got[0].data, packet) || !q.isEmpty() || q.bytes != 0 {
			t.Errorf("took %v; %d bytes are left", got, q.bytes)
		}
	})
}
