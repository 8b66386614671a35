// Package trailer gives gated videos and series a public video that strangers can watch instead.
//
// A trailer is a video of its own, with its own keys. One that is made from a film's first minutes is an opening, and
// follows that film: it has the film's sites, is published only while viewers can find the film and it is in use, and is
// deleted with the film, or with any of the footage that it shows. Run restores that after any change, also after a crash.
package trailer

import (
	"context"
	"encoding/json"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/origin/catalog"
)

// Catalog reads videos; *catalog.Catalog implements it.
type Catalog interface {
	// Has also finds a video in the trash.
	Has(id model.VideoID) bool
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	Openings() ([]catalog.Opening, error)
	Feed() *catalog.Feed
}

// Videos changes videos; *video.Videos implements it.
type Videos interface {
	Edit(ctx context.Context, id model.VideoID, e model.VideoEdit) (model.Video, error)
	SetPublish(ctx context.Context, id model.VideoID, publish bool) (model.Video, error)
	SetSites(ctx context.Context, id model.VideoID, sites []model.Site) (model.Video, error)
	Delete(ctx context.Context, id model.VideoID) error
	MoveToTrash(ctx context.Context, id model.VideoID) error
}

// Series reads and changes series; *series.Service implements it.
type Series interface {
	GetSeries(ctx context.Context, id model.SeriesID) (model.Series, error)
	Change(ctx context.Context, id model.SeriesID, edit func(*model.Series) error) (model.Series, error)
}

// Service manages the trailers of an origin. It is safe for concurrent use.
type Service struct {
	catalog Catalog
	videos  Videos
	series  Series
	log     *zap.Logger
	changed chan struct{} // capacity 1; has a value after a change that the catalog's feed does not have
}

// New makes a Service. Run must run.
func New(c Catalog, videos Videos, series Series, log *zap.Logger) *Service {
	return &Service{catalog: c, videos: videos, series: series, log: log.Named("trailer"), changed: make(chan struct{}, 1)}
}

// Check returns why a video cannot be the trailer of a video or a series of a creator, or nil.
func (s *Service) Check(ctx context.Context, id model.VideoID, creator string, of model.VideoID, in model.SeriesID) error {
	const op, field = "origin/catalog/trailer.Check", "/trailer"
	v, err := s.catalog.Get(ctx, id)
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return err
	}
	switch {
	case err != nil || v.Replaces != nil || v.Creator != creator:
		return fault.At(op, fault.Invalid, field, "no video %.80q at this origin", string(id))
	case id == of:
		return fault.At(op, fault.Invalid, field, "a video cannot be its own trailer")
	case !gate.IsPublic(v.Gate):
		return fault.At(op, fault.Invalid, field, "the trailer must be a public video: choose one that everybody may watch")
	case v.Publish || !v.PublishAt.IsZero():
		return nil
	case v.TrailerOf == "":
		return fault.At(op, fault.Invalid, field, "the trailer is not published: publish it first")
	}
	film, err := s.catalog.Get(ctx, v.TrailerOf)
	if err == nil && film.ID != of && (in == "" || film.Series != in) {
		return fault.At(op, fault.Invalid, field, "that trailer is the opening of another video, and is not published")
	}
	return err
}

// Draft returns the video that is to be a film's opening, without its excerpt.
func Draft(film model.Video, title string) model.Video {
	return model.Video{Title: title, Gate: json.RawMessage(model.PublicGate), TrailerOf: film.ID}
}

// Use makes a new opening the trailer of its film. It replaces the film's previous opening, also in the film's series.
func (s *Service) Use(ctx context.Context, film model.Video, opening model.VideoID) error {
	defer s.Recheck()
	if _, err := s.videos.Edit(ctx, film.ID, model.VideoEdit{Trailer: &opening}); err != nil {
		return err
	}
	if previous, err := s.catalog.Get(ctx, film.Trailer); err != nil || previous.TrailerOf != film.ID {
		return ignoreMissing(err)
	}
	if err := s.replaceInSeries(ctx, film.Series, film.Trailer, opening); err != nil {
		return err
	}
	return ignoreMissing(s.videos.Delete(ctx, film.Trailer))
}

// PrepareToPublish makes a creator's wish for a video last, if it is an opening. To stay unpublished, it stops being
// the trailer. It cannot be published before its film.
func (s *Service) PrepareToPublish(ctx context.Context, v model.Video, publish bool) error {
	if v.TrailerOf == "" {
		return nil
	}
	if publish {
		return s.checkWanted(ctx, v.ID)
	}
	film, err := s.catalog.Get(ctx, v.TrailerOf)
	if err == nil && film.Trailer == v.ID {
		_, err = s.videos.Edit(ctx, film.ID, model.VideoEdit{Trailer: new(model.VideoID)})
	}
	if err != nil {
		return ignoreMissing(err)
	}
	return s.replaceInSeries(ctx, film.Series, v.ID, "")
}

func (s *Service) checkWanted(ctx context.Context, id model.VideoID) error {
	all, err := s.catalog.Openings()
	for _, o := range all {
		if o.ID != id {
			continue
		}
		if wanted, err := s.isWanted(ctx, o); err != nil || wanted {
			return err
		}
		if o.Footage != catalog.FootageKept {
			return fault.New("origin/catalog/trailer.PrepareToPublish", fault.Conflict, "video %s has another file now: make its trailer again", o.Film.ID)
		}
		return fault.New("origin/catalog/trailer.PrepareToPublish", fault.Conflict,
			"this is the opening of video %s: it is published while it is that video's trailer, and that video is published or announced", o.Film.ID)
	}
	return err
}

func (s *Service) replaceInSeries(ctx context.Context, id model.SeriesID, previous, next model.VideoID) error {
	if used, err := s.isTrailerOf(ctx, id, previous); err != nil || !used {
		return err
	}
	_, err := s.series.Change(ctx, id, func(one *model.Series) error {
		one.Trailer = next
		return nil
	})
	return err
}

func (s *Service) isTrailerOf(ctx context.Context, id model.SeriesID, video model.VideoID) (bool, error) {
	if id == "" {
		return false, nil
	}
	one, err := s.series.GetSeries(ctx, id)
	return one.Trailer == video, ignoreMissing(err)
}

func ignoreMissing(err error) error {
	if fault.KindOf(err) == fault.NotFound {
		return nil
	}
	return err
}
