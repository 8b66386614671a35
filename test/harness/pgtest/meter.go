package pgtest

import (
	"bufio"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// Meter is a proxy that counts the queries of its clients, and delays each. Unlike a slow Link, it does not limit
// how fast large answers arrive.
type Meter struct {
	addr, server string
	delay        time.Duration
	queries      atomic.Int64
}

// NewMeter makes a meter that adds a delay to each round trip. It ends with the test.
func (s *Server) NewMeter(t testing.TB, delay time.Duration) *Meter {
	t.Helper()
	return NewMeter(t, fmt.Sprintf("%s:%d", s.machine.Addr, s.Port), delay)
}

// NewMeter does the same for the server at an address.
func NewMeter(t testing.TB, server string, delay time.Duration) *Meter {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	m := &Meter{addr: ln.Addr().String(), server: server, delay: delay}
	ctx, stop := context.WithCancel(context.Background())
	var open sync.WaitGroup
	open.Go(func() {
		for {
			client, err := ln.Accept()
			if err != nil {
				return // closed
			}
			open.Go(func() { m.serve(ctx, client) })
		}
	})
	t.Cleanup(func() {
		_ = ln.Close()
		stop()
		open.Wait()
	})
	return m
}

// Through returns the URL at which the meter serves a database of its server.
func (m *Meter) Through(url string) string { return strings.Replace(url, m.server, m.addr, 1) }

// Queries returns how often clients have waited for an answer.
func (m *Meter) Queries() int { return int(m.queries.Load()) }

func (m *Meter) serve(ctx context.Context, client net.Conn) {
	defer client.Close()
	server, err := net.Dial("tcp", m.server)
	if err != nil {
		return // the client notices
	}
	end := func() { _, _ = client.Close(), server.Close() }
	defer context.AfterFunc(ctx, end)()
	var answers sync.WaitGroup
	answers.Go(func() {
		_, _ = io.Copy(client, server) // until either has closed
		end()
	})
	m.forward(bufio.NewWriter(server), bufio.NewReader(client))
	end()
	answers.Wait()
}

// forward passes on messages until either end has closed. Each has a type, except for the first, and a length.
func (m *Meter) forward(to *bufio.Writer, from *bufio.Reader) {
	for header := 4; ; header = 5 {
		h, err := from.Peek(header)
		if err != nil {
			return
		}
		if header == 5 && (h[0] == 'Q' || h[0] == 'S') { // Query and Sync, which the server answers
			m.queries.Add(1)
			time.Sleep(m.delay)
		}
		if _, err := io.CopyN(struct{ io.Writer }{to}, from, int64(header-4)+int64(binary.BigEndian.Uint32(h[header-4:]))); err != nil {
			return
		}
		if from.Buffered() == 0 && to.Flush() != nil {
			return
		}
	}
}
