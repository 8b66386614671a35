package listener

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quic-go/quic-go"
)

// unserved returns a QUIC listener from which nobody accepts connections, as while an edge is behind.
func unserved(t *testing.T) (*harness, *acceptQueue) {
	t.Helper()
	h, l := listen(t, nil)
	transport, queue, err := l.listenQUIC(func(bool) {})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { queue.Close(); transport.Close(); transport.Conn.Close(); l.tcp.Close() })
	return h, queue
}

func TestBurstOfNewConnectionsIsNotRefused(t *testing.T) {
	const burst = 80 // quic-go alone keeps 32
	h, queue := unserved(t)
	for range burst {
		h.dialQUIC()
	}
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	for i := range burst {
		conn, err := queue.Accept(ctx)
		if err != nil {
			t.Fatalf("connection %d of %d: %v", i+1, burst, err)
		}
		if err := context.Cause(conn.Context()); err != nil {
			t.Fatalf("connection %d of %d has ended: %v", i+1, burst, err)
		}
	}
}

func TestClosingEndsConnectionsThatWait(t *testing.T) {
	h, queue := unserved(t)
	viewer := h.dialQUIC()
	if err := queue.Close(); err != nil {
		t.Fatal(err)
	}
	select {
	case <-viewer.Context().Done():
	case <-time.After(testTimeout):
		t.Error("the viewer's connection is still open")
	}
	if _, err := queue.Accept(t.Context()); !errors.Is(err, quic.ErrServerClosed) {
		t.Errorf("Accept after Close: %v, want %v", err, quic.ErrServerClosed)
	}
}
