package upload

import (
	"errors"
	"io"
	"net/http"
	"os"
	"sync"
	"time"
)

// Reasons for which the server stops reading a body.
var (
	errReplaced = errors.New("another request has taken over this upload")
	errShutdown = errors.New("the server is stopping")
	errIdle     = errors.New("the client sent nothing for too long")
)

// body reads the body of a request. Another goroutine can stop it at any time, and it stops by itself if the client
// sends nothing for too long. Closing a body does not wake a reader that waits for the network, but a read deadline
// in the past does.
type body struct {
	r     io.Reader
	rc    *http.ResponseController
	idle  time.Duration
	mu    sync.Mutex // guards why, over and the deadline
	why   error      // why reading was stopped, nil if it was not
	over  bool       // the handler is about to return
	until time.Time  // the current deadline
}

func newBody(w http.ResponseWriter, r *http.Request, idle time.Duration) *body {
	return &body{r: r.Body, rc: http.NewResponseController(w), idle: idle}
}

// stop makes Read return why. Later calls do not change the reason.
func (b *body) stop(why error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.why == nil && !b.over {
		b.why = why
		_ = b.rc.SetReadDeadline(time.Unix(1, 0)) // fails only with httptest's recorder
	}
}

// end makes later calls of stop do nothing. It must be called before the handler returns: over
// HTTP/2, setting a deadline on a finished response dereferences a nil pointer and crashes the
// process.
func (b *body) end() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.over = true
}

// extend moves the deadline, but not at each read, because over HTTP/2 that wakes another
// goroutine.
func (b *body) extend() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.why != nil {
		return b.why
	}
	if now := time.Now(); b.until.Sub(now) < b.idle*3/4 {
		b.until = now.Add(b.idle)
		_ = b.rc.SetReadDeadline(b.until)
	}
	return nil
}

// Read reads from the body and returns the reason if the reading was stopped.
func (b *body) Read(p []byte) (int, error) {
	if err := b.extend(); err != nil {
		return 0, err
	}
	n, err := b.r.Read(p)
	if err == nil || err == io.EOF { //nolint:errorlint // io.Reader promises io.EOF itself
		return n, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case errors.Is(err, os.ErrDeadlineExceeded) && !time.Now().Before(b.until):
		// This case is first: net/http also ends the request's context after a missed deadline, which calls stop.
		b.why = errIdle
		return n, errIdle
	case b.why != nil:
		return n, b.why
	}
	return n, err
}
