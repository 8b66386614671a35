package origin

import (
	"context"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// pages implements origin/api/edgeapi.Listing and Pages: it joins what the catalog and the posters know.
type pages struct{ *role }

// Listed adds their series and audience to the videos of the home page.
func (p pages) Listed(ctx context.Context) ([]model.ListedVideo, error) {
	all, err := p.posters.Listed(ctx)
	if err != nil {
		return nil, err
	}
	places, err := p.catalog.SeriesPlaces(ctx, all)
	for i := range all {
		all[i].Series = places[all[i].ID]
		all[i].Audience = p.catalog.AudienceOf(all[i].ID)
	}
	return all, err
}

func (p pages) PublicSeries(ctx context.Context, id model.SeriesID) (model.PublicSeries, error) {
	return p.catalog.PublicSeries(ctx, id)
}

func (p pages) Pictures(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	return p.posters.Pictures(ctx, id)
}

// Announcement adds the poster that the video will have once it is published.
func (p pages) Announcement(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	v, err := p.catalog.Announcement(ctx, id)
	if err != nil || v.Poster != nil {
		return v, err
	}
	ready, err := p.posters.Unpublished(ctx, id)
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return v, err
	}
	v.Poster, v.Blurred = ready.Poster, ready.Blurred
	return v, nil
}

func (p pages) KeepPositions(positions []model.Position) error {
	isUnknown := func(one model.Position) bool {
		_, err := p.catalog.Title(one.Video)
		return err != nil
	}
	return p.stream.viewings.KeepPositions(slices.DeleteFunc(positions, isUnknown))
}

func (p pages) Positions(q model.PositionQuery) ([]model.Position, error) {
	return p.stream.viewings.Positions(q)
}

// URL returns the address of a series' page, next to the watch pages. It is empty while the cluster has no edge.
func (s seriesOfVideos) URL(id model.SeriesID) string {
	edge, ok := strings.CutSuffix(s.watchURL(""), "/watch/")
	if !ok {
		return ""
	}
	return edge + "/series/" + string(id)
}

// HomeURL returns the address of the home page. It is empty if that is off, or while the cluster has no edge.
func (c cluster) HomeURL() string {
	edge, ok := strings.CutSuffix(c.watchURL(""), "/watch/")
	if !ok || !c.Conf.Site.Home {
		return ""
	}
	return edge + "/"
}
