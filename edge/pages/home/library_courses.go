package home

import (
	"cmp"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// grouping sorts the videos of a library into courses. Its zero value is empty.
type grouping struct {
	groups []*group // in the order of their first videos
	byKey  map[groupKey]*group
	added  map[model.VideoID]bool
}

// groupKey is a series, or else the pass of videos that are in none.
type groupKey struct {
	series model.SeriesID
	pass   model.TokenRef
}

type group struct {
	passName string
	videos   []model.PassVideo
}

// add adds a video that a pass opens, unless another pass has opened it.
func (g *grouping) add(p model.ManagedPass, v model.PassVideo) {
	if g.added == nil {
		g.byKey, g.added = map[groupKey]*group{}, map[model.VideoID]bool{}
	}
	if g.added[v.ID] {
		return
	}
	g.added[v.ID] = true
	key := groupKey{series: v.Course.Series}
	if key.series == "" {
		key.pass = p.Ref
	}
	if g.byKey[key] == nil {
		g.byKey[key] = &group{passName: p.Name}
		g.groups = append(g.groups, g.byKey[key])
	}
	g.byKey[key].videos = append(g.byKey[key].videos, v)
}

func (g *grouping) courses() []model.Course {
	out := make([]model.Course, len(g.groups))
	for i, one := range g.groups {
		// Two passes may open different parts of a series.
		slices.SortStableFunc(one.videos, func(a, b model.PassVideo) int { return cmp.Compare(a.Course.Position, b.Course.Position) })
		first := one.videos[0].Course
		out[i] = model.Course{Title: cmp.Or(first.Title, one.passName), InOrder: first.Series != "", ByCard: first.ByCard}
		for _, v := range one.videos {
			out[i].Episodes = append(out[i].Episodes, v.Episode)
			out[i].Positions = append(out[i].Positions, v.Course.Position)
			if v.Course.Linked {
				out[i].Series = v.Course.Series
			}
		}
	}
	return out
}
