package catalog

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

const (
	// summaryLength is in characters: a line or two below an episode's title.
	summaryLength = 120
	// maxSummaries is the longest list whose episodes have summaries. They would double the size of a longer one.
	maxSummaries = 200
)

// episode describes a video, which has no manifest, for a list of some length.
func (c *Catalog) episode(ctx context.Context, v model.Video, gateIndex, listLength int) model.Episode {
	e := model.Episode{ID: v.ID, Title: v.Title, Gate: gateIndex, Listed: v.Listed, Duration: c.duration(ctx, v),
		Upcoming: upcoming(v), HasCaptions: hasCaptions(v)}
	e.HasPoster = v.Poster != nil || v.Playable || (v.State == model.Packaged && len(v.Gate) > 0)
	e.Blurred = e.HasPoster && c.isBlurred(v)

	if listLength <= maxSummaries {
		firstLine, _, _ := strings.Cut(strings.TrimSpace(v.Description), "\n")
		e.Summary = title.Excerpt(firstLine, summaryLength)
	}
	return e
}

// upcoming returns nil for a video that viewers can watch.
func upcoming(v model.Video) *model.Upcoming {
	if v.Playable {
		return nil
	}
	return &model.Upcoming{At: v.PublishAt, Live: v.Show.Open()}
}

// duration returns 0 if the length is not known. Pages work without it.
func (c *Catalog) duration(ctx context.Context, v model.Video) time.Duration {
	if v.Source != nil {
		return v.Source.Duration
	}
	p, _ := c.Pictures(ctx, v.ID)
	return p.Duration
}

// hasCaptions does without the manifest: until the creator changes the tracks, they are those of the file.
func hasCaptions(v model.Video) bool {
	if v.Captions != nil {
		return len(v.Captions) > 0
	}
	return v.Source != nil && len(v.Source.Captions) > 0
}

// isBlurred reports whether the poster of a video, if it has one, is its blurred frame.
func (c *Catalog) isBlurred(v model.Video) bool {
	return v.Poster == nil && !c.Storefront().SharpThumbnails && !gate.IsPublic(v.Gate)
}

// cover chooses the first poster that is not blurred, or else the first one. That of the trailer comes first, if
// viewers can see the trailer.
func (c *Catalog) cover(ctx context.Context, trailer model.VideoID, videos []model.Video) (model.Cover, error) {
	if trailer != "" {
		shown, err := c.shownAmong([]model.VideoID{trailer})
		if err != nil {
			return model.Cover{}, err
		}
		videos = slices.Concat(shown, videos)
	}

	for _, blurred := range []bool{false, true} {
		for _, v := range videos {
			if c.isBlurred(v) == blurred && c.hasPoster(ctx, v) {
				return model.Cover{Video: v.ID, Blurred: blurred}, nil
			}
		}
	}
	return model.Cover{}, nil
}

func (c *Catalog) hasPoster(ctx context.Context, v model.Video) bool {
	if v.Poster != nil {
		return true
	}
	p, _ := c.Pictures(ctx, v.ID) // pages work without a cover
	return p.Frame != nil && len(v.Gate) > 0
}
