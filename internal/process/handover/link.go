package handover

import (
	"context"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// current is state of the process, like the descriptors that it inherits.
var current atomic.Pointer[Link]

// Current returns the link to the parent of this process, nil if it has none.
func Current() *Link { return current.Load() }

// Link is a node's connection to its parent. Safe for concurrent use.
type Link struct {
	conn    *Conn
	ended   chan struct{} // closed with the connection
	running sync.WaitGroup

	mu      sync.Mutex // guards the rest
	lastID  uint64
	pending map[uint64]chan answer
	trial   Trial
}

type answer struct {
	Message
	socket *os.File
}

// Attach makes f, which it closes, the Current link, and sends heartbeats until Close. It calls stop when the
// parent asks for that or is gone.
func Attach(f *os.File, stop func()) (*Link, error) {
	conn, err := newConn(f)
	if err != nil {
		return nil, err
	}
	l := &Link{conn: conn, ended: make(chan struct{}), pending: map[uint64]chan answer{}}
	l.running.Go(func() { l.receive(stop) })
	l.running.Go(l.beat)
	current.Store(l)
	return l, nil
}

// Close ends the link.
func (l *Link) Close() {
	current.CompareAndSwap(l, nil)
	l.conn.Close()
	l.running.Wait()
}

func (l *Link) receive(stop func()) {
	defer stop()
	defer close(l.ended)
	for {
		m, socket, err := l.conn.Receive()
		if err != nil {
			return
		}
		l.mu.Lock()
		caller := l.pending[m.ID]
		delete(l.pending, m.ID)
		l.mu.Unlock()
		if caller != nil {
			caller <- answer{m, socket}
			continue
		}
		socket.Close()
		if m.Kind == Stop {
			stop()
		}
	}
}

func (l *Link) beat() {
	tick := time.NewTicker(BeatInterval)
	defer tick.Stop()
	for {
		select {
		case <-l.ended:
			return
		case <-tick.C:
			l.mu.Lock()
			_ = l.conn.Send(Message{Kind: Beat, Trial: l.trial}, nil) // the next one repeats it
			l.mu.Unlock()
		}
	}
}

// Report tells the parent the state of the node's trial, now and with every heartbeat.
func (l *Link) Report(t Trial) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.trial = t
	_ = l.conn.Send(Message{Kind: Beat, Trial: t}, nil) // the next heartbeat repeats it
}

// Ask sends a request and returns the answer. It fails with Conflict if the parent refuses, and else with Unavailable.
func (l *Link) Ask(ctx context.Context, m Message) (Message, error) {
	a, err := l.ask(ctx, m, nil)
	return a.Message, err
}

func (l *Link) ask(ctx context.Context, m Message, socket syscall.Conn) (a answer, err error) {
	const op = "internal/process/handover.Ask"
	answered := make(chan answer, 1)
	l.mu.Lock()
	l.lastID++
	m.ID = l.lastID
	l.pending[m.ID] = answered
	l.mu.Unlock()
	defer func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		delete(l.pending, m.ID)
	}()
	if err := l.conn.Send(m, socket); err != nil {
		return a, fault.New(op, fault.Unavailable, "sending %q to the parent process: %w", m.Kind, err)
	}
	select {
	case a = <-answered:
	case <-l.ended:
		return a, fault.New(op, fault.Unavailable, "the parent process ended before it answered %q", m.Kind)
	case <-ctx.Done():
		return a, fault.New(op, fault.Unavailable, "the parent process did not answer %q: %w", m.Kind, ctx.Err())
	}
	switch {
	case a.Refused:
		return a, fault.New(op, fault.Conflict, "%s", a.Error)
	case a.Error != "":
		return a, fault.New(op, fault.Unavailable, "%s", a.Error)
	}
	return a, nil
}
