package catalog

import (
	"encoding/json"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/plans"
)

// AudienceOf says how pages speak of a video. A free lesson counts as sold with its course.
func (c *Catalog) AudienceOf(id model.VideoID) model.Audience {
	var v Gated
	c.index.mu.RLock()
	if e := c.index.byID[id]; e != nil {
		v.Gate, v.Series = e.Gate, e.Series
	}
	c.index.mu.RUnlock()

	gate := c.Parsed(v.Gate)
	isFreeLesson := gate.Public && c.isCourse(v.Series)
	return model.Audience{ByCard: isFreeLesson || c.hasCardPrice(gate), ForWallets: c.isForWallets(gate)}
}

// isCourse reports whether an episode of a series is sold by card.
func (c *Catalog) isCourse(id model.SeriesID) bool {
	return slices.ContainsFunc(c.gatesOf(id), func(g episodeGate) bool { return c.hasCardPrice(g.gate) })
}

func (c *Catalog) hasCardPrice(gate model.Gate) bool {
	list := planList{seller: c.seller.Load(), gate: gate}
	return slices.ContainsFunc(gate.Rule.Contracts(), func(pass model.TokenRef) bool { return len(list.prices(pass)) > 0 })
}

// isForWallets reports whether a gate names another's token beside a managed pass. Without such a pass, pages offer
// only wallets anyway.
func (c *Catalog) isForWallets(gate model.Gate) bool {
	seller := c.seller.Load()
	if seller == nil {
		return false
	}

	all := gate.Rule.Contracts()
	foreign := slices.DeleteFunc(slices.Clone(all), seller.IsManaged)
	return len(foreign) > 0 && len(foreign) < len(all)
}

// withReach adds to the plan of a video how much it opens.
func (c *Catalog) withReach(p model.OfferPlan, series model.SeriesID) model.OfferPlan {
	goods := plans.GoodsOf(p)
	p.VideoCount = c.videoCount(goods)

	gates := c.gatesOf(series)
	opened := 0 // of the series, or the video itself
	if len(gates) == 0 && p.Sufficient {
		opened = 1
	}
	p.OpensSeries = len(gates) > 0
	for _, g := range gates {
		if !goods.Opens(g.gate) {
			p.OpensSeries = false
		} else if !g.gate.Public {
			opened += g.episodes
		}
	}

	p.MoreVideos = max(0, p.VideoCount-opened)
	return p
}

// episodeGate is a gate that some published or announced episodes of a series have.
type episodeGate struct {
	gate     model.Gate
	episodes int
}

// gatesOf returns the gates of a series: do not modify them. It does not wait for the index.
func (c *Catalog) gatesOf(id model.SeriesID) []episodeGate {
	if id == "" || c.seller.Load() == nil || c.isLoading() {
		return nil
	}

	c.uses.mu.Lock()
	defer c.uses.mu.Unlock()
	c.refreshUses()
	return c.uses.bySeries[id]
}

func (c *Catalog) countGatesBySeries() map[model.SeriesID][]episodeGate {
	type pair struct {
		series model.SeriesID
		gate   *byte
	}
	counts := map[pair]int{}
	raw := map[*byte]json.RawMessage{}

	c.index.mu.RLock()
	for _, e := range c.index.newest {
		if e.Series != "" && e.stage() >= available {
			counts[pair{e.Series, identity(e.Gate)}]++
			raw[identity(e.Gate)] = e.Gate
		}
	}
	c.index.mu.RUnlock()

	out := map[model.SeriesID][]episodeGate{}
	for key, episodes := range counts {
		out[key.series] = append(out[key.series], episodeGate{c.Parsed(raw[key.gate]), episodes})
	}
	return out
}
