package dispatch

import (
	"net/http"
	"os"
	"strings"
	"time"
	"unicode"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// maxChunkBytes limits a chunk, as the sandbox does for a run of ffmpeg.
	maxChunkBytes = 8 << 30
	// maxReason limits what a worker says about a failure. Creators may see it.
	maxReason = 500
)

// leased finds the lease of a request, and lets only its worker use it. The lease does not close before the request ends.
func (s *Service) leased(h func(http.ResponseWriter, *http.Request, *lease) error) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		worker := s.cfg.Name(r.TLS)
		s.mu.Lock()
		l := s.leases[r.PathValue("lease")]
		if l == nil || l.worker != worker || l.over.Load() {
			s.mu.Unlock()
			return fault.New("origin/workers/dispatch.leased", fault.NotFound, "this lease has ended")
		}
		l.calls.Add(1)
		s.seen[worker] = time.Now()
		s.mu.Unlock()
		defer l.calls.Done()
		return h(w, r, l)
	}
}

// source answers GET /chunks/{lease}/source.
func (s *Service) source(w http.ResponseWriter, r *http.Request, l *lease) error {
	f, err := os.Open(l.job.Source)
	if err != nil {
		return fault.As("origin/workers/dispatch.source", fault.Unavailable, err)
	}
	defer f.Close()
	rc := http.NewResponseController(w)
	defer l.whenEnded(func() { _ = rc.SetWriteDeadline(time.Now()) })() // fails only with httptest's recorder
	w.Header().Set("Content-Type", "application/octet-stream")
	http.ServeContent(w, r, "", time.Time{}, f)
	return nil
}

// report answers POST /chunks/{lease}/report.
func (s *Service) report(w http.ResponseWriter, r *http.Request, l *lease) error {
	var now Report
	if err := readJSON(w, r, &now); err != nil {
		return err
	}
	l.renew(now, s.cfg.Lease)
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// result answers PUT /chunks/{lease}. After an interruption, the worker may send the chunk again.
func (s *Service) result(w http.ResponseWriter, r *http.Request, l *lease) error {
	if !l.storing.TryLock() {
		return fault.New("origin/workers/dispatch.result", fault.Unavailable, "the chunk is being received on another connection")
	}
	defer l.storing.Unlock()
	if l.stored { // receiving it again would first delete it
		return fault.New("origin/workers/dispatch.result", fault.NotFound, "the chunk is stored, and this lease has ended")
	}
	rc := http.NewResponseController(w)
	defer l.whenEnded(func() { _ = rc.SetReadDeadline(time.Now()) })() // as above
	err := s.cfg.Encoder.Receive(l.job, http.MaxBytesReader(w, r.Body, maxChunkBytes))
	l.stored = err == nil
	if l.stored || fault.KindOf(err) == fault.Corrupt {
		l.end(err)
	}
	if err != nil {
		return err
	}
	s.cfg.Log.Debug("chunk received", zap.String("node", string(l.worker)), zap.Int("chunk", l.job.Chunk.Number))
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// failure answers POST /chunks/{lease}/failure.
func (s *Service) failure(w http.ResponseWriter, r *http.Request, l *lease) error {
	var p fault.Problem
	if err := readJSON(w, r, &p); err != nil {
		return err
	}
	p.Detail = strings.Map(func(c rune) rune {
		if !unicode.IsPrint(c) {
			return ' '
		}
		return c
	}, strings.ToValidUTF8(p.Detail[:min(len(p.Detail), maxReason)], ""))
	l.end(p.Fault("worker " + string(l.worker)))
	w.WriteHeader(http.StatusNoContent)
	return nil
}
