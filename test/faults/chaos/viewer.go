package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"sync"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

// Request intervals of viewers.
const (
	pollEvery    = 160 * time.Millisecond
	refusedEvery = 250 * time.Millisecond
	// giveUpAfter is the number of refusals in a row after which a viewer opens a new session,
	// like a person who reloads the page.
	giveUpAfter = 8
	// answerWithin limits a request. A frozen edge does not answer.
	answerWithin = 3 * time.Second
	smallRange   = "bytes=0-2047"
	slowWindow   = 4096
	slowEvery    = 60 * time.Millisecond
)

// viewer is a wallet at an edge.
type viewer struct {
	crowd  *crowd
	wallet int
	edge   int
	http   *http.Client

	mu      sync.Mutex // guards the fields below
	base    string     // of the session, empty for none
	last    string     // last answer, for the report
	media   time.Time  // when the last successful media request was sent
	key     time.Time  // the same for keys
	refused time.Time  // the same for refusals because of the right
}

// got records received data.
func (v *viewer) got(what string, n int, slow bool) {
	r := received{time.Now(), v.wallet, v.edge, what, n, slow}
	c := v.crowd
	c.mu.Lock()
	defer c.mu.Unlock()
	c.received = append(c.received, r)
	c.tally.bytes += int64(n)
}

// watch sends one request after another.
func (v *viewer) watch(ctx context.Context) {
	refusals := 0
	for n := rand.IntN(10); ctx.Err() == nil; n++ {
		pause := pollEvery
		if v.session() == "" {
			if err := v.open(ctx); err != nil {
				pause = refusedEvery
			}
			refusals = 0
		} else if v.poll(ctx, n) {
			refusals = 0
		} else {
			pause = refusedEvery
			if refusals++; refusals >= giveUpAfter {
				v.leave()
			}
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause/2 + rand.N(pause)):
		}
	}
}

func (v *viewer) session() string { v.mu.Lock(); defer v.mu.Unlock(); return v.base }
func (v *viewer) leave()          { v.mu.Lock(); defer v.mu.Unlock(); v.base = "" }

// poll requests a key or a small file and reports whether it was served.
func (v *viewer) poll(ctx context.Context, n int) bool {
	f := v.crowd.files
	what, path := mediaBytes, f.small[n%len(f.small)]
	if n%3 == 0 {
		what, path = keyBytes, fmt.Sprintf("key/%d", n/3%f.keys)
	}
	ctx, cancel := context.WithTimeout(ctx, 2*answerWithin)
	defer cancel()
	asked := time.Now()
	resp, err := v.do(ctx, http.MethodGet, v.session()+path, "", nil)
	if err != nil {
		v.say("%v", err)
		v.crowd.count(func(t *tally) { t.failed++ })
		return false
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK && resp.StatusCode != http.StatusPartialContent {
		v.refusal(asked, resp)
		return false
	}
	if err := v.read(resp.Body, what); err != nil {
		v.say("%s was cut: %v", path, err)
		v.crowd.count(func(t *tally) { t.cut++ })
		return false
	}
	v.say("served %s", path)
	v.crowd.count(func(t *tally) { t.served++ })
	v.mu.Lock()
	defer v.mu.Unlock()
	if what == keyBytes {
		v.key = asked
	} else {
		v.media = asked
	}
	return true
}

// read reads a body and records each piece when it arrives.
func (v *viewer) read(body io.Reader, what string) error {
	buf := make([]byte, 32<<10)
	for {
		n, err := body.Read(buf)
		if n > 0 {
			v.got(what, n, false)
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

// refusal handles a refused request.
func (v *viewer) refusal(asked time.Time, resp *http.Response) {
	b, _ := io.ReadAll(io.LimitReader(resp.Body, 4096)) // informational only
	v.say("status %d %s", resp.StatusCode, bytes.TrimSpace(b))
	switch resp.StatusCode {
	case http.StatusForbidden:
		v.mu.Lock()
		v.refused = asked
		v.mu.Unlock()
		v.crowd.count(func(t *tally) { t.refused++ })
	case http.StatusNotFound, http.StatusUnauthorized:
		v.leave()
		v.crowd.count(func(t *tally) { t.gone++ })
	case http.StatusTemporaryRedirect: // the edge is shutting down and will return
		v.crowd.count(func(t *tally) { t.gone++ })
	case http.StatusServiceUnavailable:
		v.crowd.count(func(t *tally) { t.stale++ })
	default:
		v.crowd.count(func(t *tally) { t.failed++ })
	}
}

// trickle keeps a large response open whenever there is a session.
func (v *viewer) trickle(ctx context.Context) {
	t := harness.Trickle{TLS: v.crowd.trust, Window: slowWindow, Every: slowEvery}
	for n := v.wallet; ctx.Err() == nil; n++ {
		whole := false
		if base := v.session(); base != "" {
			large := v.crowd.files.large
			var err error
			whole, err = t.Get(ctx, base+large[n%len(large)], func(n int) { v.got(mediaBytes, n, true) })
			if errors.Is(err, harness.ErrReset) {
				v.crowd.count(func(t *tally) { t.cut++ })
			}
		}
		if whole {
			continue
		}
		select {
		case <-ctx.Done():
		case <-time.After(refusedEvery/2 + rand.N(refusedEvery)):
		}
	}
}

// say records the last answer.
func (v *viewer) say(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	v.mu.Lock()
	defer v.mu.Unlock()
	v.last = time.Now().Format("15:04:05.000 ") + text[:min(len(text), 300)]
}

// since returns the outcome of requests sent after a time.
func (v *viewer) since(t time.Time) (served, refused bool, last string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.media.After(t) && v.key.After(t), v.refused.After(t), v.last
}
