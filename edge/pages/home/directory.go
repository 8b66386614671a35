package home

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxSeries and maxAnnounced limit the caches. A series of model.MaxEpisodes takes some 200 KB.
	maxSeries    = 512
	maxAnnounced = 1024
)

// Source reads from the origins. An *edge/content/upstream.Client implements it.
type Source interface {
	Series(ctx context.Context, id model.SeriesID, older bool) (*model.PublicSeries, error)
	Announcement(ctx context.Context, id model.VideoID, older bool) (*model.PublicVideo, error)
}

// Directory caches series and announced videos, so that the origins' work does not grow with viewers. Its results
// are shared: do not modify them. Safe for concurrent use.
type Directory struct {
	series    *lookup[model.SeriesID, model.PublicSeries]
	announced *lookup[model.VideoID, model.PublicVideo]
}

// NewDirectory returns an empty Directory.
func NewDirectory(s Source) *Directory {
	return &Directory{newLookup("series", maxSeries, s.Series), newLookup("video", maxAnnounced, s.Announcement)}
}

// Changed reports that the catalog of an origin has changed: the next callers get new facts.
func (d *Directory) Changed() {
	d.series.clear()
	d.announced.clear()
}

// Series returns a series, or fails with NotFound.
func (d *Directory) Series(ctx context.Context, id model.SeriesID) (*model.PublicSeries, error) {
	s, err := d.series.get(ctx, id)
	return s, fault.Wrap("edge/pages/home.Series", err)
}

// Announcement returns an announced video, or fails with NotFound.
func (d *Directory) Announcement(ctx context.Context, id model.VideoID) (*model.PublicVideo, error) {
	v, err := d.announced.get(ctx, id)
	return v, fault.Wrap("edge/pages/home.Announcement", err)
}

// SeenFrom returns what a viewer of one video may know about its series, nil for nothing. A viewer who has the
// series' link may know everything. Otherwise the result may lack the id and the unlisted episodes.
func SeenFrom(s *model.PublicSeries, video model.VideoID, hasLink bool) *model.PublicSeries {
	at := slices.IndexFunc(s.Episodes, func(e model.Episode) bool { return e.ID == video })
	unlisted := func(e model.Episode) bool { return !e.Listed }
	if at < 0 || (!hasLink && !s.Visibility.Named()) {
		return nil
	}
	// Strangers find the series' trailer through each listed episode.
	hasListed := slices.ContainsFunc(s.Episodes, func(e model.Episode) bool { return e.Listed })
	isFindable := s.Episodes[at].Listed || (s.Trailer == video && hasListed)
	if hasLink || s.Visibility.LinksFrom(isFindable, s.More || slices.ContainsFunc(s.Episodes, unlisted)) {
		return s
	}
	isHidden := func(e model.Episode) bool { return !e.Listed && e.ID != video }
	shown := slices.DeleteFunc(slices.Clone(s.Episodes), isHidden)
	return &model.PublicSeries{Title: s.Title, ByCard: s.ByCard, Gates: s.Gates, Episodes: shown}
}
