package listener

import (
	"context"
	"net"
	"net/http"
	"time"
)

const (
	// maxWriters is how many segments are written to one HTTP/2 connection at a time. Streams
	// take turns, so a key waits until some 16 KiB of each of these segments are sent.
	// Without the limit, there could be 256 of them.
	maxWriters = 4
	// slotTimeout is how long a write may hold its slot. After that, the viewer has probably
	// stopped reading just this response.
	slotTimeout = time.Second
)

// WriteSlots limit how many segments are written at a time on one HTTP/2 connection, so that
// keys and playlists overtake them (RFC 9218, 10). HTTP/3 has stream priorities for that; see
// Stream.Prioritize. A nil WriteSlots has no limit.
type WriteSlots chan struct{}

type writeSlotsKey struct{}

// withWriteSlots gives each TCP connection its own slots. That of a proxy gets none, because its
// slow viewers would delay the others.
func (l *Listener) withWriteSlots(ctx context.Context, c net.Conn) context.Context {
	if l.Proxies.Trusts(c.RemoteAddr().String()) {
		return ctx
	}
	return context.WithValue(ctx, writeSlotsKey{}, make(WriteSlots, maxWriters))
}

// WriteSlotsOf returns the slots of a request's connection, or nil if the protocol needs none.
func WriteSlotsOf(r *http.Request) WriteSlots {
	if r.ProtoMajor != 2 {
		return nil
	}
	s, _ := r.Context().Value(writeSlotsKey{}).(WriteSlots)
	return s
}

// Acquire waits for a slot, or until ctx ends. The caller must call release after its write.
func (s WriteSlots) Acquire(ctx context.Context) (release func()) {
	select {
	case s <- struct{}{}:
	case <-ctx.Done():
		return func() {}
	}
	timeout := time.AfterFunc(slotTimeout, func() { <-s })
	return func() {
		if timeout.Stop() {
			<-s
		}
	}
}
