package edgeapi

import (
	"context"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// maxLeaseWindows limits a lease to 256 KiB of keys, which is 18 hours with the default segments.
	maxLeaseWindows = 1 << 14
	// maxLeaseTerm is the term of a lease that no proof ends sooner. It limits how long an edge serves a video whose
	// change it has missed.
	maxLeaseTerm = 2 * time.Minute
)

// leaseRequest is the body of POST /leases: the proofs of one session, and the keys that the edge wants.
type leaseRequest struct {
	keyRequest        // Window is the first of them
	Windows    int    `json:"windows"`     // at most this many; the lease ends with the file
	GateDigest string `json:"gate_digest"` // of the gate by which the edge admits viewers
	// Revision is that of the lease which the edge renews. If it is still current, the answer has no keys.
	Revision string `json:"revision"`
}

// leaseAnswer is a lease.
type leaseAnswer struct {
	Keys         []byte `json:"keys,omitempty"` // 16 bytes for each window
	Revision     string `json:"revision"`
	TermMillis   int64  `json:"term_ms"`
	LoginSeconds int64  `json:"login_seconds,omitempty"` // Config.LoginTTL
}

// lease answers POST /leases. The audit line is on disk before the keys leave; it may use the disk's reserve.
func (s *Server) lease(w http.ResponseWriter, r *http.Request) error {
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	var req leaseRequest
	if err := textfile.DecodeNewer(raw, &req); err != nil {
		return err
	}
	req.Request = obs.RequestID(r.Context())
	node := s.cfg.Name(r.TLS)
	out, err := s.grantLease(r.Context(), req, node)
	s.note(req.keyRequest, node, err)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}

func (s *Server) grantLease(ctx context.Context, req leaseRequest, node model.NodeName) (leaseAnswer, error) {
	const op = "origin/api/edgeapi.grantLease"
	now := time.Now()
	f, term, err := s.checkLease(ctx, req, now)
	if err != nil {
		return leaseAnswer{}, err
	}
	out := leaseAnswer{Revision: f.revision, TermMillis: term.Milliseconds(), LoginSeconds: int64(s.cfg.LoginTTL.Seconds())}
	end := min(f.end, req.Window+req.Windows)
	if req.Revision != f.revision {
		if out.Keys, err = s.readRange(ctx, req.Video, req.Window, end); err != nil {
			return leaseAnswer{}, fault.Wrap(op, err)
		}
	}
	line := auditLine("key.lease", req.keyRequest, node, map[string]any{"file_number": f.number, "first_window": req.Window, "last_window": end - 1,
		"gate_digest": f.gate.digest, "until": now.Add(term).UTC().Truncate(time.Second), "renewal": out.Keys == nil})
	return out, fault.Wrap(op, s.Audit.AppendWith(ctx, kv.Critical, line))
}

// checkLease returns the file and the term of a lease that the session may have.
func (s *Server) checkLease(ctx context.Context, req leaseRequest, now time.Time) (file, time.Duration, error) {
	const op = "origin/api/edgeapi.checkLease"
	switch {
	case req.Windows < 1 || req.Windows > maxLeaseWindows:
		return file{}, 0, fault.At(op, fault.Invalid, "/windows", "%d key windows, want 1 to %d", req.Windows, maxLeaseWindows)
	case req.Video.IsPreview():
		return file{}, 0, fault.At(op, fault.Forbidden, "/video", "previews have no leases: request single keys")
	}
	known := s.lookUp(ctx, req.keyRequest)
	f, err := s.openFile(req.keyRequest, known)
	switch {
	case err != nil:
		return file{}, 0, err
	case req.GateDigest != f.gate.digest:
		return file{}, 0, fault.At(op, fault.Conflict, "/gate_digest", "the gate of video %q has changed", req.Video)
	case f.gate.public:
		return f, maxLeaseTerm, nil
	case req.Proof == nil || len(req.Login) == 0:
		return file{}, 0, fault.At(op, fault.Forbidden, "/proof", "a lease needs the wallet's login and a watcher's proof that the gate lets it in")
	}
	return f, min(maxLeaseTerm, req.Proof.GoodUntil.Sub(now)), s.checkProofs(req.keyRequest, f.gate, known, now)
}

// readRange returns the keys of the windows first … end-1, one after the other.
func (s *Server) readRange(ctx context.Context, video model.VideoID, first, end int) ([]byte, error) {
	windows := make([]crypt.Window, end-first)
	for i := range windows {
		windows[i] = crypt.Window{Video: video, Number: first + i}
	}
	found, err := s.Keys.Read(ctx, windows)
	if err != nil {
		return nil, err
	}
	keys := make([]byte, 0, len(found)*crypt.KeyBytes)
	for _, f := range found {
		if f.Err != nil {
			return nil, f.Err
		}
		keys = append(keys, f.Key[:]...)
	}
	return keys, nil
}
