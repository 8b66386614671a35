package upload

import (
	"context"
	"sync"
	"time"

	"go.uber.org/zap"
)

// Run deletes uploads that have expired or ended, and hands over completed ones that their videos have not accepted
// yet, until ctx ends. With Config.Copies, it also fetches what other origins received.
func (s *Server) Run(ctx context.Context) error {
	var fetching sync.WaitGroup
	defer fetching.Wait()
	fetching.Go(func() { s.fetch(ctx) })
	tick := time.NewTicker(sweepEvery)
	defer tick.Stop()
	for {
		s.Sweep(ctx)
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

// Sweep does one round of Run.
func (s *Server) Sweep(ctx context.Context) {
	for _, u := range s.all() {
		if ctx.Err() != nil {
			return
		}
		s.sweep(ctx, u)
	}
}

func (s *Server) sweep(ctx context.Context, u *upload) {
	if at := s.deadline(u); !at.IsZero() && s.cfg.Now().After(at) { // even while a request is writing
		s.mark(expired, func(o *upload) bool { return o == u && !u.complete() })
	}
	if s.endOf(u) != nil {
		s.notDeleted(s.reap(ctx, u))
		return
	}
	due := func() bool {
		i := s.info(u)
		return (i.Offset < i.Size || i.Archive) && s.cfg.Now().After(i.ExpiresAt)
	}
	if r := s.recordOf(u); !due() && (r.Handed || u.offset.Load() < r.Size) {
		return // nothing to do, as for most uploads: do not disturb their writers
	}
	if !u.lock.try() {
		return // in use: the next sweep tries again
	}
	defer u.lock.release()
	if due() {
		s.notDeleted(s.endLocked(u, expired))
	} else if err := s.handOver(ctx, u); err != nil {
		s.cfg.Log.Warn("completed upload not handed over yet", zap.String("upload", u.rec.ID), zap.String("video", string(u.rec.Video)), zap.Error(err))
	}
}

// expires returns when an archive or an unfinished upload is deleted if no more bytes arrive.
func (s *Server) expires(u *upload) time.Time {
	first := time.Unix(0, u.touched.Load()).Add(s.cfg.Expiry)
	for _, at := range []time.Time{s.deadline(u), s.recordOf(u).Until} {
		if !at.IsZero() && at.Before(first) {
			first = at
		}
	}
	return first
}
