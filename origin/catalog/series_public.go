package catalog

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// PublicSeries returns what edges may know about a series: its published and announced videos, and no drafts.
func (c *Catalog) PublicSeries(ctx context.Context, id model.SeriesID) (model.PublicSeries, error) {
	const op = "origin/catalog.PublicSeries"
	s, err := c.GetSeries(ctx, id)
	if err != nil {
		return model.PublicSeries{}, fault.Wrap(op, err)
	}
	all, err := c.members(s)
	if err != nil {
		return model.PublicSeries{}, fault.Wrap(op, err)
	}
	videos, err := c.shownOf(id, all[id])
	if err != nil {
		return model.PublicSeries{}, fault.Wrap(op, err)
	}

	out := model.PublicSeries{ID: id, Title: s.Title, Description: s.Description, Visibility: s.Visibility, Trailer: s.Trailer}
	if len(videos) > model.MaxEpisodes {
		out.More = true
		videos = videos[:model.MaxEpisodes]
	}

	out.ByCard = c.isCourse(id)
	gates := map[string]int{"": -1}
	var sites siteUnion
	for _, v := range videos {
		if err := sites.add(ctx, c, v); err != nil {
			return out, fault.Wrap(op, err)
		}
		if _, known := gates[string(v.Gate)]; !known {
			gates[string(v.Gate)], out.Gates = len(out.Gates), append(out.Gates, v.Gate)
		}
		out.Episodes = append(out.Episodes, c.episode(ctx, v, gates[string(v.Gate)], len(videos)))
	}
	out.Sites = sites.all

	out.Cover, err = c.cover(ctx, s.Trailer, videos)
	return out, fault.Wrap(op, err)
}

// shownOf reads the published and announced members of a series, in order. It stops after model.MaxEpisodes+1.
func (c *Catalog) shownOf(series model.SeriesID, members []member) ([]model.Video, error) {
	var ids []model.VideoID
	for _, m := range members {
		if m.shown {
			ids = append(ids, m.id)
		}
	}

	videos, err := c.shownAmong(ids)
	return slices.DeleteFunc(videos, func(v model.Video) bool { return v.Series != series }), err
}

// shownAmong reads those of the videos that are published or announced, without manifests. It stops after
// model.MaxEpisodes+1.
func (c *Catalog) shownAmong(ids []model.VideoID) (out []model.Video, _ error) {
	for some := range slices.Chunk(ids, MaxPage) {
		wanted := make([]match, len(some))
		for i, id := range some {
			wanted[i].id = id
		}
		videos, err := c.briefs(wanted)
		if err != nil {
			return nil, err
		}

		for _, v := range videos {
			if v.Playable || announced(v) {
				out = append(out, v)
			}
			if len(out) > model.MaxEpisodes {
				return out, nil
			}
		}
	}
	return out, nil
}

// maxSeriesSiteBytes limits the sites of a series to what one video can have, because a header names them all.
const maxSeriesSiteBytes = 12 << 10

// siteUnion collects the sites that may show some videos.
type siteUnion struct {
	all      []model.Site
	bytes    int
	creators []string // whose common sites are among them
}

func (u *siteUnion) add(ctx context.Context, c *Catalog, v model.Video) error {
	sites := v.Sites
	if !slices.Contains(u.creators, v.Creator) {
		common, err := c.CommonSites(ctx, v.Creator)
		if err != nil {
			return err
		}
		sites, u.creators = slices.Concat(common, sites), append(u.creators, v.Creator)
	}
	for _, one := range sites {
		if u.bytes+len(one) < maxSeriesSiteBytes && !slices.Contains(u.all, one) {
			u.all = append(u.all, one)
			u.bytes += len(one) + len(" ")
		}
	}
	return nil
}
