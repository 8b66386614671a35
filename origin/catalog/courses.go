package catalog

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Placed is a video with its place in its series.
type Placed struct {
	Gated
	Course model.CoursePlace
}

// InCourseOrder sorts videos, which are given newest first, as a viewer begins them: the series from the oldest, each in
// its order, and then the other videos, newest first.
func (c *Catalog) InCourseOrder(ctx context.Context, videos []Gated) ([]Placed, error) {
	const op = "origin/catalog.InCourseOrder"
	left := make(map[model.VideoID]Gated, len(videos))
	known := map[model.SeriesID]bool{"": true}
	var series []model.Series
	for _, v := range videos {
		left[v.ID] = v
		if known[v.Series] {
			continue
		}
		known[v.Series] = true
		switch s, err := c.GetSeries(ctx, v.Series); {
		case err == nil:
			series = append(series, s)
		case fault.KindOf(err) != fault.NotFound:
			return nil, fault.Wrap(op, err)
		}
	}
	slices.SortStableFunc(series, func(a, b model.Series) int { return a.CreatedAt.Compare(b.CreatedAt) })
	members, err := c.members(series...)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}

	out := make([]Placed, 0, len(videos))
	for _, s := range series {
		hasUnlisted := slices.ContainsFunc(members[s.ID], func(m member) bool { return m.shown && !m.listed })
		isCourse := c.isCourse(s.ID)
		position := 1
		for _, m := range members[s.ID] {
			at := position
			if m.shown {
				position++
			}

			v, wanted := left[m.id]
			if !wanted {
				continue
			}
			place := model.CoursePlace{Series: s.ID, Linked: s.Visibility.LinksFrom(m.listed, hasUnlisted), Position: at}
			place.ByCard = isCourse
			if s.Visibility.Named() {
				place.Title = s.Title
			}
			out = append(out, Placed{v, place})
			delete(left, m.id)
		}
	}
	for _, v := range videos {
		if _, isSingle := left[v.ID]; isSingle {
			out = append(out, Placed{Gated: v})
		}
	}
	return out, nil
}

// PassVideos describes the first model.MaxPassVideos of some videos, as far as they are published or announced.
func (c *Catalog) PassVideos(ctx context.Context, videos []Placed) (model.PassVideos, error) {
	out := model.PassVideos{More: len(videos) > model.MaxPassVideos}
	places, gates := map[model.VideoID]Placed{}, map[string]int{}
	var wanted []match
	for _, v := range videos[:min(len(videos), model.MaxPassVideos)] {
		places[v.ID] = v
		wanted = append(wanted, match{id: v.ID})
	}
	for some := range slices.Chunk(wanted, MaxPage) {
		briefs, err := c.briefs(some)
		if err != nil {
			return out, fault.Wrap("origin/catalog.PassVideos", err)
		}
		for _, v := range briefs {
			if len(v.Gate) == 0 || (!v.Playable && !announced(v)) {
				continue
			}
			episode := c.episode(ctx, v, -1, len(wanted))
			if v.IsFree() { // a library has it for those whom its series admits
				v.Gate = places[v.ID].Gate
			}
			if _, known := gates[string(v.Gate)]; !known {
				gates[string(v.Gate)] = len(out.Gates)
				out.Gates = append(out.Gates, v.Gate)
			}
			episode.Gate = gates[string(v.Gate)]
			out.Videos = append(out.Videos, model.PassVideo{Episode: episode, Course: places[v.ID].Course})
		}
	}
	return out, nil
}
