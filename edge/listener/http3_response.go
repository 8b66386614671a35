package listener

import (
	"errors"
	"net/http"
	"sync"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
	"github.com/quic-go/quic-go/quicvarint"
)

// http3's response writer writes the header, the length of each frame, and each piece of the body
// separately. Each write wakes the connection, which then sends a small packet with its own system
// call. A Stream sends them together. See doc.go and RFC 9114, 7.2.
const (
	dataFrame    = 0x0
	headersFrame = 0x1
	// leadBytes of the body are sent with the header. They cannot be taken back, so they are few:
	// as many as http3 buffers for a small response.
	leadBytes = 4 << 10
	// packetBytes are what quic-go buffers without allocating memory. If there is more to come, the
	// header and the lead take no more.
	packetBytes = 1452
	// checkEvery is how many bytes are sent between two calls of Guard.Check.
	checkEvery = 64 << 10
	// highestUrgency is defined in RFC 9218. Browsers give all requests of a script the same
	// urgency, so keys and playlists must have a higher one.
	highestUrgency = 0
)

// sendBuffers hold a header and the lead until they are in the connection's queue.
var sendBuffers = sync.Pool{New: func() any { b := make([]byte, 0, leadBytes+2<<10); return &b }}

// Stream is the QUIC stream of an HTTP/3 response that its handler writes itself. The zero Stream
// stands for no stream.
type Stream struct{ s *http3.Stream }

// Guard decides whether a response may go on while it is being written.
type Guard interface {
	// Check is called about every 64 KiB. It must not block. An error ends the response, unless it
	// is a Paused.
	Check() error
	// Deadline is when the viewer must have read a response of the given size.
	Deadline(size int64) time.Time
	// OnCut registers interrupt, which ends a blocked write. The Guard must call it if the right
	// to watch is lost from then on. Send calls OnCut only if the viewer does not take the whole
	// response at once.
	OnCut(interrupt func())
}

// Paused is the error with which a Guard pauses a response.
type Paused struct {
	// Wait returns nil when the response may go on, and an error if it must end.
	Wait func() error
}

// Error implements error.
func (Paused) Error() string { return "the response is paused" }

// SentObserver is implemented by response writers that need to know what a Stream sent in their
// place.
type SentObserver interface {
	Sent(status int, bytes int64)
}

// TakeStream takes over the stream of a response before anything is written to it. The caller must
// then end the stream with Close or Reset. TakeStream returns false if the protocol is not HTTP/3.
func TakeStream(w http.ResponseWriter) (Stream, bool) {
	for {
		switch v := w.(type) {
		case http3.HTTPStreamer:
			return Stream{v.HTTPStream()}, true
		case interface{ Unwrap() http.ResponseWriter }:
			w = v.Unwrap()
		default:
			return Stream{}, false
		}
	}
}

// Taken reports whether there is a stream.
func (s Stream) Taken() bool { return s.s != nil }

// Prioritize sends the response ahead of others on its connection.
func (s Stream) Prioritize() { s.s.SetPriority(highestUrgency, false) }

// Send writes a response with status 200 or 206: the header that is set in w, the given fields, and
// the body. It returns how many bytes of the body were sent.
func (s Stream) Send(w http.ResponseWriter, status int, own *Fields, body []byte, g Guard) (int64, error) {
	n, err := s.send(w.Header(), status, own, body, g)
	if o, ok := w.(SentObserver); ok {
		o.Sent(status, n)
	}
	return n, err
}

func (s Stream) send(h http.Header, status int, own *Fields, body []byte, g Guard) (int64, error) {
	p := sendBuffers.Get().(*[]byte)
	defer sendBuffers.Put(p)
	q, lead := s.s.QUICStream(), min(len(body), leadBytes)
	b := appendHeaders((*p)[:0], status, h, own)
	if len(body) > 0 {
		b = quicvarint.Append(b, dataFrame)
		b = quicvarint.Append(b, uint64(len(body)))
	}
	header := len(b)
	if lead < len(body) {
		lead = max(min(lead, packetBytes-header), 0)
	}
	b = append(b, body[:lead]...)
	*p = b
	err := q.TryWriteAll(b)
	if err == nil && lead == len(body) {
		return int64(lead), nil
	}
	// The viewer has not taken everything at once, so the rest may block.
	_ = q.SetWriteDeadline(g.Deadline(int64(len(body)))) // never fails
	g.OnCut(func() { _ = q.SetWriteDeadline(time.Unix(1, 0)) })
	if errors.Is(err, quic.ErrWouldBlock) { // the viewer's flow control window is full
		lead = 0
		_, err = q.Write(b[:header])
	}
	if err != nil {
		return 0, err
	}
	for sent := lead; ; {
		l := limiter{guard: g}
		n, err := q.WriteWithLimit(body[sent:], l.allow)
		sent += n
		if l.err == nil {
			return int64(sent), err
		}
		pause, ok := errors.AsType[Paused](l.err)
		if !ok {
			return int64(sent), l.err
		}
		if err := pause.Wait(); err != nil {
			return int64(sent), err
		}
	}
}

// Close ends a complete response.
func (s Stream) Close() {
	_ = s.s.Close() // fails only if the viewer has left
	s.stopReading()
}

// Reset ends an incomplete response, so that the viewer does not take it for a complete one. It
// also ends the request's context.
func (s Stream) Reset() {
	s.s.CancelWrite(quic.StreamErrorCode(http3.ErrCodeInternalError))
	s.stopReading()
}

// stopReading frees the stream of a request that has not ended yet.
func (s Stream) stopReading() { s.s.CancelRead(quic.StreamErrorCode(http3.ErrCodeNoError)) }

// limiter calls Guard.Check when packets are built, which can be long after the write began.
type limiter struct {
	guard Guard
	left  int   // bytes until the next check
	err   error // of the check; read it after the write
}

func (l *limiter) allow(most int) int {
	if l.left < most {
		if l.err = l.guard.Check(); l.err != nil {
			return 0
		}
		l.left = checkEvery
	}
	l.left -= most
	return most
}
