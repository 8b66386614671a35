package catalog

import (
	"bytes"
	"maps"
	"sync"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/plans"
)

// stage is how near a video is to its buyers.
type stage int

const (
	void stage = iota // it is not for sale, or has nothing to show
	draft
	coming
	available // viewers see its announcement
	playing
)

func (v indexed) isForSale() bool {
	return len(v.Gate) > 0 && v.Replaces == nil && v.Creator != TestCreator
}

func (v indexed) stage() stage {
	isEmptyShow := v.Show != nil && !v.Show.Open() && !v.HasManifest
	// Viewers watch the beginning of a video while the rest is transcoded, and likewise a show that has just ended.
	isGrowing := v.Publish && v.State == model.Transcoding
	// An upload that is abandoned leaves a video like this.
	hasNoFile := v.State == model.Created && v.Supply == model.Supply{}

	switch {
	case !v.isForSale() || v.State == model.Failed || isEmptyShow:
		return void
	case v.State == model.Published || isGrowing || (v.isVisible() && v.Show != nil && !v.Show.StartedAt.IsZero()):
		return playing
	case v.isVisible():
		return available
	case !v.PublishAt.IsZero() || (v.Publish && !hasNoFile):
		return coming
	}
	return draft
}

// sellsAs reports whether two versions of a video are the same to buyers.
func (v indexed) sellsAs(other indexed) bool {
	return v.stage() == other.stage() && bytes.Equal(v.Gate, other.Gate)
}

// uses caches the uses of all tokens, until a gate, a stage or a video's series changes.
type uses struct {
	mu        sync.Mutex // guards the rest
	asOf      uint64     // index.stockChanges
	inventory Inventory
	bySeries  map[model.SeriesID][]episodeGate
}

// inventory waits for the index.
func (c *Catalog) inventory() Inventory {
	c.uses.mu.Lock()
	defer c.uses.mu.Unlock()

	c.refreshUses()
	return c.uses.inventory
}

func (c *Catalog) useOf(goods plans.Goods) use { return c.inventory().uses[sold{Goods: goods}] }

// refreshUses needs uses.mu.
func (c *Catalog) refreshUses() {
	changes := c.index.stockChanges.Load()
	if c.uses.bySeries != nil && c.uses.asOf == changes {
		return
	}

	c.uses.inventory = NewInventory(c.Promised(), c.Courses(), c.Parsed)
	c.uses.bySeries = c.countGatesBySeries()
	c.uses.asOf = changes
}

// Courses returns the gates of all series that have one. It reads nothing from disk.
func (c *Catalog) Courses() Courses {
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	return Courses{Gates: maps.Clone(c.index.seriesGates), IsPriced: c.isPriced}
}

func (c *Catalog) isPriced(pass model.TokenRef) bool {
	seller := c.seller.Load()
	return !c.SharedOffer(OfPass(pass)).IsZero() || (seller != nil && len(seller.Plans(pass)) > 0)
}

// isLoading is true while a new leader reads the index. Edges must not wait for that to learn of a video.
func (c *Catalog) isLoading() bool { return c.index.known.Load() != nil }

func (c *Catalog) videoCount(goods plans.Goods) int {
	if c.isLoading() {
		return 0
	}
	return c.useOf(goods).opens
}

// StockOf says whether a plan of a managed pass is on sale. Like IsGone, it may call the Seller.
func (c *Catalog) StockOf(plan model.OfferPlan) (Stock, error) {
	if err := c.index.wait(); err != nil {
		return "", fault.Wrap("origin/catalog.StockOf", err)
	}
	return c.inventory().StockOf(plan), nil
}

// IsGone reports whether the stock of a price is known to be Gone. It does not wait for the index.
func (c *Catalog) IsGone(price model.OfferPlan) bool {
	if c.isLoading() {
		return false
	}
	stock, err := c.StockOf(price)
	return err == nil && stock == Gone
}

// OpensNothing reports whether a membership of a pass is known to open no video, now or soon. It does not wait for the
// index.
func (c *Catalog) OpensNothing(pass model.TokenRef) bool {
	if c.isLoading() || c.index.wait() != nil {
		return false
	}
	return c.inventory().OpensNothing(pass)
}

// VideosOf says whether a pass opens a playable video, and whether it opens one now or soon. It waits for the index.
func (c *Catalog) VideosOf(pass model.TokenRef) (plays, hasAny bool, _ error) {
	if err := c.index.wait(); err != nil {
		return false, false, fault.Wrap("origin/catalog.VideosOf", err)
	}
	best := c.inventory().bestOf(pass)
	return best == playing, best >= coming, nil
}

// HasOnlyDrafts reports whether a price has videos, none of which is published or scheduled.
func (c *Catalog) HasOnlyDrafts(price model.OfferPlan) bool {
	return c.useOf(plans.GoodsOf(price)).best == draft
}

// StockAnnouncer returns a function to call often. That tells the edges if a plan has begun or stopped selling since the
// last call, because other videos than the changed one offer it too. StockAnnouncer waits for the index.
func (c *Catalog) StockAnnouncer() func() error {
	<-c.index.loaded
	asOf := c.index.stockChanges.Load()
	told := c.onSale()

	return func() error {
		changes := c.index.stockChanges.Load()
		if changes == asOf {
			return nil
		}

		now := c.onSale()
		if !maps.Equal(now, told) {
			if err := c.PricesChanged(); err != nil {
				return err
			}
		}
		asOf, told = changes, now
		return nil
	}
}

// onSale returns the managed tokens that have videos, and whether each has them in all its courses. It needs a Seller.
func (c *Catalog) onSale() map[sold]bool {
	all, out := c.inventory(), map[sold]bool{}
	for what, use := range all.uses {
		if use.best >= coming && c.seller.Load().IsManaged(what.Pass) {
			out[what] = !all.LacksCourse(what.Pass)
		}
	}
	return out
}
