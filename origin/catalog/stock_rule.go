package catalog

import (
	"encoding/json"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/plans"
)

// Stock says whether a plan is on sale.
type Stock string

// The values of Stock, as the API has them.
const (
	InStock Stock = ""
	NoneYet Stock = "none_yet" // it is sold, but its videos are only scheduled, or still being prepared
	Gone    Stock = "gone"     // it is not sold
)

// Courses are the series that have a gate.
type Courses struct {
	Gates map[model.SeriesID]json.RawMessage
	// IsPriced reports whether a pass has a price by card, a sale on the chain or a link to a shop.
	IsPriced func(model.TokenRef) bool
}

// Inventory has the rule that says whether a plan is on sale: it must open a playable or scheduled paid video, and a
// bundle must do so for each of its courses. It is a snapshot, and safe for concurrent use.
type Inventory struct {
	uses     map[sold]use
	empty    map[model.TokenRef][]emptyCourse // by each pass in their gates
	isPriced func(model.TokenRef) bool
}

// sold is a kind of token. A gate can name the ids that a sale on the chain mints, but not those bought by card.
type sold struct {
	plans.Goods
	onChain bool
}

// use is what one kind of token is good for.
type use struct {
	opens int   // available videos for which it is enough
	best  stage // of the videos for which it counts
	// gates are those of the available videos for which it counts, newest first.
	gates []json.RawMessage
	// others are the further gates of the scheduled ones, and of drafts.
	others []json.RawMessage
}

// emptyCourse has no playable or scheduled paid video.
type emptyCourse struct {
	hasFreeLesson bool
	ownPasses     []model.TokenRef // those that no other course names
}

// gateGroup counts the videos that have one gate.
type gateGroup struct {
	gate      json.RawMessage
	best      stage
	available int
}

// NewInventory takes videos newest first. parse returns the zero gate for one that it cannot read.
func NewInventory(videos []Promised, courses Courses, parse func(json.RawMessage) model.Gate) Inventory {
	in := Inventory{uses: map[sold]use{}, empty: map[model.TokenRef][]emptyCourse{}, isPriced: courses.IsPriced}
	for _, group := range byGate(videos) {
		in.addUses(group, parse(group.gate))
	}
	in.addEmptyCourses(videos, courses, parse)
	return in
}

func byGate(videos []Promised) (out []*gateGroup) {
	groups := map[*byte]*gateGroup{}
	for _, v := range videos {
		group := groups[identity(v.Gate)]
		if group == nil {
			group = &gateGroup{gate: v.Gate}
			groups[identity(v.Gate)] = group
			out = append(out, group)
		}

		group.best = max(group.best, v.stage())
		if v.Available {
			group.available++
		}
	}
	return out
}

func (in Inventory) addUses(group *gateGroup, gate model.Gate) {
	for _, pass := range gate.Rule.Contracts() {
		for _, goods := range []plans.Goods{{Pass: pass}, {Pass: pass, Expires: true}} {
			byCard, onChain := sold{goods, false}, sold{goods, true}
			if goods.HelpsByCard(gate) {
				in.uses[byCard] = in.uses[byCard].with(group, goods.Opens(gate))
			}
			if goods.Helps(gate) {
				in.uses[onChain] = in.uses[onChain].with(group, goods.Opens(gate))
			}
		}
	}
}

func (u use) with(group *gateGroup, isEnough bool) use {
	u.best = max(u.best, group.best)
	if group.available > 0 {
		u.gates = append(u.gates, group.gate)
	} else if group.best >= draft {
		u.others = append(u.others, group.gate)
	}
	if isEnough {
		u.opens += group.available
	}
	return u
}

func (in Inventory) addEmptyCourses(videos []Promised, courses Courses, parse func(json.RawMessage) model.Gate) {
	hasPaid, hasFree := map[model.SeriesID]bool{}, map[model.SeriesID]bool{}
	for _, v := range videos {
		if v.Free && v.Available {
			hasFree[v.Series] = true
		} else if !v.Free && !v.Draft {
			hasPaid[v.Series] = true
		}
	}

	gates, courseCount := map[model.SeriesID]model.Gate{}, map[model.TokenRef]int{}
	for id, raw := range courses.Gates {
		gates[id] = parse(raw)
		for _, pass := range gates[id].Rule.Contracts() {
			courseCount[pass]++
		}
	}

	isShared := func(pass model.TokenRef) bool { return courseCount[pass] > 1 }
	for id, gate := range gates {
		if hasPaid[id] {
			continue
		}
		course := emptyCourse{hasFreeLesson: hasFree[id], ownPasses: slices.DeleteFunc(gate.Rule.Contracts(), isShared)}
		for _, pass := range gate.Rule.Contracts() {
			if isShared(pass) {
				in.empty[pass] = append(in.empty[pass], course)
			}
		}
	}
}

// StockOf says whether a price by card, or a paid sale on the chain, is on sale.
func (in Inventory) StockOf(plan model.OfferPlan) Stock {
	best := in.uses[sold{plans.GoodsOf(plan), plan.Kind != model.CardPlan}].best
	// A membership is no bundle: its courses come and go.
	lacksCourse := plan.Every == "" && in.LacksCourse(plan.PassRef())

	switch {
	case best < coming || lacksCourse:
		return Gone
	case best == coming:
		return NoneYet
	}
	return InStock
}

// LacksCourse reports whether a pass is a bundle with an empty course. One that has neither a free lesson nor a price of
// its own is still being prepared, and no buyer expects it.
func (in Inventory) LacksCourse(pass model.TokenRef) bool {
	return slices.ContainsFunc(in.empty[pass], func(course emptyCourse) bool {
		return course.hasFreeLesson || slices.ContainsFunc(course.ownPasses, in.isPriced)
	})
}

// OpensNothing reports whether a pass counts for no playable or scheduled paid video.
func (in Inventory) OpensNothing(pass model.TokenRef) bool { return in.bestOf(pass) < coming }

func (in Inventory) bestOf(pass model.TokenRef) stage {
	return in.uses[sold{Goods: plans.Goods{Pass: pass, Expires: true}}].best
}
