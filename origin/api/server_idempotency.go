package api

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"io"
	"net/http"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/rest"
)

// Replies stores answers by Idempotency-Key; *catalog.Catalog implements it.
type Replies interface {
	Reserve(ctx context.Context, key string, fingerprint [32]byte) (*catalog.Reply, error)
	Settle(ctx context.Context, key string, fingerprint [32]byte, r catalog.Reply) error
	Release(ctx context.Context, key string) error
}

const (
	// maxIdempotencyKey bounds the header.
	maxIdempotencyKey = 255
	// keepTime is the time limit for writes that outlive their request.
	keepTime = 5 * time.Second
)

// kept lists the headers that are stored and repeated with an answer.
var kept = []string{"Content-Type", "Location", "ETag", upload.VideoHeader, "Tus-Resumable", "Upload-Expires"}

// fingerprint identifies the request that a key was first used for. It may replace the body with a copy.
type fingerprint func(w http.ResponseWriter, r *http.Request) ([32]byte, error)

func jsonFingerprint(w http.ResponseWriter, r *http.Request) ([32]byte, error) {
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return [32]byte{}, err
	}
	r.Body = io.NopCloser(bytes.NewReader(raw))
	return digest(r.Method, r.URL.Path, r.URL.RawQuery, string(raw)), nil
}

func uploadFingerprint(_ http.ResponseWriter, r *http.Request) ([32]byte, error) {
	return digest(r.Method, r.URL.Path, r.Header.Get("Upload-Length"), r.Header.Get("Upload-Metadata")), nil
}

func digest(parts ...string) [32]byte {
	raw, _ := json.Marshal(parts) // strings always marshal; a plain join could mix up neighbouring parts
	return sha256.Sum256(raw)
}

// once runs the handler once for each Idempotency-Key and repeats the stored answer afterwards. Requests without a key
// always run.
func (s *Server) once(h rest.Handler, of fingerprint) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		key := r.Header.Get("Idempotency-Key")
		if key == "" {
			return h(w, r)
		}
		if len(key) > maxIdempotencyKey {
			return fault.At("origin/api.once", fault.Invalid, "Idempotency-Key", "the key is longer than %d characters", maxIdempotencyKey)
		}
		sum, err := of(w, r)
		if err != nil {
			return err
		}
		key = replyKey(r.Context(), key)
		was, err := s.Replies.Reserve(r.Context(), key, sum)
		if err != nil {
			return err
		}
		if was != nil {
			return repeat(w, *was)
		}
		buf := &buffered{ResponseWriter: w}
		err = h(buf, r)
		s.settle(r.Context(), key, sum, buf, err)
		if err != nil {
			return err
		}
		return buf.flush()
	}
}

// replyKey is the name under which the answer to a caller's Idempotency-Key is stored.
func replyKey(ctx context.Context, key string) string {
	return account.CallerOf(ctx).Actor() + "\n" + key
}

// settle stores the answer of a request that succeeded. After a failure it frees the key for the next attempt.
func (s *Server) settle(ctx context.Context, key string, sum [32]byte, b *buffered, failed error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), keepTime)
	defer cancel()
	var err error
	if failed != nil || b.status() >= 300 {
		err = s.Replies.Release(ctx, key)
	} else {
		reply := catalog.Reply{Status: b.status(), Header: map[string]string{}, Body: b.body.Bytes()}
		for _, name := range kept {
			if v := b.Header().Get(name); v != "" {
				reply.Header[name] = v
			}
		}
		err = s.Replies.Settle(ctx, key, sum, reply)
	}
	if err != nil {
		s.cfg.Log.Warn("response not stored for its idempotency key", zap.String("request", obs.RequestID(ctx)), zap.Error(err))
	}
}

// repeat sends a stored answer.
func repeat(w http.ResponseWriter, r catalog.Reply) error {
	for name, v := range r.Header {
		w.Header().Set(name, v)
	}
	w.Header().Set("Idempotent-Replayed", "true")
	w.WriteHeader(r.Status)
	_, _ = w.Write(r.Body) // the client may be gone
	return nil
}

// buffered holds an answer back until it is stored.
type buffered struct {
	http.ResponseWriter
	code int
	body bytes.Buffer
}

// WriteHeader notes the status.
func (b *buffered) WriteHeader(code int) {
	if b.code == 0 {
		b.code = code
	}
}

// Write buffers the bytes.
func (b *buffered) Write(p []byte) (int, error) { return b.body.Write(p) }

// Unwrap gives http.ResponseController the wrapped writer.
func (b *buffered) Unwrap() http.ResponseWriter { return b.ResponseWriter }

func (b *buffered) status() int {
	if b.code == 0 {
		return http.StatusOK
	}
	return b.code
}

func (b *buffered) flush() error {
	b.ResponseWriter.WriteHeader(b.status())
	_, _ = b.ResponseWriter.Write(b.body.Bytes()) // the client may be gone
	return nil
}
