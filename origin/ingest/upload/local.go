package upload

import (
	"context"
	"io"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Add uploads a file that the origin itself has made, within the same limits as any other.
func (s *Server) Add(ctx context.Context, v model.Video, size int64, file io.Reader) error {
	const op = "origin/ingest/upload.Add"
	if err := s.checkSize(size); err != nil {
		return fault.As(op, fault.TooLarge, err)
	}
	b := &body{r: file, rc: http.NewResponseController(nil), idle: s.cfg.Idle} // without deadlines
	u, err := s.admit(ctx, record{ID: randomName(), File: randomName(), Video: v.ID, Creator: v.Creator, Size: size,
		CreatedAt: s.cfg.Now().UTC().Round(0)}, func() { b.stop(errReplaced) })
	if err != nil {
		return fault.Wrap(op, err)
	}
	defer u.lock.release()
	return fault.Wrap(op, s.receive(ctx, u, b, nil))
}
