package playback

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/edge/content/live"
	"github.com/streamgate/streamgate/edge/listener"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// answer is the response to one request. After bind, it ends when its grant does: see cut.go.
type answer struct {
	*Handler
	w      http.ResponseWriter
	r      *http.Request
	object object
	grant  *model.Grant
	show   *live.View // nil unless the file is a show or its recording

	stream listener.Stream // taken if the response is written directly to the QUIC stream
	slots  listener.WriteSlots
	sent   bool // the status was written, so the request cannot be refused

	ctx    context.Context // after bind: ends with the request or the grant, whichever is first
	cancel context.CancelCauseFunc
	unhook func() bool
	hooked chan struct{} // closed when the hook has run
	lost   time.Time     // when the grant ended, if that was before the response did; read it after unbind
}

// finish ends every request. It records the outcome, and refuses a request that could not be
// served. Once a response has begun, it is too late for a refusal. Such a response is reset
// instead, so that the player does not mistake a part for the whole, and its next request is
// refused with the reason.
func (a *answer) finish(outcome string, err error) {
	cut := a.unbind()
	left := err != nil && a.r.Context().Err() != nil
	switch {
	case err == nil:
		if a.stream.Taken() {
			a.stream.Close()
		}
		if outcome != "" {
			a.Metrics.request(a.r, a.object.kind, outcome)
		}
		return
	case cut:
		a.Metrics.cut.Observe(time.Since(a.lost).Seconds())
		a.traceRefusal("response cut", a.lost)
		outcome = "cut"
	case left:
		outcome = "left"
	case a.sent || a.stream.Taken() || errors.Is(err, http.ErrAbortHandler):
		outcome = "failed"
	default:
		a.Metrics.request(a.r, a.object.kind, fault.KindOf(err).String())
		for _, name := range []string{"Etag", "Accept-Ranges", "Content-Encoding", "Content-Length", "Content-Range"} {
			delete(a.w.Header(), name) // they describe the file that is not sent
		}
		refusedAt := time.Now()
		reply.Refuse(a.w, a.r, err, a.Log)
		a.traceRefusal("response refused", refusedAt)
		return
	}
	a.Metrics.request(a.r, a.object.kind, outcome)
	if a.stream.Taken() {
		a.stream.Reset()
	}
	panic(http.ErrAbortHandler) // net/http and http3 reset the response
}

func (a *answer) writeStatus(status int) {
	a.sent = true
	a.w.WriteHeader(status)
}
