package catalog

import (
	"bytes"
	"encoding/json"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/plans"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Stock says whether a pass has videos for its buyers.
type Stock string

// The values of Stock, as the API has them.
const (
	InStock Stock = ""
	NoneYet Stock = "none_yet" // it is sold in advance
	Gone    Stock = "gone"     // it has lost its last video since the price was set, and is not sold
)

// lossRows begins the keys of the rows that say when a managed pass last lost a video. They are among the offers.
const lossRows = "loss/"

type lossRow struct {
	At time.Time `json:"at"`
}

// stage is how near a video is to its buyers.
type stage int

const (
	withheld stage = iota
	coming
	available
)

func (v indexed) isForSale() bool {
	return len(v.Gate) > 0 && v.Replaces == nil && v.Creator != TestCreator
}

func (v indexed) stage() stage {
	// Viewers watch the beginning of a video while the rest is transcoded, and likewise a show that has just ended.
	isGrowing := v.Publish && v.State == model.Transcoding
	switch {
	case !v.isForSale():
		return withheld
	case v.isVisible() || isGrowing:
		return available
	case v.Publish || !v.PublishAt.IsZero():
		return coming
	}
	return withheld
}

// sellsAs reports whether two versions of a video are the same to buyers.
func (v indexed) sellsAs(other indexed) bool {
	return v.stage() == other.stage() && bytes.Equal(v.Gate, other.Gate)
}

// use is what one kind of token is good for.
type use struct {
	opens int   // available videos for which it is enough
	best  stage // of the videos for which it counts
	// gates are those of the available videos for which it counts, newest first.
	gates []json.RawMessage
}

// uses caches the uses of all tokens, until a gate, a stage or a video's series changes.
type uses struct {
	mu       sync.Mutex // guards the rest
	asOf     uint64     // index.stockChanges
	byGoods  map[plans.Goods]use
	bySeries map[model.SeriesID][]episodeGate
}

func (c *Catalog) useOf(goods plans.Goods) use {
	c.uses.mu.Lock()
	defer c.uses.mu.Unlock()

	c.refreshUses()
	return c.uses.byGoods[goods]
}

// refreshUses needs uses.mu.
func (c *Catalog) refreshUses() {
	changes := c.index.stockChanges.Load()
	if c.uses.byGoods != nil && c.uses.asOf == changes {
		return
	}

	c.uses.byGoods = c.countUses()
	c.uses.bySeries = c.countGatesBySeries()
	c.uses.asOf = changes
}

func (c *Catalog) countUses() map[plans.Goods]use {
	out := map[plans.Goods]use{}
	for _, group := range c.index.byGate() {
		gate := c.Parsed(group.gate)
		for _, pass := range gate.Rule.Contracts() {
			for _, goods := range []plans.Goods{{Pass: pass}, {Pass: pass, Expires: true}} {
				if goods.HelpsByCard(gate) {
					out[goods] = out[goods].with(group, goods.Opens(gate))
				}
			}
		}
	}
	return out
}

func (u use) with(group *gateGroup, isEnough bool) use {
	u.best = max(u.best, group.best)
	if group.available > 0 {
		u.gates = append(u.gates, group.gate)
	}
	if isEnough {
		u.opens += group.available
	}
	return u
}

// gateGroup counts the videos that have one gate.
type gateGroup struct {
	gate      json.RawMessage
	best      stage
	available int
}

func (x *index) byGate() (out []*gateGroup) {
	x.mu.RLock()
	defer x.mu.RUnlock()

	groups := map[*byte]*gateGroup{}
	for _, e := range x.newest {
		stage := e.stage()
		if stage == withheld {
			continue
		}

		group := groups[identity(e.Gate)]
		if group == nil {
			group = &gateGroup{gate: e.Gate}
			groups[identity(e.Gate)] = group
			out = append(out, group)
		}
		group.best = max(group.best, stage)
		if stage == available {
			group.available++
		}
	}
	return out
}

// isLoading is true while a new leader reads the index. Edges must not wait for that to learn of a video.
func (c *Catalog) isLoading() bool { return c.index.known.Load() != nil }

func (c *Catalog) videoCount(goods plans.Goods) int {
	if c.isLoading() {
		return 0
	}
	return c.useOf(goods).opens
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
	if c.isLoading() {
		return false
	}
	best := c.useOf(plans.Goods{Pass: pass, Expires: true}).best
	return best != available && best != coming
}

// StockOf says whether a price by card has videos for its buyers.
func (c *Catalog) StockOf(price model.OfferPlan) (Stock, error) {
	const op = "origin/catalog.StockOf"
	if err := c.index.wait(); err != nil {
		return "", fault.Wrap(op, err)
	}
	switch c.useOf(plans.GoodsOf(price)).best {
	case available:
		return InStock, nil
	case coming:
		return NoneYet, nil
	}

	var loss lossRow
	err := c.offers.bucket.View([]byte(lossRows+OfPass(price.PassRef())), func(raw []byte) error { return json.Unmarshal(raw, &loss) })
	switch {
	case err != nil && fault.KindOf(err) != fault.NotFound:
		return "", fault.Wrap(op, err)
	case err == nil && !loss.At.Before(c.seller.Load().StartedAt(price.Sale)):
		return Gone, nil
	}
	return NoneYet, nil
}

// noteLoss records in the transaction of a write that the passes of a video may have lost it. A deleted video is zero.
func (c *Catalog) noteLoss(t *kv.Txn, old, now model.Video) error {
	was, seller := indexedOf(old), c.seller.Load()
	if seller == nil || was.stage() == withheld || was.sellsAs(indexedOf(now)) {
		return nil
	}

	for _, pass := range c.Parsed(old.Gate).Rule.Contracts() {
		if !seller.IsManaged(pass) {
			continue
		}
		if err := rewrite(t, c.offers.bucket, string(lossRows+OfPass(pass)), lossRow{At: c.cfg.Now().UTC()}); err != nil {
			return err
		}
	}
	return nil
}
