package main

import (
	"context"
	"errors"
	"net/netip"
	"sync"
	"time"

	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	// bufferFor is how much the watch page buffers.
	bufferFor = 10 * time.Second
	// retryAfter is the watch page's first delay after a failed request.
	retryAfter = 300 * time.Millisecond
	// keyWithin limits a request for a key, which edges hold until it is due.
	keyWithin = 35 * time.Second
)

// player plays a video in a loop, in real time, with the buffer and the timeouts of the watch page.
type player struct {
	name     string
	host     host
	resolver netip.Addr
	byHTTPS  bool // reads HTTPS records; otherwise only addresses
	insists  bool // retries the edge that DNS names, although its refusal names others
	video    string
	wallet   *viewer.Wallet // nil for a public video
	token    string         // of its login, kept as browsers keep the cookie

	browser  *browser
	edge     string   // base URL of the edge in use
	others   []string // other edges for the session, the best first
	current  viewer.Session
	segments []viewer.Segment
	keys     map[string][]byte

	mu    sync.Mutex // guards the rest
	begun time.Time
	empty time.Time // when the buffer runs out
	tally tally
	heard chan struct{} // closed with each segment
}

// tally is what a viewer saw since the last take.
type tally struct {
	segments int
	at       string        // region that sent the last segment
	stalls   time.Duration // time without a picture
	errors   []string      // of requests that were repeated
	sessions int
	first    time.Time // first segment from another region than before
}

// begin prepares to watch with a new browser.
func (v *player) begin(b *browser) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.browser, v.edge, v.begun, v.empty, v.tally = b, shared, time.Now(), time.Time{}, tally{}
	if v.heard == nil {
		v.heard = make(chan struct{})
	}
}

// shared is the URL of the best edges.
const shared = "https://watch." + zone

// watch plays until ctx ends.
func (v *player) watch(ctx context.Context) {
	for ctx.Err() == nil {
		if err := v.open(ctx); err != nil {
			v.failed(ctx, err)
			continue
		}
		for v.session(ctx) {
		}
	}
}

// session plays the video once. It returns false if the viewer needs a new session.
func (v *player) session(ctx context.Context) bool {
	for _, s := range v.segments {
		for {
			if !v.await(ctx) {
				return false
			}
			err := v.fetch(ctx, s)
			if err == nil {
				break
			}
			v.failed(ctx, err)
			if errors.Is(err, errNoSession) || ctx.Err() != nil {
				return false
			}
		}
	}
	return ctx.Err() == nil
}

// await waits until there is room in the buffer.
func (v *player) await(ctx context.Context) bool {
	v.mu.Lock()
	room := time.Until(v.empty.Add(-bufferFor))
	v.mu.Unlock()
	select {
	case <-ctx.Done():
		return false
	case <-time.After(room):
		return true
	}
}

// errNoSession means that the edge does not know the session or refuses it.
var errNoSession = errors.New("no session")

// fetch gets a segment and its key, and decrypts it.
func (v *player) fetch(ctx context.Context, s viewer.Segment) error {
	sealed, err := v.get(ctx, s.Path, deadAfter)
	if err != nil {
		return err
	}
	key, ok := v.keys[s.Key]
	if !ok {
		r, err := v.get(ctx, s.Key, keyWithin)
		if err != nil {
			return err
		}
		key = r.body
		v.keys[s.Key] = key
	}
	if _, err := s.Decrypt(sealed.body, key); err != nil {
		delete(v.keys, s.Key)
		return err
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	now := time.Now()
	if v.empty.Before(now) {
		if !v.empty.IsZero() {
			v.tally.stalls += now.Sub(v.empty)
		}
		v.empty = now
	}
	v.empty = v.empty.Add(s.Duration)
	if sealed.region != v.tally.at {
		v.tally.at, v.tally.first = sealed.region, now
	}
	v.tally.segments++
	close(v.heard)
	v.heard = make(chan struct{})
	return nil
}

// failed records an error, and waits for a moment. The name watch.ZONE has a second address for the
// next attempt; instead of a single edge, the watch page uses the next one that the session named.
func (v *player) failed(ctx context.Context, err error) {
	if ctx.Err() != nil {
		return
	}
	if v.edge != shared && len(v.others) > 0 && !errors.Is(err, errNoSession) {
		v.edge, v.others = v.others[0], append(v.others[1:], v.edge)
	}
	v.mu.Lock()
	v.tally.errors = append(v.tally.errors, time.Now().Format("15:04:05.000 ")+err.Error())
	v.mu.Unlock()
	select {
	case <-ctx.Done():
	case <-time.After(retryAfter):
	}
}

// take returns the tally and starts a new one.
func (v *player) take() tally {
	v.mu.Lock()
	defer v.mu.Unlock()
	t := v.tally
	v.tally = tally{at: t.at}
	return t
}

// see returns the tally so far, and a channel that is closed when it changes.
func (v *player) see() (tally, <-chan struct{}) {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.tally, v.heard
}
