package listener

import (
	"net"
	"sync"
	"time"
)

// HTTP/2 sends a long response in frames of 16 KiB, and crypto/tls makes two records of each
// frame: a full one, and one for the nine bytes of the frame header. It writes each record with
// its own system call, which causes half of the cost of HTTP/2. So a connection holds records back
// while more are certain to follow, and writes several at once (doc.go).
const (
	// fullRecord is the smallest size of a record with 16 KiB, its header and its tag.
	fullRecord = 5 + 16<<10 + 16
	// A record with a frame header of nine bytes is shortTail to longTail bytes long: TLS 1.2 adds
	// a nonce for AES, TLS 1.3 a type. An alert must not be mistaken for such a record, because
	// crypto/tls writes nothing after the alert that ends a connection.
	shortTail, longTail = 5 + 9 + 16, 5 + 8 + 9 + 16
	application         = 23 // record type (RFC 8446, 5.1)
	// batchBytes is the size of a batch, which may exceed it by one record. Like unsentBytes, a
	// batch cannot be taken back when the right to watch is lost.
	batchBytes = 64 << 10
	// batchDelay is the longest time for which records are held back. They wait that long only if
	// a frame fills the viewer's window exactly, or if the next bytes have not arrived yet.
	batchDelay = 500 * time.Microsecond
)

// batches has buffers with room for a batch and the records that end it.
var batches = sync.Pool{New: func() any { b := make([]byte, 0, batchBytes+3*fullRecord); return &b }}

// batchingConn is a TCP connection below TLS that writes records in batches. Safe for
// concurrent use, as net.Conn is.
type batchingConn struct {
	net.Conn
	mu    sync.Mutex // guards the rest, and the order of writes
	batch *[]byte    // nil when no record is held back
	timer *time.Timer
	err   error // of the first failed write; all later ones return it
}

// Write takes exactly one TLS record, which is how crypto/tls writes.
func (c *batchingConn) Write(record []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.err != nil {
		return 0, c.err
	}
	full := len(record) >= fullRecord
	if c.batch == nil {
		if !full {
			return c.Conn.Write(record)
		}
		c.batch = batches.Get().(*[]byte)
		c.flushLater()
	}
	*c.batch = append(*c.batch, record...)
	// A frame header always follows a full record, so that record is never the last one.
	tail := record[0] == application && len(record) >= shortTail && len(record) <= longTail
	if full && len(*c.batch) <= batchBytes+fullRecord || tail && len(*c.batch) < batchBytes {
		return len(record), nil
	}
	if err := c.flush(); err != nil {
		return 0, err
	}
	return len(record), nil
}

// flushLater starts the timer that limits the wait.
func (c *batchingConn) flushLater() {
	if c.timer == nil {
		c.timer = time.AfterFunc(batchDelay, func() {
			c.mu.Lock()
			defer c.mu.Unlock()
			_ = c.flush() // the next Write returns the error
		})
		return
	}
	c.timer.Reset(batchDelay)
}

// flush writes the batch. The caller holds mu.
func (c *batchingConn) flush() error {
	if c.batch == nil {
		return c.err
	}
	c.timer.Stop() // if it has already fired, its flush finds no batch
	_, c.err = c.Conn.Write(*c.batch)
	*c.batch = (*c.batch)[:0]
	batches.Put(c.batch)
	c.batch = nil
	return c.err
}

// batchingListener makes its connections write records in batches.
type batchingListener struct{ net.Listener }

func (l batchingListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &batchingConn{Conn: c}, nil
}
