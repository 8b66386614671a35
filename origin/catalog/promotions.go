package catalog

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/plans"
)

// product is what one offer sells: the gated episodes of a series, or videos without one that share gate and offer.
type product struct {
	series model.Series // zero for none
	// hasListed and hasUnlisted are about all episodes of the series.
	hasListed, hasUnlisted bool
	members                []member
	videos                 []Gated // in order, with the offers that they inherit; never empty
}

// shelf has all products, and the videos that viewers can come from.
type shelf struct {
	visible   []Gated // newest first
	products  []*product
	bySeries  map[model.SeriesID]*product
	byVideo   map[model.VideoID]*product
	byTrailer map[model.VideoID]*product
	// trailerUses counts the videos and series that have a trailer.
	trailerUses map[model.VideoID]int
}

// Promotions returns what a page sells. A promotion leads to no video and no series that the page may not reveal.
func (c *Catalog) Promotions(ctx context.Context, on model.PromotedOn) (out model.Promotions, _ error) {
	s, err := c.shelf(ctx)
	if err != nil {
		return out, fault.Wrap("origin/catalog.Promotions", err)
	}
	switch {
	case on.Series != "":
		if p := s.bySeries[on.Series]; p != nil {
			out.Promotions = append(out.Promotions, p.promotion(p.videos[0], true))
		}
	case on.Video != "":
		if i := slices.IndexFunc(s.visible, func(v Gated) bool { return v.ID == on.Video }); i >= 0 {
			out.Promotions = s.after(s.visible[i])
		}
	default:
		out.Promotions = s.onHomePage()
	}

	for i := range out.Promotions {
		one := &out.Promotions[i]
		if one.Video == "" { // only a link
			continue
		}
		if err := c.describe(ctx, one, s.byVideo[one.Video]); err != nil {
			return out, fault.Wrap("origin/catalog.Promotions", err)
		}
	}
	return out, nil
}

// descriptionLength is in characters: a short paragraph on the home page.
const descriptionLength = 300

// describe adds what the index lacks to the promotion of a product.
func (c *Catalog) describe(ctx context.Context, out *model.Promotion, p *product) error {
	isLinked := out.Series != ""
	namesSeries := isLinked || p.series.Visibility.Named()

	var videos []model.Video
	var err error
	if namesSeries {
		out.Description = title.Excerpt(p.series.Description, descriptionLength)
		videos, err = c.shownOf(p.series.ID, p.members)
	} else {
		videos, err = c.shownAmong(p.withGate(out.Gate))
	}
	if err != nil {
		return err
	}
	videos = videos[:min(len(videos), model.MaxEpisodes)]

	out.Total = max(len(videos), out.Count)
	for _, v := range videos {
		out.Duration += c.duration(ctx, v)
		if v.ID != out.Video {
			continue
		}
		out.Upcoming = upcoming(v)
		if !namesSeries && out.Title != "" {
			out.Description = title.Excerpt(v.Description, descriptionLength)
		}
	}

	// The address of the cover has its video's id.
	isHidden := func(v model.Video) bool { return !isLinked && !v.Listed && v.ID != out.Video }
	out.Cover, err = c.cover(ctx, out.Trailer, slices.DeleteFunc(videos, isHidden))
	return err
}

// withGate returns those of the product's videos that have a gate.
func (p *product) withGate(gate json.RawMessage) (ids []model.VideoID) {
	for _, v := range p.videos {
		if bytes.Equal(v.Gate, gate) {
			ids = append(ids, v.ID)
		}
	}
	return ids
}

func (c *Catalog) shelf(ctx context.Context) (*shelf, error) {
	if err := c.index.wait(); err != nil {
		return nil, err
	}
	s := &shelf{bySeries: map[model.SeriesID]*product{}, byVideo: map[model.VideoID]*product{},
		byTrailer: map[model.VideoID]*product{}, trailerUses: map[model.VideoID]int{}}
	s.visible = slices.DeleteFunc(c.Gated(), func(v Gated) bool { return !v.Visible || v.Test })
	episodes, singles := map[model.VideoID]Gated{}, map[string]*product{}
	sold := map[model.SeriesID]bool{}
	offerOf := c.Offerer()
	for i := range s.visible {
		v := &s.visible[i]
		v.Offer = offerOf(*v)
		s.trailerUses[v.Trailer]++
		if v.Offer == nil || c.Parsed(v.Gate).Public {
			continue
		}
		if v.Series == "" {
			key := fmt.Sprint(string(v.Gate), v.Offer.URL, v.Offer.Words, v.Offer.Sales)
			singles[key] = cmp.Or(singles[key], &product{})
			s.add(singles[key], *v)
			continue
		}
		episodes[v.ID], sold[v.Series] = *v, true
	}
	if len(episodes)+len(singles) == 0 {
		return s, nil
	}
	all, err := c.AllSeries(ctx)
	if err != nil {
		return nil, err
	}
	var offered []model.Series
	for _, one := range all {
		s.trailerUses[one.Trailer]++
		if sold[one.ID] {
			offered = append(offered, one)
		}
	}
	members, err := c.members(offered...)
	for _, one := range offered {
		s.addSeries(one, members[one.ID], episodes)
	}
	return s, err
}

