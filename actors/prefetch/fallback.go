package prefetch

import (
	"cmp"
	"context"
	"math"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"
	"golang.org/x/time/rate"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxKeeping limits the fetches of fallbacks on an edge. Videos take turns.
	maxKeeping = 8
	// maxKeepingPerVideo is more than one, because each fetch takes at least a round trip, however small its segment is.
	maxKeepingPerVideo = 4
	// roundTime ends a round, so that the next one follows viewers who have skipped or left.
	roundTime = 30 * time.Second
)

// Keeper keeps blobs on disk.
type Keeper interface {
	Kept(b model.Blob) bool
	Keep(ctx context.Context, b model.Blob) error
}

// Fallback fetches the smallest rendition far ahead of viewers, so that they can play on without an origin. Safe for
// concurrent use.
type Fallback struct {
	keeper  Keeper
	horizon time.Duration
	budget  *rate.Limiter // in bytes
	slots   *semaphore.Weighted
}

// NewFallback returns a Fallback that stays ahead by the horizon, and can save up its budget for an hour. It returns nil
// if either is 0.
func NewFallback(k Keeper, horizon time.Duration, bytesPerHour int64) *Fallback {
	if horizon <= 0 || bytesPerHour <= 0 {
		return nil
	}
	budget := rate.NewLimiter(rate.Limit(float64(bytesPerHour)/time.Hour.Seconds()), int(min(bytesPerHour, math.MaxInt)))
	return &Fallback{keeper: k, horizon: horizon, budget: budget, slots: semaphore.NewWeighted(maxKeeping)}
}

// keepFallback is one round. It ends at the first error, and the next round goes on from there.
func (s *Prefetcher) keepFallback(ctx context.Context, video model.VideoID, from []key) error {
	ctx, cancel := context.WithTimeout(ctx, roundTime)
	defer cancel()
	m, err := s.ports.Manifests.Manifest(ctx, video)
	if err != nil || m.Live {
		return err
	}

	f := s.cfg.Fallback
	fetches, untilError := errgroup.WithContext(ctx) // an error must not cancel the more urgent fetches before it
	fetches.SetLimit(maxKeepingPerVideo)
	for _, b := range planFallback(m, from, f.horizon) {
		if f.keeper.Kept(b) {
			continue
		}
		if err := f.budget.WaitN(untilError, int(b.Size)); err != nil {
			return cmp.Or(fetches.Wait(), err)
		}
		fetches.Go(func() error { return s.keep(ctx, b) })
	}
	return fetches.Wait()
}

func (s *Prefetcher) keep(ctx context.Context, b model.Blob) error {
	f := s.cfg.Fallback
	if err := f.slots.Acquire(ctx, 1); err != nil {
		return err
	}
	defer f.slots.Release(1)

	if err := f.keeper.Keep(ctx, b); err != nil {
		return err
	}
	s.metrics.fallback.Add(float64(b.Size))
	return nil
}
