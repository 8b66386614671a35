package packets

import "time"

const (
	// maxAckBytes is the size up to which a packet counts as an acknowledgement. Its frames are encrypted, but
	// an acknowledgement takes 30 to 50 bytes, and a request with a ticket several hundred.
	maxAckBytes = 80
	// acksInARow is how many connections with an acknowledgement may pass before any other gets a turn.
	acksInARow = 7
	// oldestEvery says how often the connection that has waited longest comes first, so that none starves.
	oldestEvery = 4
	// newWait is how long new connections wait behind all others. It lets a garbage collection pass, and is well
	// below the 5 s after which clients give up.
	newWait = time.Second
	// newEvery says how often one of them comes first after that, not counting acknowledgements.
	// A handshake costs as much as ten other packets.
	newEvery = 15
	// maxQueueBytes holds some 50,000 requests and acknowledgements. Others stay in the socket.
	maxQueueBytes = 16 << 20
	// packetOverhead is the memory that a packet takes in the queue besides its bytes.
	packetOverhead = 200
)

// queue keeps packets by connection, and decides whose are handled next. The zero value is ready.
type queue struct {
	packets map[uint32][]received // by connection
	// Connections by the arrival of their first packet: those for which it is an acknowledgement, others that the
	// edge knows, and new ones.
	acking, known, opening []uint32
	bytes                  int
	acks                   int // taken in a row
	taken                  int // other connections
}

func (q *queue) isEmpty() bool { return len(q.packets) == 0 }
func (q *queue) isFull() bool  { return q.bytes >= maxQueueBytes }

func (q *queue) add(p received) {
	if q.packets == nil {
		q.packets = map[uint32][]received{}
	}
	id, isNew := connectionOf(p.data)
	waiting := q.packets[id]
	switch {
	case waiting != nil:
	case isNew:
		q.opening = append(q.opening, id)
	case len(p.data) <= maxAckBytes:
		q.acking = append(q.acking, id)
	default:
		q.known = append(q.known, id)
	}
	q.packets[id] = append(waiting, p)
	q.bytes += p.cost()
}

// take removes all packets of the next connection. The queue must not be empty.
func (q *queue) take(now time.Time) []received {
	id := q.next(now)
	taken := q.packets[id]
	delete(q.packets, id)
	for _, p := range taken {
		q.bytes -= p.cost()
	}
	return taken
}

// next picks acknowledgements first: while one waits, the edge sends a response again that has already arrived.
func (q *queue) next(now time.Time) (id uint32) {
	if len(q.acking) == 0 || q.acks >= acksInARow && len(q.known)+len(q.opening) > 0 {
		q.acks = 0
		return q.nextOther(now)
	}
	q.acks++
	id, q.acking = q.acking[0], q.acking[1:]
	return id
}

// nextOther usually picks the known connection that has waited the shortest time: its viewer has not yet begun to
// send everything again.
func (q *queue) nextOther(now time.Time) (id uint32) {
	q.taken++
	switch {
	case len(q.known) == 0, q.taken%newEvery == 0 && len(q.opening) > 0 && now.Sub(q.packets[q.opening[0]][0].at) >= newWait:
		id, q.opening = q.opening[0], q.opening[1:]
	case q.taken%oldestEvery == 0:
		id, q.known = q.known[0], q.known[1:]
	default:
		last := len(q.known) - 1
		id, q.known = q.known[last], q.known[:last]
	}
	return id
}

func (p received) cost() int { return len(p.data) + len(p.control) + packetOverhead }
