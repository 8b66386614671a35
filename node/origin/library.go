package origin

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/plans"
	"github.com/streamgate/streamgate/origin/api/shop"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// eachForHolders reports the published and announced videos with their gates, newest first, except those of test keys.
// A free episode has the gate of its series here, so that it keeps its place in the holder's course. Each has
// the offer that its viewers get, which is never nil, and empty for a free episode.
func (r *role) eachForHolders(ctx context.Context, fn func(catalog.Gated, model.Gate)) {
	gates := map[string]*model.Gate{} // nil for one that does not parse
	ofSeries := map[model.SeriesID]json.RawMessage{}
	offerOf, nothing := r.catalog.Offerer(), &model.Offer{}
	for _, v := range r.catalog.Gated() {
		if !v.Visible || v.Test {
			continue
		}

		v.Offer = cmp.Or(offerOf(v), nothing)
		if v.Free {
			v.Offer = nothing
			if _, known := ofSeries[v.Series]; !known {
				ofSeries[v.Series], _ = r.series.Gate(ctx, v.Series) // the course works without the episode
			}
			v.Gate = ofSeries[v.Series]
		}
		g, known := gates[string(v.Gate)]
		if !known {
			if parsed, err := r.ParseGate(v.Gate); err == nil {
				g = &parsed
			}
			gates[string(v.Gate)] = g
		}
		if g != nil {
			fn(v, *g)
		}
	}
}

// ManagedPasses lists the collections that are on their chains, newest first.
func (p pages) ManagedPasses(ctx context.Context) (out model.ManagedPasses, _ error) {
	if p.passes == nil {
		return out, nil
	}
	places := map[model.TokenRef]int{}
	for _, c := range p.passes.Collections.List() {
		if c.State == passes.Done {
			ref := model.TokenRef{Chain: c.Chain, Contract: c.Contract}
			places[ref] = len(out.Passes)
			out.Passes = append(out.Passes, model.ManagedPass{Ref: ref, Name: c.Name, Memberships: p.cards != nil && p.cards.HasMemberships(c.Contract)})
		}
	}
	if len(out.Passes) == 0 {
		return out, nil
	}
	out.PasskeyDomain, _ = p.Conf.PasskeyDomain()
	out.AccountPage = p.accountPage(slices.Collect(maps.Keys(places))...)
	out.SiteMoved = p.passes.Buyers.HasStranded()

	offers := make([]passOffer, len(out.Passes))
	p.eachForHolders(ctx, func(v catalog.Gated, g model.Gate) {
		for _, ref := range g.Rule.Contracts() {
			if i, isManaged := places[ref]; isManaged {
				pass := &out.Passes[i]
				pass.Indirect = pass.Indirect || g.AdmitsNonHolders(ref)
				offers[i].add(ref, v)
				pass.Offer, pass.SoldWith = offers[i].Offer, offers[i].soldWith
			}
		}
	})
	return out, nil
}

// passOffer collects from the videos of a pass the plans that sell it.
type passOffer struct {
	model.Offer
	soldWith model.VideoID         // the last video that offers one of its sales on the chain
	hasSales map[*model.Offer]bool // has each offer that was added; most videos share theirs
}

func (o *passOffer) add(pass model.TokenRef, v catalog.Gated) {
	if o.hasSales == nil {
		o.hasSales = map[*model.Offer]bool{}
	}
	if _, isAdded := o.hasSales[v.Offer]; !isAdded {
		own := plans.OfPass(pass, v.Offer.Plans)
		o.hasSales[v.Offer] = len(own.Sales) > 0
		o.Offer = plans.OfPass(pass, append(o.Plans, own.Plans...))
	}
	if o.hasSales[v.Offer] {
		o.soldWith = v.ID
	}
}

// PassVideos returns the videos whose gates name a managed pass.
func (p pages) PassVideos(ctx context.Context, pass model.TokenRef) (model.PassVideos, error) {
	if p.passes == nil || !p.passes.Collections.Made(pass) {
		return model.PassVideos{}, fault.New("node/origin.PassVideos", fault.NotFound, "this origin did not make the pass %s", pass.Contract)
	}
	var named []catalog.Gated
	p.eachForHolders(ctx, func(v catalog.Gated, g model.Gate) {
		if slices.Contains(g.Rule.Contracts(), pass) {
			named = append(named, v)
		}
	})
	placed, err := p.catalog.InCourseOrder(ctx, named)
	if err != nil {
		return model.PassVideos{}, err
	}
	return p.catalog.PassVideos(ctx, placed)
}

// Course returns what one pass opens by itself, in the order of its courses, and where another is offered.
func (c cluster) Course(ctx context.Context, pass model.TokenRef, ended bool) (out shop.Course, err error) {
	edge, hasEdge := strings.CutSuffix(c.watchURL(""), "/watch/")
	if !hasEdge {
		return out, nil
	}
	out.HomeURL = c.HomeURL()

	var opened []catalog.Gated
	var offer passOffer
	c.eachForHolders(ctx, func(v catalog.Gated, g model.Gate) {
		if g.Rule.IsMetBy(pass, model.TokenRuns) {
			offer.add(model.TokenRef{Chain: pass.Chain, Contract: pass.Contract}, v)
		}
		if g.Rule.IsMetBy(pass, model.ValidityOf(ended)) {
			opened = append(opened, v)
		}
	})
	out.Offer = offer.Offer

	placed, err := c.catalog.InCourseOrder(ctx, opened)
	for _, v := range placed {
		out.Videos = append(out.Videos, shop.CourseVideo{ID: v.ID, Title: v.Title, URL: edge + "/watch/" + string(v.ID), Course: v.Course.Title})
	}
	return out, err
}
