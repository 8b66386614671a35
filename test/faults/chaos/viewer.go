package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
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

// player is a wallet that watches at an edge.
type player struct {
	crowd  *crowd
	wallet int
	edge   int
	client viewer.Client

	mu      sync.Mutex     // guards the fields below
	current viewer.Session // zero for none
	last    string         // last answer, for the report
	media   time.Time      // when the last successful media request was sent
	key     time.Time      // the same for keys
	refused time.Time      // the same for refusals because of the right
}

// got records received data.
func (v *player) got(what string, n int, slow bool) {
	r := received{time.Now(), v.wallet, v.edge, what, n, slow}
	c := v.crowd
	c.mu.Lock()
	defer c.mu.Unlock()
	c.received = append(c.received, r)
	c.tally.bytes += int64(n)
}

// watch sends one request after another.
func (v *player) watch(ctx context.Context) {
	refusals := 0
	for n := rand.IntN(10); ctx.Err() == nil; n++ {
		pause := pollEvery
		if v.session().HLS == "" {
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

func (v *player) session() viewer.Session { v.mu.Lock(); defer v.mu.Unlock(); return v.current }
func (v *player) leave()                  { v.mu.Lock(); defer v.mu.Unlock(); v.current = viewer.Session{} }

// poll requests a key or a small file and reports whether it was served.
func (v *player) poll(ctx context.Context, n int) bool {
	f := v.crowd.files
	what, path := mediaBytes, f.small[n%len(f.small)]
	if n%3 == 0 {
		what, path = keyBytes, fmt.Sprintf("key/%d", n/3%f.keys)
	}
	ctx, cancel := context.WithTimeout(ctx, 2*answerWithin)
	defer cancel()
	asked := time.Now()
	var err error
	if v.crowd.nodes.show != nil {
		path, err = v.newest(ctx, what)
	}
	if refused, ok := errors.AsType[*viewer.StatusError](err); ok {
		v.refusal(asked, refused.Answer)
		return false
	}
	var resp *http.Response
	if err == nil {
		resp, err = v.get(ctx, path)
	}
	if err != nil {
		v.say("%v", err)
		v.crowd.count(func(t *tally) { t.failed++ })
		return false
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK && resp.StatusCode != http.StatusPartialContent {
		a, _ := viewer.ReadAnswer(resp) // the status is enough
		v.refusal(asked, a)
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

// get requests a file of the session, and of a segment only the start.
func (v *player) get(ctx context.Context, file string) (*http.Response, error) {
	req, err := viewer.NewRequest(ctx, http.MethodGet, v.session().URL(file), "", nil)
	if err != nil {
		return nil, err
	}
	if strings.HasSuffix(file, ".m4s") {
		req.Header.Set("Range", smallRange)
	}
	return v.client.HTTP.Do(req)
}

// read reads a body and records each piece when it arrives.
func (v *player) read(body io.Reader, what string) error {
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
func (v *player) refusal(asked time.Time, a viewer.Answer) {
	v.say("status %d %s", a.Status, bytes.TrimSpace(a.Body))
	switch a.Status {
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
func (v *player) trickle(ctx context.Context) {
	t := harness.Trickle{TLS: v.crowd.trust, Window: slowWindow, Every: slowEvery}
	for n := v.wallet; ctx.Err() == nil; n++ {
		whole := false
		if s := v.session(); s.HLS != "" {
			large := v.crowd.files.large
			var err error
			whole, err = t.Get(ctx, s.URL(large[n%len(large)]), func(n int) { v.got(mediaBytes, n, true) })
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
func (v *player) say(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	v.mu.Lock()
	defer v.mu.Unlock()
	v.last = time.Now().Format("15:04:05.000 ") + text[:min(len(text), 300)]
}

// since returns the outcome of requests sent after a time.
func (v *player) since(t time.Time) (served, refused bool, last string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.media.After(t) && v.key.After(t), v.refused.After(t), v.last
}
