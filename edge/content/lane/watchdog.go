package lane

import (
	"context"
	"errors"
	"io"
	"net"
	"runtime"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
)

// ErrSilent ends a request after one of its Timeouts.
var ErrSilent = errors.New("timeout: the node does not respond")

// Timeouts limit silence, and not the duration of a request. All are required.
type Timeouts struct {
	// Header and Body are how long the node may send nothing, before and after the header of the response.
	Header, Body time.Duration
	// Starved is how long this request may get nothing while the node sends other things.
	Starved time.Duration
}

// Activity knows when each node last sent something. Safe for concurrent use.
type Activity struct {
	heard *lru.Cache[string, *lastTime] // by host:port
}

// NewActivity returns an Activity that has heard of no node.
func NewActivity() *Activity {
	heard, _ := lru.New[string, *lastTime](maxNodes) // fails only for a size below 1
	return &Activity{heard}
}

func (a *Activity) of(addr string) *lastTime {
	fresh := &lastTime{}
	if known, ok, _ := a.heard.PeekOrAdd(addr, fresh); ok {
		return known
	}
	return fresh
}

// lastTime is when something last happened. Safe for concurrent use.
type lastTime struct {
	mu sync.Mutex // guards at
	at time.Time
}

func (t *lastTime) touch() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.at = time.Now()
}

func (t *lastTime) age() time.Duration {
	t.mu.Lock()
	defer t.mu.Unlock()
	return time.Since(t.at)
}

// watchdog enforces the Timeouts of one request.
type watchdog struct {
	timeouts Timeouts
	heard    *lastTime // from the node
	progress lastTime  // of this request
	cancel   context.CancelCauseFunc

	mu      sync.Mutex // guards the rest
	silence time.Duration
	timer   *time.Timer
	stopped bool
}

func watch(heard *lastTime, t Timeouts, cancel context.CancelCauseFunc) *watchdog {
	w := &watchdog{timeouts: t, heard: heard, cancel: cancel, silence: t.Header}
	w.progress.touch()

	w.mu.Lock()
	defer w.mu.Unlock()
	w.timer = time.AfterFunc(min(t.Header, t.Starved), w.check)
	return w
}

// check cancels the request, or sets the timer to the earliest moment at which that may be necessary.
func (w *watchdog) check() {
	behind := schedulingDelay()

	w.mu.Lock()
	defer w.mu.Unlock()
	if w.stopped {
		return
	}

	starved := w.progress.age()
	silent := min(starved, w.heard.age())
	left := min(w.silence+answerHops*behind-silent, w.timeouts.Starved-starved)
	if left <= 0 {
		w.cancel(ErrSilent)
		return
	}
	w.timer.Reset(left)
}

// answerHops is about how many goroutines must run before an answer counts, or that to a ping.
const answerHops = 8

// schedulingDelay returns how long a goroutine waits for a processor now. An edge that is overloaded itself, as at a
// premiere's start, must not take the others for dead.
func schedulingDelay() time.Duration {
	begun := time.Now()
	runtime.Gosched()
	return time.Since(begun)
}

func (w *watchdog) gotHeader() {
	w.progress.touch()

	w.mu.Lock()
	defer w.mu.Unlock()
	w.silence = w.timeouts.Body
	if !w.stopped {
		w.timer.Reset(min(w.silence, w.timeouts.Starved))
	}
}

func (w *watchdog) stop() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.stopped = true
	w.timer.Stop()
}

// explain replaces the error of a request that its watchdog has cancelled.
func explain(ctx context.Context, err error) error {
	if errors.Is(context.Cause(ctx), ErrSilent) {
		return ErrSilent
	}
	return err
}

// watchedConn notes when bytes arrive. It is below TLS, so it need not wait for a whole record.
type watchedConn struct {
	net.Conn
	heard      *lastTime
	leastBytes int // of a read that counts
}

// Read implements net.Conn.
func (c watchedConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if n >= c.leastBytes {
		c.heard.touch()
	}
	return n, err
}

// watchedBody notes the progress of a response.
type watchedBody struct {
	body     io.ReadCloser
	ctx      context.Context
	watchdog *watchdog
	end      func()
}

// Read implements io.Reader.
func (b *watchedBody) Read(p []byte) (int, error) {
	n, err := b.body.Read(p)
	b.watchdog.progress.touch()
	if err != nil && !errors.Is(err, io.EOF) {
		err = explain(b.ctx, err)
	}
	return n, err
}

// Close implements io.Closer.
func (b *watchedBody) Close() error {
	defer b.end()
	return b.body.Close()
}
