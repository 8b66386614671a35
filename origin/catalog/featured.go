package catalog

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Featured is the series or the video that a checkout shows. Its Count is 0 if there is none.
type Featured struct {
	Title    string
	IsSeries bool
	Count    int // published and announced videos
	Duration time.Duration
	// Series has the page to go back to. If it is empty, Video has.
	Series    model.SeriesID
	Video     model.VideoID
	HasPoster bool            // Series has a cover, or else Video has a poster
	IsBlurred bool            // that picture is
	Upcoming  *model.Upcoming // of a video that is sold by itself
}

// Featured returns what the buyer of a pass is about to buy: the series or the video that they come from, if the pass
// counts for it, or else the pass's only series or video. It reveals no more than the page that they come from.
func (c *Catalog) Featured(ctx context.Context, pass model.TokenRef, from model.PromotedOn) (Featured, error) {
	if err := c.index.wait(); err != nil {
		return Featured{}, fault.Wrap("origin/catalog.Featured", err)
	}

	visible := slices.DeleteFunc(c.Gated(), func(v Gated) bool { return !v.Visible || v.Test })
	sold := c.soldWith(pass, visible)
	if len(sold) == 0 {
		return Featured{}, nil
	}
	sellsSeries := func(id model.SeriesID) bool {
		return id != "" && slices.ContainsFunc(sold, func(v Gated) bool { return v.Series == id })
	}

	if sellsSeries(from.Series) {
		return c.featuredSeries(ctx, from.Series)
	}

	if i := slices.IndexFunc(visible, func(v Gated) bool { return v.ID == from.Video }); i >= 0 {
		isSold := slices.ContainsFunc(sold, func(v Gated) bool { return v.ID == from.Video })
		if isSold || sellsSeries(visible[i].Series) {
			return c.featuredFrom(ctx, visible[i], isSold)
		}
	}

	// Anybody can find a listed video, and what that leads to.
	series := sold[0].Series
	isOneSeries := series != "" && !slices.ContainsFunc(sold, func(v Gated) bool { return v.Series != series })
	if len(sold) == 1 && sold[0].Listed {
		return c.featuredFrom(ctx, sold[0], true)
	}
	for _, v := range slices.Backward(visible) {
		if isOneSeries && v.Series == series && v.Listed {
			return c.featuredFrom(ctx, v, false)
		}
	}
	return Featured{}, nil
}

// soldWith returns the videos whose gates name a pass.
func (c *Catalog) soldWith(pass model.TokenRef, videos []Gated) (sold []Gated) {
	names := map[string]bool{} // by gate, which most videos share
	for _, v := range videos {
		if _, isKnown := names[string(v.Gate)]; !isKnown {
			names[string(v.Gate)] = slices.Contains(c.Parsed(v.Gate).Rule.Contracts(), pass)
		}
		if names[string(v.Gate)] {
			sold = append(sold, v)
		}
	}
	return sold
}

func (c *Catalog) featuredSeries(ctx context.Context, id model.SeriesID) (Featured, error) {
	s, err := c.PublicSeries(ctx, id)
	if err != nil {
		return Featured{}, err
	}

	out := Featured{Title: s.Title, IsSeries: true, Count: len(s.Episodes), Series: id}
	out.HasPoster = s.Cover.Video != ""
	out.IsBlurred = s.Cover.Blurred
	for _, e := range s.Episodes {
		out.Duration += e.Duration
	}
	return out, nil
}

// featuredFrom returns a video's series if the video names it. Otherwise it returns the video, if orItself is set.
func (c *Catalog) featuredFrom(ctx context.Context, v Gated, orItself bool) (out Featured, _ error) {
	placed, err := c.InCourseOrder(ctx, []Gated{v})
	if err != nil {
		return out, err
	}
	found, err := c.briefs([]match{{id: v.ID}})
	if err != nil || len(found) == 0 { // it was just deleted
		return out, err
	}
	episode := c.episode(ctx, found[0], -1, 1)

	switch course := placed[0].Course; {
	case course.Linked:
		return c.featuredSeries(ctx, course.Series)
	case course.Title != "":
		out, err = c.featuredSeries(ctx, course.Series)
		out.Series = ""
	case orItself:
		out = Featured{Title: v.Title, Count: 1, Duration: episode.Duration, Upcoming: episode.Upcoming}
	}

	out.Video = v.ID
	out.HasPoster = episode.HasPoster
	out.IsBlurred = episode.Blurred
	return out, err
}
