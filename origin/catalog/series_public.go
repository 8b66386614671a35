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
	var wanted []match
	for _, m := range all[id] {
		if m.shown {
			wanted = append(wanted, match{id: m.id})
		}
	}
	out := model.PublicSeries{ID: id, Title: s.Title, Description: s.Description, Visibility: s.Visibility, Trailer: s.Trailer}
	gates := map[string]int{"": -1}
	var sites siteUnion
	for some := range slices.Chunk(wanted, MaxPage) {
		videos, err := c.briefs(some)
		if err != nil {
			return out, fault.Wrap(op, err)
		}
		for _, v := range videos {
			if !v.Playable && !announced(v) || v.Series != id {
				continue
			}
			if out.More = len(out.Episodes) == model.MaxEpisodes; out.More {
				return out, nil
			}
			if err := sites.add(ctx, c, v); err != nil {
				return out, fault.Wrap(op, err)
			}
			out.Sites = sites.all
			if _, known := gates[string(v.Gate)]; !known {
				gates[string(v.Gate)], out.Gates = len(out.Gates), append(out.Gates, v.Gate)
			}
			out.Episodes = append(out.Episodes, c.episode(ctx, v, gates[string(v.Gate)]))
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

// episode describes a video, which has no manifest, for the page of its series.
func (c *Catalog) episode(ctx context.Context, v model.Video, gate int) model.Episode {
	e := model.Episode{ID: v.ID, Title: v.Title, Gate: gate, Listed: v.Listed,
		HasPoster: v.Poster != nil || v.Playable || v.State == model.Packaged && len(v.Gate) > 0}
	if !v.Playable {
		e.Upcoming = &model.Upcoming{At: v.PublishAt}
	}
	if v.Source != nil {
		e.Duration = v.Source.Duration
	} else if p, err := c.Pictures(ctx, v.ID); err == nil { // the page works without a length
		e.Duration = p.Duration
	}
	return e
}
