package upload

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Move makes a complete upload that of another video, so that it outlives its first one. An unknown id is not an error.
func (s *Server) Move(ctx context.Context, id string, to model.VideoID) error {
	const op = "origin/ingest/upload.Move"
	u := s.find(id)
	if u == nil {
		return nil
	}
	if !u.lock.seize(ctx, time.Second) {
		return fault.New(op, fault.Unavailable, "upload %s is in use", id)
	}
	defer u.lock.release()
	if s.endOf(u) != nil {
		return nil
	}
	r := s.recordOf(u)
	r.Video = to
	if err := s.disk.writeRecord(r); err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	u.rec.Video = to
	return nil
}
