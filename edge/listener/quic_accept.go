package listener

import (
	"context"
	"sync"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
)

// acceptors is how many new QUIC connections can wait for the HTTP/3 server, besides the 32 in quic-go's own
// queue. They are the arrivals of a few seconds.
const acceptors = 256

// acceptQueue is a listener in which more connections can wait than in quic-go's. That one refuses them
// (CONNECTION_REFUSED) if its queue is full, and the queue cannot be made longer.
//
// After a stall, all handshakes that have waited finish before the server's goroutine gets a processor. So a
// longer queue behind one goroutine would not help. Instead, many goroutines wait in Accept: each is handed a
// connection without having to run.
type acceptQueue struct {
	http3.QUICListener
	next    chan accepted
	stop    context.CancelFunc
	stopped <-chan struct{}
	waiting sync.WaitGroup
}

type accepted struct {
	conn *quic.Conn
	err  error
}

// newAcceptQueue accepts connections from ln until Close is called.
func newAcceptQueue(ln http3.QUICListener) *acceptQueue {
	ctx, stop := context.WithCancel(context.Background())
	q := &acceptQueue{QUICListener: ln, next: make(chan accepted), stop: stop, stopped: ctx.Done()}
	for range acceptors {
		q.waiting.Go(func() { q.forward(ctx) })
	}
	return q
}

// forward passes connections on until ctx ends or the listener fails.
func (q *acceptQueue) forward(ctx context.Context) {
	for {
		conn, err := q.QUICListener.Accept(ctx)
		select {
		case q.next <- accepted{conn, err}:
			if err != nil {
				return
			}
		case <-ctx.Done():
			if conn != nil { // so that the viewer can go to another edge at once
				_ = conn.CloseWithError(quic.ApplicationErrorCode(http3.ErrCodeNoError), "")
			}
			return
		}
	}
}

// Accept returns the next connection.
func (q *acceptQueue) Accept(ctx context.Context) (*quic.Conn, error) {
	select {
	case a := <-q.next:
		return a.conn, a.err
	case <-q.stopped:
		return nil, quic.ErrServerClosed
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Close closes the listener, and the connections that still wait.
func (q *acceptQueue) Close() error {
	err := q.QUICListener.Close() // first, so that no connection arrives that nobody takes
	q.stop()
	q.waiting.Wait()
	return err
}
