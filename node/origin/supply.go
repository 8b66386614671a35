package origin

import (
	"context"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog/trailer"
	"github.com/streamgate/streamgate/origin/ingest/excerpt"
	"github.com/streamgate/streamgate/origin/ingest/fetch"
	"github.com/streamgate/streamgate/origin/media/remux"
)

// buildSupply builds the parts that get files without an upload, and the trailers that are made of such files.
func (r *role) buildSupply() error {
	networks, err := r.Conf.Origin.FetchPrefixes()
	if err != nil {
		return err
	}
	r.fetcher = fetch.New(fetch.Config{Networks: networks}, r.uploads, r.addresses)
	r.excerpts = excerpt.New(excerpt.Parts{Catalog: r.catalog, Videos: r.videos, Content: r.pipeline, Uploads: r.uploads,
		Files: remux.Source{Keys: r.keys, Blocks: r.store}})
	r.trailers = trailer.New(r.catalog, videosToFollow{r.videos, videos{r}}, r.series, r.Log)
	r.parts.AddService("trailers", r.trailers.Run)
	return nil
}

// supplier implements actors/video.Supplier. Its parts need the videos, so they are built after them.
type supplier struct{ *role }

func (s supplier) Supply(ctx context.Context, v model.Video) error {
	if v.Excerpt != nil {
		return s.excerpts.Supply(ctx, v)
	}
	return s.fetcher.Supply(ctx, v)
}

// videosToFollow implements origin/catalog/trailer.Videos. A deletion also ends previews, as a creator's does.
type videosToFollow struct {
	trailer.Videos
	creators videos
}

func (v videosToFollow) Delete(ctx context.Context, id model.VideoID) error {
	return v.creators.Delete(ctx, id)
}

func (v videosToFollow) MoveToTrash(ctx context.Context, id model.VideoID) error {
	return v.creators.MoveToTrash(ctx, id)
}
