package catalog

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// member is a video of a series, as the index has it.
type member struct {
	id     model.VideoID
	joined time.Time // zero if a release without an order put it there
	// shown is true if the series' page has the video, or will as soon as it is ready.
	shown bool
	// listed is true if the home page lists the video, or will once it is published.
	listed, published bool
}

// members returns the videos of each series, in order. It reads nothing from disk.
func (c *Catalog) members(all ...model.Series) (map[model.SeriesID][]member, error) {
	if err := c.index.wait(); err != nil {
		return nil, err
	}
	out := make(map[model.SeriesID][]member, len(all))
	for _, s := range all {
		out[s.ID] = nil
	}
	c.index.mu.RLock()
	for _, e := range slices.Backward(c.index.newest) {
		if list, wanted := out[e.Series]; wanted && e.Replaces == nil {
			published := e.State == model.Published
			out[e.Series] = append(list, member{id: e.ID, joined: e.JoinedAt,
				shown: published || e.Publish || e.Announce || e.Show.Open(), listed: e.Listed, published: published})
		}
	}
	c.index.mu.RUnlock()
	for _, s := range all {
		sortMembers(s, out[s.ID])
	}
	return out, nil
}

// sortMembers puts videos, which are given oldest first, into the order of their series.
func sortMembers(s model.Series, members []member) {
	places := make(map[model.VideoID]int, len(s.Videos))
	for i, id := range s.Videos {
		places[id] = i
	}
	place := func(m member) int {
		if i, ok := places[m.id]; ok && !m.joined.After(s.OrderedAt) { // otherwise it has left and joined again
			return i
		}
		return len(s.Videos)
	}
	slices.SortStableFunc(members, func(a, b member) int { return cmp.Or(cmp.Compare(place(a), place(b)), a.joined.Compare(b.joined)) })
}

// Order returns all videos of a series in order, and when the last of them joined it.
func (c *Catalog) Order(s model.Series) (ids []model.VideoID, joined time.Time, err error) {
	all, err := c.members(s)
	for _, m := range all[s.ID] {
		if ids = append(ids, m.id); m.joined.After(joined) {
			joined = m.joined
		}
	}
	return ids, joined, fault.Wrap("origin/catalog.Order", err)
}

// SeriesPlaces returns where the given listed videos stand in their series. It leaves out those that do not name one.
func (c *Catalog) SeriesPlaces(ctx context.Context, videos []model.ListedVideo) (map[model.VideoID]*model.SeriesPlace, error) {
	const op = "origin/catalog.SeriesPlaces"
	wanted := map[model.SeriesID]bool{}
	c.index.mu.RLock()
	for _, v := range videos {
		if e := c.index.byID[v.ID]; e != nil && e.Series != "" {
			wanted[e.Series] = true
		}
	}
	c.index.mu.RUnlock()
	var named []model.Series
	for id := range wanted {
		switch s, err := c.GetSeries(ctx, id); {
		case err == nil && s.Visibility.Named():
			named = append(named, s)
		case err != nil && fault.KindOf(err) != fault.NotFound:
			return nil, fault.Wrap(op, err)
		}
	}
	all, err := c.members(named...)
	out := map[model.VideoID]*model.SeriesPlace{}
	for _, s := range named {
		place := model.SeriesPlace{Title: s.Title}
		if s.Visibility.LinksFrom(true, slices.ContainsFunc(all[s.ID], func(m member) bool { return m.shown && !m.listed })) {
			place.ID = s.ID
		}
		for _, m := range all[s.ID] {
			if m.listed && m.published {
				place.First, place.Position = cmp.Or(place.First, m.id), place.Position+1
				out[m.id] = new(place)
			}
		}
	}
	return out, fault.Wrap(op, err)
}
