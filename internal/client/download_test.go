package client_test

import (
	"bytes"
	"context"
	"encoding/pem"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
)

// pausingListener's connections send their first bytes, and the rest once resumed is closed.
type pausingListener struct {
	net.Listener
	firstBytes int
	resumed    <-chan struct{}
}

func (l *pausingListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &pausingConn{Conn: conn, listener: l}, nil
}

type pausingConn struct {
	net.Conn
	listener *pausingListener
	sent     int // crypto/tls serializes writes
}

func (c *pausingConn) Write(p []byte) (int, error) {
	if c.sent >= c.listener.firstBytes {
		<-c.listener.resumed
	}
	c.sent += len(p)
	return c.Conn.Write(p)
}

// A download without progress ends as stalled. With Go's default HTTP/2 frames, the first progress needs a whole MiB.
func TestDownloadMakesProgressWithinTheFirst64KiB(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	untilProgress, sawProgress := context.WithCancel(ctx)
	defer sawProgress()

	film := bytes.Repeat([]byte("film"), 1<<20)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ProtoMajor != 2 {
			t.Errorf("the request came over %s, want HTTP/2", r.Proto)
		}
		_, _ = w.Write(film)
	}))
	server.Listener = &pausingListener{Listener: server.Listener, firstBytes: 64 << 10, resumed: untilProgress.Done()}
	server.EnableHTTP2 = true
	server.StartTLS()
	t.Cleanup(server.Close)

	caFile := filepath.Join(t.TempDir(), "ca.pem")
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	if err := os.WriteFile(caFile, certificate, 0o600); err != nil {
		t.Fatal(err)
	}
	c, err := client.New(client.Config{Base: server.URL, CAFile: caFile})
	if err != nil {
		t.Fatal(err)
	}
	defer c.CloseIdle()

	file := filepath.Join(t.TempDir(), "film.mp4")
	watch := client.Watch{Moved: func(done, _ int64) {
		if done > 0 {
			sawProgress()
		}
	}}
	if err := c.Download(ctx, "/film", file, watch); err != nil {
		t.Fatal(err)
	}

	saved, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(saved, film) {
		t.Errorf("saved %d bytes that differ from the %d sent", len(saved), len(film))
	}
}
