package listener

import (
	"crypto/tls"
	"errors"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
	"golang.org/x/net/http2"
)

// openIncomplete opens as many streams as the server allows. Each sends ten bytes of a HEADERS
// frame that should have 100.
func (h *harness) openIncomplete(q *quic.Conn) (all []*quic.Stream) {
	h.t.Helper()
	for {
		str, err := q.OpenStream()
		if _, ok := errors.AsType[*quic.StreamLimitReachedError](err); ok {
			return all
		}
		if err != nil {
			h.t.Fatal(err)
		}
		if _, err := str.Write(append([]byte{headersFrame, 0x40, 100}, make([]byte, 10)...)); err != nil {
			h.t.Fatal(err)
		}
		all = append(all, str)
	}
}

func TestIncompleteRequestsTimeOutAndTheConnectionStaysOpen(t *testing.T) {
	h := serve(t, func(c *Config) { c.HeaderTimeout = 10 * time.Millisecond })
	q := h.dialQUIC()
	c := (&http3.Transport{}).NewClientConn(q)
	for range 3 { // each round needs the streams of the previous one
		for _, str := range h.openIncomplete(q) {
			_, err := str.Read(make([]byte, 1))
			var reset *quic.StreamError
			if !errors.As(err, &reset) || http3.ErrCode(reset.ErrorCode) != http3.ErrCodeRequestIncomplete {
				t.Fatalf("an incomplete request ended with %v", err)
			}
		}
		if _, err := read(c.RoundTrip(h.request("/healthz"))); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAddressWithManyConnectionsGetsFewerStreams(t *testing.T) {
	h := serve(t, nil)
	for i := range fullConnections + 2 {
		q, want := h.dialQUIC(), maxStreams
		if i >= fullConnections {
			want = fewStreams
		}
		if i > 0 && i < fullConnections-1 {
			continue
		}
		if got := len(h.openIncomplete(q)); got != want {
			t.Errorf("connection %d has %d streams, want %d", i, got, want)
		}
	}
	// A request that is larger than the small window arrives in pieces.
	r := h.request("/healthz")
	r.Header.Set("Cookie", strings.Repeat("x", 15<<10))
	if _, err := read((&http3.Transport{}).NewClientConn(h.dialQUIC()).RoundTrip(r)); err != nil {
		t.Fatal(err)
	}
}

// The client keeps what no handler reads.
func TestUnreadBodyIsBufferedUpToTheWindow(t *testing.T) {
	h := serve(t, nil)
	str, err := (&http3.Transport{}).NewClientConn(h.dialQUIC()).OpenRequestStream(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := str.SendRequestHeader(h.request("/slow")); err != nil {
		t.Fatal(err)
	}
	<-h.called
	if err := str.SetWriteDeadline(time.Now().Add(200 * time.Millisecond)); err != nil {
		t.Fatal(err)
	}
	n, err := str.Write(make([]byte, 1<<20))
	if !errors.Is(err, os.ErrDeadlineExceeded) || n > streamWindow {
		t.Errorf("the server accepted %d bytes (%v), limit %d", n, err, streamWindow)
	}
	close(h.proceed)
}

// net/http allocates a frame as soon as it has read its length.
func TestOversizedHTTP2FrameIsRefusedByItsLength(t *testing.T) {
	h := serve(t, nil)
	c, err := tls.Dial("tcp", h.host, h.tls("h2"))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if _, err := io.WriteString(c, http2.ClientPreface); err != nil {
		t.Fatal(err)
	}
	f := http2.NewFramer(c, c)
	if err := f.WriteSettings(); err != nil {
		t.Fatal(err)
	}
	const length = maxFrame + 1
	if _, err := c.Write([]byte{length >> 16, length >> 8 & 0xff, length & 0xff, byte(http2.FrameData), 0, 0, 0, 0, 1}); err != nil {
		t.Fatal(err)
	}
	for {
		frame, err := f.ReadFrame()
		if err != nil {
			t.Fatal(err)
		}
		if goAway, ok := frame.(*http2.GoAwayFrame); ok {
			if goAway.ErrCode != http2.ErrCodeFrameSize {
				t.Errorf("GOAWAY with %v", goAway.ErrCode)
			}
			return
		}
	}
}
