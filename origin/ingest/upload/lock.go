package upload

import (
	"context"
	"sync"
	"time"
)

// lock lets one request at a time use an upload. A new request tells the holder to stop and waits a little, because
// the holder is most likely a dead connection (tus, "PATCH").
type lock struct {
	held chan struct{} // has an element while the lock is taken
	mu   sync.Mutex    // guards stop, waits
	stop func()        // makes the holder stop reading, nil if it finishes soon anyway
	// waits is set while a request waits for the lock. Only one may wait: the next one is refused at once.
	waits bool
}

func newLock() *lock { return &lock{held: make(chan struct{}, 1)} }

// take gets the lock. It returns false if the holder does not release it within wait, if another
// request waits already or if ctx ends. If it returns true, the caller must call release.
func (l *lock) take(ctx context.Context, wait time.Duration, stop func()) bool {
	select {
	case l.held <- struct{}{}:
		l.setStop(stop)
		return true
	default:
	}
	if !l.queue() {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	select {
	case l.held <- struct{}{}:
		l.leave() // before setStop, which calls stop if another request waits
		l.setStop(stop)
		return true
	case <-ctx.Done():
		l.leave()
		return false
	}
}

// seize is take for an upload that has ended. It does not give way to a waiting request, which will find that the
// upload has ended and release the lock.
func (l *lock) seize(ctx context.Context, wait time.Duration) bool {
	if l.try() {
		return true
	}
	l.mu.Lock()
	if l.stop != nil {
		l.stop()
	}
	l.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	select {
	case l.held <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}

// release frees the lock.
func (l *lock) release() {
	l.setStop(nil)
	<-l.held
}

func (l *lock) setStop(stop func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.stop = stop
	if l.waits && stop != nil {
		// A request began to wait after we took the lock and before we set stop. It could not call stop, so we
		// do it here.
		stop()
	}
}

// queue registers the caller as the waiting request and tells the holder to stop. It returns false
// if another request is waiting already.
func (l *lock) queue() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.waits {
		return false
	}
	l.waits = true
	if l.stop != nil {
		l.stop()
	}
	return true
}

func (l *lock) leave() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.waits = false
}

// try takes the lock if it is free.
func (l *lock) try() bool {
	select {
	case l.held <- struct{}{}:
		return true
	default:
		return false
	}
}
