package rest

import (
	"context"
	"errors"
	"net/http"
	"runtime/debug"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/obs"
)

// RequestTime bounds reading and answering a request on any route that is not a stream.
const RequestTime = 30 * time.Second

// refusedRead is how long net/http may go on reading the body of a refused request. Over HTTP/1.1
// it reads the body before it answers, so without a limit a client that sends nothing would occupy
// a connection forever.
const refusedRead = 500 * time.Millisecond

// Wrap is the outermost layer of an API: it sets the request id and the security headers, and recovers panics.
func (a API) Wrap(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		id := obs.TakeRequestID(r.Header.Get(obs.RequestIDHeader))
		head := w.Header()
		head.Set(obs.RequestIDHeader, id)
		head.Set("Cache-Control", "no-store")
		head.Set("X-Content-Type-Options", "nosniff")
		head.Set("Referrer-Policy", "no-referrer")
		head.Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
		defer func() {
			if v := recover(); v != nil {
				if err, is := v.(error); is && errors.Is(err, http.ErrAbortHandler) {
					panic(v)
				}
				a.Log.Error("handler panicked", zap.String("request", id), zap.Any("panic", v), zap.ByteString("stack", debug.Stack()))
				panic(http.ErrAbortHandler) // part of the response may be written: cut it
			}
		}()
		h.ServeHTTP(w, r.WithContext(obs.WithRequestID(r.Context(), id)))
	})
}

// serve runs one route: deadlines, span, handler, problem, metrics, log line.
func (a API) serve(route Route) http.Handler {
	label := route.Path()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		began := time.Now()
		rec := &Recorder{ResponseWriter: w}
		var until time.Time
		if !route.Stream {
			until = began.Add(RequestTime)
		}
		// Streams need the call too: over HTTP/1.1 the deadlines of the connection's last request still hold.
		rc := http.NewResponseController(w)
		_ = rc.SetReadDeadline(until) // fails only with httptest's recorder
		_ = rc.SetWriteDeadline(until)
		ctx := otel.GetTextMapPropagator().Extract(r.Context(), propagation.HeaderCarrier(r.Header))
		ctx, span := otel.Tracer("streamgate/origin/api").Start(ctx, r.Method+" "+label, trace.WithSpanKind(trace.SpanKindServer))
		defer span.End()
		r = r.WithContext(ctx)
		if err := route.Handle(rec, r); err != nil {
			a.refuse(rec, r, err)
		}
		took := time.Since(began)
		span.SetAttributes(attribute.Int("http.response.status_code", rec.Status()), attribute.String("request_id", obs.RequestID(ctx)))
		a.Metrics.request(a.Name, r.Method, label, rec.Status(), took, route.Stream)
		if !route.Quiet {
			a.log(ctx, r, label, rec, took)
		}
	})
}

// log writes the request's line: creators' writes at level info, all others at debug.
func (a API) log(ctx context.Context, r *http.Request, label string, rec *Recorder, took time.Duration) {
	level := a.Log.Debug
	if r.Method != http.MethodGet && r.Method != http.MethodHead && a.Name == "public" {
		level = a.Log.Info
	}
	level("request served", zap.String("method", r.Method), zap.String("route", label), zap.Int("status", rec.Status()),
		zap.Int64("bytes", rec.bytes), zap.Duration("took", took), zap.String("request", obs.RequestID(ctx)))
}

// refuse sends an error as problem+json, and logs internal errors.
func (a API) refuse(w *Recorder, r *http.Request, err error) {
	var own interface{ Problem() fault.Problem }
	if !errors.As(err, &own) && fault.KindOf(err) == fault.Internal && !errors.Is(err, context.Canceled) {
		a.Log.Error("request failed", zap.String("method", r.Method), zap.String("path", r.URL.Path),
			zap.String("request", obs.RequestID(r.Context())), zap.Error(err))
	}
	if w.code != 0 {
		return // the response has begun
	}
	if r.ContentLength != 0 {
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(refusedRead)) // fails only with httptest's recorder
	}
	p := fault.ProblemOf(err)
	if own != nil {
		p = own.Problem()
	}
	p.Request = obs.RequestID(r.Context())
	fault.WriteProblem(w, p)
}

// Recorder notes a response's status and size. Unwrap keeps deadlines and flushing working.
type Recorder struct {
	http.ResponseWriter
	code  int
	bytes int64
}

// WriteHeader notes the status.
func (r *Recorder) WriteHeader(code int) {
	if r.code == 0 && code >= 200 {
		r.code = code
	}
	r.ResponseWriter.WriteHeader(code)
}

// Write counts the bytes.
func (r *Recorder) Write(b []byte) (int, error) {
	if r.code == 0 {
		r.code = http.StatusOK
	}
	n, err := r.ResponseWriter.Write(b)
	r.bytes += int64(n)
	return n, err
}

// Unwrap gives http.ResponseController the wrapped writer.
func (r *Recorder) Unwrap() http.ResponseWriter { return r.ResponseWriter }

// Status is the response's status, 200 until the handler writes one.
func (r *Recorder) Status() int {
	if r.code == 0 {
		return http.StatusOK
	}
	return r.code
}

// RefuseForeignPage refuses requests that pages of other sites, or of other hosts of this site, make
// in the name of somebody who is signed in here.
func RefuseForeignPage(r *http.Request) error {
	var writes http.CrossOriginProtection // compares Sec-Fetch-Site, or Origin with Host; reads always pass
	site := r.Header.Get("Sec-Fetch-Site")
	if writes.Check(r) == nil && (site == "" || site == "same-origin" || site == "none") {
		return nil
	}
	return fault.New("origin/rest.RefuseForeignPage", fault.Forbidden,
		"a page of another site made this request: the studio's cookie only works for pages of %s", r.Host)
}
