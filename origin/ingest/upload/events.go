package upload

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Events receives the events of video uploads. Calls for one upload do not overlap, except
// Progress, which may come late.
type Events interface {
	// Created returns the video that an upload belongs to: the one that its metadata names (Info.Video), or a new
	// one. An error refuses the upload.
	Created(ctx context.Context, u Info) (model.VideoID, error)
	// Progress is called at most twice a second for an upload. It must not block.
	Progress(u Info)
	// Completed hands over a finished upload, whose file then stays until Server.Remove. NotFound or Conflict means
	// that the video refuses it, and the server deletes it. After other errors the server repeats the call, also
	// after a restart, so it must be idempotent.
	Completed(ctx context.Context, u Info) error
	// Terminated reports that an unfinished upload was cancelled or has expired. It may be repeated.
	Terminated(u Info)
}

// progress reports new bytes, at most twice a second.
func (s *Server) progress(u *upload) {
	if u.rec.Archive {
		return
	}
	now := s.cfg.Now().UnixNano()
	if last := u.reported.Load(); now-last >= int64(progressEvery) || now < last {
		u.reported.Store(now)
		i := s.info(u)
		if i.Supplied {
			i.Offset = max(i.Offset, u.written.Load())
		}
		s.events.Progress(i)
	}
}

// handOver calls Events.Completed for a complete upload until it succeeds. The caller holds the lock.
func (s *Server) handOver(ctx context.Context, u *upload) error {
	if u.rec.Handed || !u.complete() || s.endOf(u) != nil {
		return nil
	}
	if !u.whole() {
		return errFetching(u.rec.ID)
	}
	// The upload is complete, so it is handed over even if the client has disconnected.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), eventTimeout)
	defer cancel()
	if !u.rec.Archive {
		if err := s.events.Completed(ctx, s.info(u)); err != nil {
			if k := fault.KindOf(err); k == fault.NotFound || k == fault.Conflict {
				return s.endLocked(u, unwanted)
			}
			return err
		}
	}
	r := u.rec
	r.Handed = true
	if err := s.count(func() error { return s.rewrite(u, r) }); err != nil {
		return err
	}
	s.metrics.ended.WithLabelValues("completed").Inc()
	return nil
}

// rewrite changes the record of an upload, on disk first. The caller holds the upload's lock.
func (s *Server) rewrite(u *upload, r record) error {
	if err := s.disk.writeRecord(r); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	u.rec = r
	return nil
}

// terminated reports that an upload was deleted. Archives cause no events.
func (s *Server) terminated(i Info) {
	if !i.Archive {
		s.events.Terminated(i)
	}
}
