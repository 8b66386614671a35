package upload

import (
	"context"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// holdWait bounds how long HoldAll waits for files from other origins.
const holdWait = 10 * time.Minute

// HoldAll keeps the files of all uploads until release is called, although their videos may be packaged meanwhile:
// Remove takes effect then. So a copy of the catalog can be followed by a copy of the files that it needs.
// HoldAll waits until the files have all their bytes.
func (s *Server) HoldAll(ctx context.Context) (release func(), err error) {
	s.mu.Lock()
	s.holds++
	s.mu.Unlock()
	release = func() { s.release(ctx) }
	late, cancel := context.WithTimeout(ctx, holdWait)
	defer cancel()
	for _, u := range s.all() {
		if u.fetched == nil {
			continue
		}
		select {
		case <-u.fetched:
		case <-late.Done():
			release()
			return nil, errFetching(u.rec.ID)
		}
	}
	return release, nil
}

// release removes what was held, unless ctx has ended: then the next start of the origin does.
func (s *Server) release(ctx context.Context) {
	s.mu.Lock()
	s.holds--
	var ids []string
	if s.holds == 0 {
		ids, s.held = s.held, nil
	}
	s.mu.Unlock()
	for _, id := range ids {
		if err := s.Remove(ctx, id); err != nil && ctx.Err() == nil {
			s.cfg.Log.Warn("upload not deleted", zap.String("upload", id), zap.String("reason", fault.Detail(err)))
		}
	}
}

// keep reports whether an upload is kept for now, and remembers to remove it.
func (s *Server) keep(id string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.holds > 0 {
		s.held = append(s.held, id)
	}
	return s.holds > 0
}
