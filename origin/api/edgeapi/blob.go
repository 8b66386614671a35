package edgeapi

import (
	"bytes"
	"context"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// blobReads is how many blocks, of up to 1 MiB each, are in memory at a time. Further requests wait.
	blobReads = 256
	// blobTime is how long sending a block may take. Many can share a slow link, and edges give up after this time.
	blobTime = 3 * time.Minute
)

// blob answers GET and HEAD /blobs/{cid} with the raw block.
func (s *Server) blob(w http.ResponseWriter, r *http.Request) error {
	cid := r.PathValue("cid")
	h := w.Header()
	setHeaders := func() {
		h.Set("Content-Type", "application/vnd.ipld.raw")
		h.Set("Cache-Control", "public, max-age=29030400, immutable")
		h.Set("ETag", `"`+cid+`"`)
		h.Set("Accept-Ranges", "bytes")
	}
	if r.Method == http.MethodHead {
		n, err := s.Blobs.Size(r.Context(), cid)
		if err != nil {
			return err
		}
		setHeaders()
		h.Set("Content-Length", strconv.FormatInt(n, 10))
		w.WriteHeader(http.StatusOK)
		return nil
	}

	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(blobTime)) // fails only if the connection has ended
	node := s.cfg.Name(r.TLS)
	if err := s.reads.take(r.Context(), node); err != nil {
		return fault.As("origin/api/edgeapi.blob", fault.Unavailable, err)
	}
	defer s.reads.release(node)

	data, err := s.block(r.Context(), cid)
	if err != nil {
		return err
	}
	setHeaders()
	rest.AdviseOnSpreading(w, r)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(data))
	return nil
}

// block reads a block of a show's part, or a stored one.
func (s *Server) block(ctx context.Context, cid string) ([]byte, error) {
	if data := s.parts.block(cid); data != nil {
		return data, nil
	}
	return s.Blobs.Block(ctx, cid)
}
