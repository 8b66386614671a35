package fetch

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// maxOutage is how long a fetch goes on without a new byte. It outlasts a server's restart and most rate limits, and
	// is no longer because the fetch keeps its turn.
	maxOutage = 30 * time.Minute
	// The pause between requests doubles from firstPause to maxPause, unless the server asks for more.
	firstPause = time.Second
	maxPause   = time.Minute
)

// retryAfter is the cause of a refusal that says when to ask again.
type retryAfter time.Duration

func (r retryAfter) Error() string { return fmt.Sprintf("it asks to wait %v", time.Duration(r)) }

// readRetryAfter returns the wait that an answer asks for; 0 if it names none (RFC 9110, 10.2.3).
func readRetryAfter(h http.Header) retryAfter {
	text := h.Get("Retry-After")
	if seconds, err := strconv.ParseUint(text, 10, 32); err == nil {
		return retryAfter(time.Duration(seconds) * time.Second)
	}

	until, err := http.ParseTime(text)
	if err != nil {
		return 0
	}
	now, err := http.ParseTime(h.Get("Date")) // the server's clock may differ from ours
	if err != nil {
		now = time.Now()
	}
	return retryAfter(max(0, until.Sub(now)).Round(time.Second))
}

// patience paces the requests of one fetch while its server fails.
type patience struct {
	tell func(why string) // gets what the fetch is waiting for, and "" when it goes on

	since time.Time // of the first failure after the last new byte; zero if there was none
	pause time.Duration
}

// retry calls try until it succeeds, fails with another kind than Unavailable, or the outage has lasted too long.
func (p *patience) retry(ctx context.Context, try func() error) error {
	defer p.tell("")
	for {
		err := try()
		if err == nil || fault.KindOf(err) != fault.Unavailable {
			return err
		}
		if err := p.wait(ctx, err); err != nil {
			return err
		}
	}
}

// wait pauses after a failure. If it gives up, the error's kind is not Unavailable, so nobody starts over.
func (p *patience) wait(ctx context.Context, cause error) error {
	if p.since.IsZero() {
		p.since = time.Now()
	}
	p.pause = min(max(2*p.pause, firstPause), maxPause)
	asked, _ := errors.AsType[retryAfter](cause)
	pause := max(p.pause, time.Duration(asked))

	if time.Since(p.since)+pause > maxOutage {
		return fault.New(op, fault.Invalid, "%s. The origin waits for %.0f minutes at most: fetch the file again later",
			fault.Detail(cause), maxOutage.Minutes())
	}
	p.tell(fmt.Sprintf("%s. The origin keeps trying until %s UTC", fault.Detail(cause), p.since.Add(maxOutage).UTC().Format("15:04")))

	select {
	case <-time.After(pause):
		return nil
	case <-ctx.Done():
		return fault.As(op, fault.Unavailable, ctx.Err())
	}
}

// progressed ends an outage.
func (p *patience) progressed() {
	p.since = time.Time{}
	p.pause = 0
}