func (s *shelf) addSeries(one model.Series, members []member, offered map[model.VideoID]Gated) {
	p := &product{series: one, members: members}
	for _, m := range members {
		p.hasListed = p.hasListed || (m.shown && m.listed)
		p.hasUnlisted = p.hasUnlisted || (m.shown && !m.listed)
		if v, isOffered := offered[m.id]; isOffered {
			s.add(p, v)
		}
	}
	if len(p.videos) > 0 { // otherwise they have just left it
		s.bySeries[one.ID] = p
	}
}

func (s *shelf) add(p *product, v Gated) {
	if len(p.videos) == 0 {
		s.products = append(s.products, p)
	}
	p.videos = append(p.videos, v)
	s.byVideo[v.ID], s.byTrailer[v.Trailer], s.byTrailer[p.series.Trailer] = p, p, p
}

// productOf returns the product that a video belongs to or advertises, nil if there is none.
func (s *shelf) productOf(v Gated) *product {
	return cmp.Or(s.byVideo[v.ID], s.bySeries[v.Series], s.byTrailer[v.ID])
}

// onHomePage promotes the products that listed videos lead to, newest first.
func (s *shelf) onHomePage() (out []model.Promotion) {
	promoted := map[*product]bool{nil: true}
	for _, v := range s.visible {
		if p := s.productOf(v); v.Listed && !promoted[p] && len(out) < model.MaxPromotions {
			promoted[p] = true
			out = append(out, s.seenFrom(v, p))
		}
	}
	return out
}

// after returns what is promoted at the end of a public video: one product, or only the video's link, or nothing.
func (s *shelf) after(v Gated) []model.Promotion {
	own, p := *cmp.Or(v.Offer, &model.Offer{}), s.productOf(v)
	sellsTheSame := func(p *product) bool {
		return slices.ContainsFunc(plans.Sales(*p.videos[0].Offer), func(ref model.SaleRef) bool { return slices.Contains(own.Sales, ref) })
	}
	if i := slices.IndexFunc(s.products, sellsTheSame); p == nil && i >= 0 {
		p = s.products[i]
	}
	var out model.Promotion
	if p != nil {
		out = s.seenFrom(v, p)
	}

	ownLinks, others := linksOf(own), plans.In(out.Offer)
	if p != nil { // the prices are those of the product's gate, which a trailer's link may have outlived
		ownLinks = slices.DeleteFunc(ownLinks, func(link model.OfferPlan) bool { return !isOutsideLink(link) })
	}
	if slices.ContainsFunc(ownLinks, isOutsideLink) {
		others = slices.DeleteFunc(others, isOutsideLink)
	}
	out.Offer = plans.Offer(append(ownLinks, others...))
	if out.Offer.IsZero() {
		return nil
	}
	return []model.Promotion{out}
}

// seenFrom promotes a product to the viewers of a video. It leads to an unlisted video only where the series'
// visibility allows that, or from an unlisted trailer that is only this product's.
func (s *shelf) seenFrom(from Gated, p *product) model.Promotion {
	isEpisode, isSeriesTrailer := from.Series != "" && from.Series == p.series.ID, p.series.Trailer == from.ID
	// Strangers find a trailer through each video that has it.
	isFindable := from.Listed || s.trailerUses[from.ID] > 1 || (isSeriesTrailer && p.hasListed)
	if (isEpisode || isSeriesTrailer) && p.series.Visibility.LinksFrom(isFindable, p.hasUnlisted) {
		return p.promotion(p.videos[0], true)
	}
	film := slices.IndexFunc(p.videos, func(v Gated) bool { return v.Trailer == from.ID })
	if film >= 0 && (!isFindable || p.videos[film].Listed) {
		return p.promotion(p.videos[film], false)
	}
	if i := slices.IndexFunc(p.videos, func(v Gated) bool { return v.Listed }); i >= 0 {
		return p.promotion(p.videos[i], false)
	}
	return model.Promotion{Offer: plans.Offer(linksOf(*p.videos[0].Offer))}
}

// linksOf returns the plans that are bought on a page of their own, and so need no video.
func linksOf(o model.Offer) []model.OfferPlan {
	return slices.DeleteFunc(plans.In(o), func(p model.OfferPlan) bool { return p.URL == "" })
}

func isOutsideLink(p model.OfferPlan) bool { return p.Kind == model.LinkPlan }

// promotion sells a product at one of its videos. With linked, it leads to the series' page too.
func (p *product) promotion(at Gated, linked bool) model.Promotion {
	out := model.Promotion{Video: at.ID, Gate: at.Gate, Offer: *at.Offer, Trailer: cmp.Or(p.series.Trailer, at.Trailer)}
	out.Count = len(p.withGate(at.Gate))
	if linked {
		out.Series = p.series.ID
	}
	if linked || p.series.Visibility.Named() {
		out.Title = p.series.Title
	} else if out.Count == 1 {
		out.Title = at.Title
	}
	return out
}
