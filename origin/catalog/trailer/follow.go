package trailer

import (
	"context"
	"errors"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/catalog"
)

const (
	// minPause is the time between two rounds, each of which scans the index of all videos.
	minPause = 250 * time.Millisecond
	// retryAfter is the time until a round that failed is repeated.
	retryAfter = 10 * time.Second
)

// Recheck makes Run compare all openings with their films. Call it after a change that edges do not hear of.
func (s *Service) Recheck() {
	select {
	case s.changed <- struct{}{}:
	default:
	}
}

// Run makes the openings follow their films, until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	for ctx.Err() == nil {
		published := s.catalog.Feed().Changed()
		var retry <-chan time.Time
		if err := s.Follow(ctx); err != nil && ctx.Err() == nil {
			s.log.Warn("trailers not updated yet", zap.Error(err))
			retry = time.After(retryAfter)
		}
		pause := time.After(minPause)
		select {
		case <-ctx.Done():
		case <-published:
		case <-s.changed:
		case <-retry:
		}
		select {
		case <-ctx.Done():
		case <-pause:
		}
	}
	return nil
}

// Follow does one round of Run.
func (s *Service) Follow(ctx context.Context) error {
	all, err := s.catalog.Openings()
	for _, o := range all {
		err = errors.Join(err, ignoreMissing(s.follow(ctx, o)))
	}
	return err
}

func (s *Service) follow(ctx context.Context, o catalog.Opening) error {
	if o.Film.Missing {
		_, err := s.catalog.Get(ctx, o.Film.ID)
		if fault.KindOf(err) != fault.NotFound { // the index also lacks what it cannot read
			return err
		}
		if s.catalog.Has(o.Film.ID) {
			return s.videos.MoveToTrash(ctx, o.ID)
		}
		return s.videos.Delete(ctx, o.ID)
	}
	if o.Footage == catalog.FootageRemoved {
		return s.videos.Delete(ctx, o.ID)
	}
	if !slices.Equal(o.Sites, o.Film.Sites) {
		if _, err := s.videos.SetSites(ctx, o.ID, o.Film.Sites); err != nil {
			return err
		}
	}
	wanted, err := s.isWanted(ctx, o)
	if err == nil && wanted != o.Publish {
		_, err = s.videos.SetPublish(ctx, o.ID, wanted)
	}
	return err
}

// isWanted reports whether an opening is to be published.
func (s *Service) isWanted(ctx context.Context, o catalog.Opening) (bool, error) {
	if o.Footage != catalog.FootageKept {
		return false, nil
	}
	if !o.Film.Visible || o.Film.Trailer == o.ID {
		return o.Film.Visible, nil
	}
	return s.isTrailerOf(ctx, o.Film.Series, o.ID)
}
