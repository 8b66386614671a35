package upstream

import (
	"context"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// maxKeyCalls is how many calls for keys may be under way. Requests that arrive meanwhile are
	// sent together. The origin then checks, audits and syncs them together, which makes a crowd
	// cheaper.
	maxKeyCalls = 2
	// maxKeyWait is how long requests wait for the calls under way. After that, they are sent in
	// an extra call.
	maxKeyWait = 100 * time.Millisecond
	// keyInterval is the minimum time between the starts of two calls. A single viewer does not
	// wait. Even with hundreds of requests a second, there are at most 50 calls a second.
	keyInterval = 20 * time.Millisecond
	// maxBatch limits the requests in one call; each has some 2 KB.
	maxBatch         = 128
	maxBatchResponse = 1 << 20 // bytes
)

// keyBatcher decides which requests for keys are sent together.
type keyBatcher struct {
	mu      sync.Mutex // guards the rest
	calls   int        // under way
	begun   time.Time  // of the newest call
	waiting []*keyRequest
	timer   *time.Timer // starts the next call after keyInterval; nil if none is planned
	closed  bool

	batches sync.WaitGroup  // the batches under way and the timer; Add is called under mu, and only while not closed
	life    context.Context // of the batches
	end     context.CancelFunc
	start   func([]*keyRequest) // Client.startBatch
}

// enter returns true if the caller may send its request alone and at once. The caller must then
// call leave. Otherwise, the request is sent with a batch.
func (k *keyBatcher) enter(r *keyRequest, now time.Time) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.calls < maxKeyCalls && !k.closed && len(k.waiting) == 0 && now.Sub(k.begun) >= keyInterval {
		k.calls++
		k.begun = now
		return true
	}
	r.done = make(chan struct{})
	if k.closed {
		r.refuse()
		return false
	}
	k.waiting = append(k.waiting, r)
	k.schedule(now)
	return false
}

// schedule plans the next call for the end of keyInterval, if requests are waiting and another
// call is allowed. The caller holds k.mu.
func (k *keyBatcher) schedule(now time.Time) {
	if k.timer != nil || k.closed || k.calls >= maxKeyCalls || len(k.waiting) == 0 {
		return
	}
	k.batches.Add(1)
	k.timer = time.AfterFunc(k.begun.Add(keyInterval).Sub(now), func() {
		defer k.batches.Done()
		if batch := k.takeScheduled(); len(batch) > 0 {
			k.start(batch)
		}
	})
}

// takeScheduled takes the batch that was planned by schedule.
func (k *keyBatcher) takeScheduled() []*keyRequest {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.timer = nil
	if k.closed || k.calls >= maxKeyCalls || len(k.waiting) == 0 {
		return nil
	}
	k.calls++
	return k.take()
}

// takeOverdue takes a batch in spite of maxKeyCalls if the calls under way take too long.
func (k *keyBatcher) takeOverdue(now time.Time) []*keyRequest {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.calls < maxKeyCalls || len(k.waiting) == 0 || now.Sub(k.begun) < maxKeyWait {
		return nil
	}
	k.calls++
	return k.take()
}

// leave ends a call. If keyInterval has passed, it takes the next batch.
func (k *keyBatcher) leave(now time.Time) []*keyRequest {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.calls--
	if k.closed || len(k.waiting) == 0 || k.calls >= maxKeyCalls {
		return nil
	}
	if now.Sub(k.begun) < keyInterval {
		k.schedule(now)
		return nil
	}
	k.calls++
	return k.take()
}

// take takes the next batch, which the caller must send. The caller holds k.mu.
func (k *keyBatcher) take() []*keyRequest {
	n := min(len(k.waiting), maxBatch)
	batch := k.waiting[:n:n]
	k.waiting, k.begun = k.waiting[n:], time.Now()
	k.batches.Add(1)
	k.schedule(k.begun)
	return batch
}

// close refuses the waiting requests, cancels the batches, and waits for them.
func (k *keyBatcher) close() {
	k.mu.Lock()
	waiting := k.waiting
	k.closed, k.waiting = true, nil
	if k.timer != nil && k.timer.Stop() {
		k.batches.Done()
	}
	k.mu.Unlock()
	k.end()
	for _, r := range waiting {
		r.refuse()
	}
	k.batches.Wait()
}

// refuse fails a request because the client is closed.
func (r *keyRequest) refuse() {
	r.err = fault.New("edge/content/upstream.Key", fault.Unavailable, "no key for video %q, window %d: the node is stopping", r.Video, r.Window)
	close(r.done)
}
