// Package series groups related videos, such as the lessons of a course. A series has an order, and can have a
// gate, which applies to all its videos but the free ones, including those added later. A change of the gate reaches
// every video even if the origin restarts midway.
package series

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

const (
	// together is how many videos are changed at a time. Their writes share an fsync.
	together = 16
	// retryEvery is the time between two attempts to give a gate to the videos that missed it.
	retryEvery = 10 * time.Second
	// idChars is the length of an id, in characters of 5 random bits.
	idChars = 16
)

// Store stores series; *catalog.Catalog implements it.
type Store interface {
	PutSeries(ctx context.Context, s model.Series) (model.Series, error)
	GetSeries(ctx context.Context, id model.SeriesID) (model.Series, error)
	AllSeries(ctx context.Context) ([]model.Series, error)
	DeleteSeries(ctx context.Context, id model.SeriesID) error
	// InSeries returns the videos of a series, without manifests.
	InSeries(ctx context.Context, id model.SeriesID) ([]model.Video, error)
	// Order returns all videos of a series in order, and when the last of them joined it.
	Order(s model.Series) ([]model.VideoID, time.Time, error)
	// MissingGate returns those of the series that have a gate, and a video with another one.
	MissingGate(all []model.Series) []model.Series
}

// Videos changes videos; *video.Videos implements it.
type Videos interface {
	SetGate(ctx context.Context, id model.VideoID, gate json.RawMessage) (model.Video, error)
	Edit(ctx context.Context, id model.VideoID, e model.VideoEdit) (model.Video, error)
}

// Service manages the series of an origin. It is safe for concurrent use.
type Service struct {
	Store
	videos Videos
	log    *zap.Logger
	missed chan struct{} // capacity 1; has a value if a video may not have the gate of its series

	writing sync.Mutex // held from reading a series to storing it, so that concurrent changes are all kept
}

// New makes the series of an origin. Run must run.
func New(store Store, videos Videos, log *zap.Logger) *Service {
	s := &Service{Store: store, videos: videos, log: log.Named("series"), missed: make(chan struct{}, 1)}
	s.missed <- struct{}{} // look once at the start
	return s
}

// Run gives videos the gate of their series if they missed it, until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-s.missed:
		}
		for s.enforceAll(ctx) != nil && ctx.Err() == nil {
			select {
			case <-ctx.Done():
			case <-time.After(retryEvery):
			}
		}
	}
}

func (s *Service) enforceAll(ctx context.Context) error {
	all, err := s.AllSeries(ctx)
	for _, one := range s.MissingGate(all) {
		if err == nil {
			err = s.enforce(ctx, one)
		}
	}
	if err != nil && ctx.Err() == nil {
		s.log.Warn("series gate not applied to all videos", zap.Error(err))
	}
	return err
}

// enforce gives the videos of a series its gate, except the free ones.
func (s *Service) enforce(ctx context.Context, one model.Series) error {
	if len(one.Gate) == 0 {
		return nil
	}
	return s.each(ctx, one.ID, func(ctx context.Context, v model.Video) error {
		// A gate that waits for a new file is not set again, or cancelling that file would open the old one.
		isWaiting := v.NextGate != nil && bytes.Equal(v.NextGate.Gate, one.Gate)
		hasNoOther := v.NextGate == nil || len(v.NextGate.Gate) == 0
		if v.IsFree() || isWaiting || (hasNoOther && bytes.Equal(v.Gate, one.Gate)) {
			return nil
		}
		_, err := s.videos.SetGate(ctx, v.ID, one.Gate)
		return err
	})
}

// each changes the videos of a series, several at a time.
func (s *Service) each(ctx context.Context, id model.SeriesID, change func(context.Context, model.Video) error) error {
	videos, err := s.InSeries(ctx, id)
	if err != nil {
		return err
	}
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(together)
	for _, v := range videos {
		g.Go(func() error {
			if err := change(ctx, v); err != nil && fault.KindOf(err) != fault.NotFound { // just deleted
				return err
			}
			return nil
		})
	}
	return g.Wait()
}

// Create makes a series. The caller has validated it.
func (s *Service) Create(ctx context.Context, one model.Series) (model.Series, error) {
	one.ID = model.SeriesID(strings.ToLower(rand.Text()[:idChars]))
	one.DefaultVisibility = one.Visibility == ""
	return s.PutSeries(ctx, withVisibility(one))
}

// withVisibility applies the default visibility. Without a gate that protects all videos, a series may be a folder of
// videos for different people, whose links must not lead to each other.
func withVisibility(one model.Series) model.Series {
	switch {
	case !one.DefaultVisibility:
	case len(one.Gate) == 0 || gate.IsPublic(one.Gate):
		one.Visibility = model.SeriesByLink
	default:
		one.Visibility = model.SeriesByEpisodes
	}
	return one
}

// Change edits a series, and gives its gate to all its videos. If that fails for some of them, Run
// goes on with it, and the error says so.
func (s *Service) Change(ctx context.Context, id model.SeriesID, edit func(*model.Series) error) (model.Series, error) {
	const op = "origin/catalog/series.Change"
	s.writing.Lock()
	one, err := s.GetSeries(ctx, id)
	if err == nil {
		err = edit(&one)
	}
	if err == nil {
		one, err = s.PutSeries(ctx, withVisibility(one))
	}
	s.writing.Unlock()
	if err != nil {
		return one, fault.Wrap(op, err)
	}
	if err := s.enforce(ctx, one); err != nil {
		s.Recheck()
		return one, fault.New(op, fault.Unavailable, "the new gate has not reached all videos yet and will be retried: %w", err)
	}
	return one, nil
}

// Recheck makes Run compare the gates of all videos with those of their series. Call it after a video has joined one: the
// gate may have changed at the same moment.
func (s *Service) Recheck() {
	select {
	case s.missed <- struct{}{}:
	default:
	}
}

// Delete deletes a series. Its videos stay, with their gates.
func (s *Service) Delete(ctx context.Context, id model.SeriesID) error {
	const op = "origin/catalog/series.Delete"
	if _, err := s.GetSeries(ctx, id); err != nil {
		return fault.Wrap(op, err)
	}
	var none model.SeriesID
	err := s.each(ctx, id, func(ctx context.Context, v model.Video) error {
		_, err := s.videos.Edit(ctx, v.ID, model.VideoEdit{Series: &none})
		return err
	})
	if err == nil {
		s.writing.Lock()
		defer s.writing.Unlock()
		err = s.DeleteSeries(ctx, id)
	}
	return fault.Wrap(op, err)
}

// Gate returns the gate that a video gets from a series, nil if it can have its own. An unknown series is
// Invalid.
func (s *Service) Gate(ctx context.Context, id model.SeriesID) (json.RawMessage, error) {
	const op = "origin/catalog/series.Gate"
	if id == "" {
		return nil, nil
	}
	one, err := s.GetSeries(ctx, id)
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return nil, fault.At(op, fault.Invalid, "/series", "%s", fault.Detail(err))
	}
	return one.Gate, fault.Wrap(op, err)
}
