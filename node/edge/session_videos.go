package edge

import (
	"context"

	"github.com/streamgate/streamgate/edge/content/metadata"
	"github.com/streamgate/streamgate/edge/pages/home"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// publicVideos implements actors/session.Videos. Only sessions take an announcement for a video. Playback and leases
// use the facts of published videos, so a waiting session gets nothing, not even a rehearsal.
type publicVideos struct {
	videos    *metadata.Facts
	announced *home.Directory // nil if there are no announcements
}

func (p publicVideos) Facts(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	v, unpublished := p.videos.Video(ctx, id)
	if unpublished == nil {
		return *v, nil
	}
	if fault.KindOf(unpublished) != fault.NotFound || p.announced == nil || id.IsPreview() {
		return model.PublicVideo{}, unpublished
	}
	v, err := p.announced.Announcement(ctx, id)
	switch {
	case err != nil:
		return model.PublicVideo{}, err
	case len(v.Gate) == 0: // nobody can be admitted yet
		return model.PublicVideo{}, unpublished
	}
	announced := *v
	announced.Manifest = &model.Manifest{Cut: v.Upcoming.File}
	return announced, nil
}
