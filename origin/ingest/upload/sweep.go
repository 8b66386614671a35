package upload

import (
	"context"
	"sync"
	"time"

	"go.uber.org/zap"
)

// Run deletes expired uploads and hands over completed ones that their videos have not accepted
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
	now := s.info(u)
	complete := now.Offset == now.Size
	expired := func() bool { return (!complete || now.Archive) && s.cfg.Now().After(s.expires(u)) }
	s.mu.Lock()
	handed := u.rec.Handed
	s.mu.Unlock()
	if !expired() && (handed || !complete) {
		return // nothing to do, as for most uploads: do not disturb their writers
	}
	if !u.lock.try() {
		return // in use: the next sweep tries again
	}
	defer u.lock.release()
	id, video := u.rec.ID, u.rec.Video
	if u.gone {
		return
	}
	now = s.info(u)
	complete = now.Offset == now.Size
	if expired() {
		if err := s.drop(u); err != nil {
			s.cfg.Log.Error("expired upload not deleted", zap.String("upload", id), zap.Error(err))
			return
		}
		if !now.settled() {
			s.metrics.ended.WithLabelValues("expired").Inc()
		}
		s.cfg.Log.Info("upload expired", zap.String("upload", id), zap.String("video", string(video)))
		s.terminated(now)
		return
	}
	if err := s.handOver(ctx, u); err != nil {
		s.cfg.Log.Warn("completed upload not handed over yet", zap.String("upload", id), zap.String("video", string(video)), zap.Error(err))
	}
}

// expires returns when an archive or an unfinished upload is deleted if no more bytes arrive.
func (s *Server) expires(u *upload) time.Time {
	return time.Unix(0, u.touched.Load()).Add(s.cfg.Expiry)
}
