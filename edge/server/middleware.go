package server

import (
	"context"
	"net/http"
	"strings"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/trace"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/listener"
	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/obs"
)

// Header values that all responses share: do not modify them.
var (
	noSniff    = []string{"nosniff"}
	noReferrer = []string{"no-referrer"} // the path may contain a ticket
	oneYear    = []string{"max-age=31536000"}
)

// noSpan is used when tracing is off.
var noSpan = trace.SpanFromContext(context.Background())

// middleware does what all requests have in common: it sets the id, trace, common header fields
// and deadlines, writes the log line, and recovers from panics.
func (s *Server) middleware(next http.Handler) http.Handler {
	tracer, traced := otel.Tracer("streamgate/edge/server"), obs.Tracing()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		begun := time.Now()
		growStack(0)
		s.requests.Enter()
		id := obs.TakeRequestID(r.Header.Get(obs.RequestIDHeader))
		ctx, span := obs.WithRequestID(r.Context(), id), noSpan
		if traced { // an unused span would cost as much as the access decision
			ctx, span = tracer.Start(ctx, "viewer request")
		}
		r = r.WithContext(ctx)
		h := w.Header()
		h[obs.RequestIDHeader] = []string{id}
		h["X-Content-Type-Options"] = noSniff
		h["Referrer-Policy"] = noReferrer
		if s.hsts {
			h["Strict-Transport-Security"] = oneYear
		}
		if r.ProtoMajor < 3 && !s.cfg.NoHTTP3 {
			h["Alt-Svc"] = s.altSvc
		}
		// This must come before a cut can set a deadline in the past, because the later call wins.
		// Setting a deadline fails only when the connection has ended.
		rc := http.NewResponseController(w)
		_ = rc.SetWriteDeadline(begun.Add(playback.ResponseTimeout))
		if r.ContentLength != 0 {
			_ = rc.SetReadDeadline(begun.Add(reply.BodyTimeout))
		}
		rec := &recorder{ResponseWriter: w}
		defer func() {
			defer s.requests.Leave()
			defer span.End()
			span.SetName(reply.Route(r))
			s.logRequest(r, rec, id, time.Since(begun), recover())
		}()
		if r.Header.Get("Early-Data") == "1" && !replayable(r) {
			reply.TooEarly(rec, r)
			return
		}
		next.ServeHTTP(rec, r)
	})
}

// growStack makes the goroutine's stack as large as a request needs. Each HTTP/3 request has its
// own goroutine, whose 2 KiB would otherwise be doubled and copied several times. That cost a
// twelfth of the processor time of an edge with 5,000 viewers.
//
//go:noinline
func growStack(at int) byte {
	var room [6 << 10]byte
	return room[at]
}

// replayable reports whether it is safe if an attacker who recorded a request sends it again. A
// request for a key uses up part of the viewer's limit, and any request with a ticket may adopt a
// session. This server accepts no TLS early data, but a proxy in front of it may
// (docs/edges.md).
func replayable(r *http.Request) bool {
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		return false
	}
	if r.URL.Path == "/" {
		return true
	}
	for _, prefix := range []string{"/watch/", "/embed", "/oembed", "/assets/", "/v1/videos", "/healthz", "/readyz", playback.SegmentPrefix} {
		if strings.HasPrefix(r.URL.Path, prefix) {
			return true
		}
	}
	return false
}

// logRequest writes the log line, and replaces any panic with http.ErrAbortHandler, which resets
// the response. It logs the route instead of the path, which may contain a ticket.
func (s *Server) logRequest(r *http.Request, rec *recorder, id string, took time.Duration, panicked any) {
	if panicked != nil && panicked != http.ErrAbortHandler {
		s.Log.Error("handler panicked", zap.String("request_id", id), zap.String("path", reply.Route(r)), zap.Any("reason", panicked), zap.Stack("stack"))
	}
	if ce := s.Log.Check(zap.DebugLevel, "request"); ce != nil {
		ce.Write(zap.String("request_id", id), zap.String("method", r.Method), zap.String("path", reply.Route(r)),
			zap.String("proto", listener.Protocol(r)), zap.Int("status", rec.status), zap.Int64("bytes", rec.bytes),
			zap.Duration("took", took), zap.Bool("cut", panicked != nil))
	}
	if panicked != nil {
		panic(http.ErrAbortHandler)
	}
}

// recorder remembers a response's status and size for the log.
type recorder struct {
	http.ResponseWriter
	status int
	bytes  int64
}

func (r *recorder) WriteHeader(status int) {
	if r.status == 0 {
		r.status = status
	}
	r.ResponseWriter.WriteHeader(status)
}

func (r *recorder) Write(p []byte) (int, error) {
	if r.status == 0 {
		r.status = http.StatusOK
	}
	n, err := r.ResponseWriter.Write(p)
	r.bytes += int64(n)
	return n, err
}

// Sent implements listener.SentObserver.
func (r *recorder) Sent(status int, bytes int64) { r.status, r.bytes = status, bytes }

// Unwrap lets http.ResponseController set deadlines and flush.
func (r *recorder) Unwrap() http.ResponseWriter { return r.ResponseWriter }
