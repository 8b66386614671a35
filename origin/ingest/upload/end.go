package upload

import (
	"context"
	"errors"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// An upload ends in two steps. Marking it cannot fail: from then on requests do not find it, and it is never handed
// over. Reaping stops its writer and deletes it. If that fails, each sweep retries.

// ending is a reason for which an upload ends.
type ending struct {
	why     string // for the request that was writing
	outcome string // for the metric, unless the upload was counted as completed
	notify  bool   // its video still waits for it
}

var (
	superseded = &ending{why: "a newer upload for the same video has replaced this one", outcome: "superseded"}
	unwanted   = &ending{why: "the video was deleted or has another file", outcome: "terminated"}
	cancelled  = &ending{why: "the upload was cancelled", outcome: "terminated", notify: true}
	expired    = &ending{why: "the upload has expired", outcome: "expired", notify: true}
)

// Remove deletes an upload that its video does not need. An unknown id is not an error. During a HoldAll, a complete
// upload is deleted later.
func (s *Server) Remove(ctx context.Context, id string) error {
	return s.end(ctx, unwanted, func(u *upload) bool { return u.rec.ID == id })
}

// RemoveAll is Remove for all uploads of a video.
func (s *Server) RemoveAll(ctx context.Context, video model.VideoID) error {
	return s.end(ctx, unwanted, func(u *upload) bool { return !u.rec.Archive && u.rec.Video == video })
}

// Cancel ends a creator's unfinished uploads for a video, or anybody's if creator is empty. The video then waits for
// another file. After an error the uploads have ended too, and Run retries their deletion.
func (s *Server) Cancel(ctx context.Context, video model.VideoID, creator string) error {
	return s.end(ctx, cancelled, func(u *upload) bool {
		return !u.rec.Archive && u.rec.Video == video && !u.complete() && (creator == "" || u.rec.Creator == creator)
	})
}

// end marks and reaps the uploads that match.
func (s *Server) end(ctx context.Context, e *ending, match func(*upload) bool) error {
	return s.reap(ctx, s.mark(e, match)...)
}

// mark ends the uploads that match and returns them. It calls match while it holds mu.
func (s *Server) mark(e *ending, match func(*upload) bool) (marked []*upload) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, u := range s.uploads {
		if match(u) {
			marked = append(marked, u)
			if u.ended == nil {
				u.ended = e
			}
		}
	}
	return marked
}

// endOf returns why an upload has ended, nil if it has not.
func (s *Server) endOf(u *upload) *ending {
	s.mu.Lock()
	defer s.mu.Unlock()
	return u.ended
}

// reap deletes marked uploads. The caller holds none of their locks.
func (s *Server) reap(ctx context.Context, marked ...*upload) error {
	const op = "origin/ingest/upload.reap"
	var errs []error
	for _, u := range marked {
		if !u.lock.seize(ctx, s.cfg.LockWait) {
			errs = append(errs, fault.New(op, fault.Unavailable, "upload %s is still in use and will be deleted later", s.recordOf(u).ID))
			continue
		}
		errs = append(errs, s.reapLocked(u))
		u.lock.release()
	}
	return fault.As(op, fault.Unavailable, errors.Join(errs...))
}

// endLocked marks and deletes an upload whose lock the caller holds.
func (s *Server) endLocked(u *upload, e *ending) error {
	s.mark(e, func(o *upload) bool { return o == u })
	return s.reapLocked(u)
}

// reapLocked deletes a marked upload whose lock the caller holds.
func (s *Server) reapLocked(u *upload) error {
	if u.gone || s.onHold(u) {
		return nil
	}
	e, info := s.endOf(u), s.info(u)
	if e.notify {
		s.terminated(info) // first: after a crash, an upload that its video does not name is deleted
	}
	if err := s.drop(u); err != nil {
		return err
	}
	if !info.settled() && (info.Archive || !u.rec.Handed) {
		s.metrics.ended.WithLabelValues(e.outcome).Inc()
	}
	if e == expired {
		s.cfg.Log.Info("upload expired", zap.String("upload", info.ID), zap.String("video", string(info.Video)))
	}
	return nil
}

// notDeleted logs an error of reap that no caller gets.
func (s *Server) notDeleted(err error) {
	if err != nil {
		s.cfg.Log.Warn("ended upload not deleted yet", zap.Error(err))
	}
}

// drop deletes an upload from disk and memory. The caller holds its lock.
func (s *Server) drop(u *upload) error {
	return s.count(func() error {
		if err := s.disk.remove(u.rec.ID); err != nil {
			return err
		}
		s.unreserve(u)
		return nil
	})
}
