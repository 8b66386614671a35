package catalog

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// TestCreator is the creator of the videos that were made with test keys.
const TestCreator = "test"

// maxSharedOffers limits the offers of series and passes, which are all in memory.
const maxSharedOffers = 10_000

// OfferOwner is a series or a pass, whose videos inherit its offer.
type OfferOwner string

// OfSeries stands for a series.
func OfSeries(id model.SeriesID) OfferOwner { return OfferOwner("series/" + id) }

// OfPass stands for a pass.
func OfPass(ref model.TokenRef) OfferOwner {
	return OfferOwner(fmt.Sprintf("pass/%d/%s", ref.Chain, ref.Contract))
}

// sharedOffers are the offers of series and passes.
type sharedOffers struct {
	bucket *kv.Bucket

	mu      sync.RWMutex // guards byOwner, which is changed only while Catalog.mu is held too
	byOwner map[OfferOwner]model.Offer
}

// lossRows begins the keys of rows that release 0.6 kept among the offers. Nothing reads them.
const lossRows = "loss/"

func (s *sharedOffers) load() error {
	s.byOwner = map[OfferOwner]model.Offer{}
	return s.bucket.Scan(nil, nil, func(key, raw []byte) (bool, error) {
		if bytes.HasPrefix(key, []byte(lossRows)) || string(key) == addressRow {
			return true, nil
		}

		var o model.Offer
		err := json.Unmarshal(raw, &o)
		s.byOwner[OfferOwner(key)] = o
		return true, fault.As("origin/catalog.sharedOffers", fault.Corrupt, err)
	})
}

func (s *sharedOffers) count() int {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return len(s.byOwner)
}

// SharedOffer returns the offer of a series or a pass, zero if it has none. Do not modify its sales.
func (c *Catalog) SharedOffer(of OfferOwner) model.Offer {
	c.offers.mu.RLock()
	defer c.offers.mu.RUnlock()
	return c.offers.byOwner[of]
}

// StoredOffer is what a creator has set for a video, or else for a series or a pass. Do not modify its sales.
type StoredOffer struct {
	model.Offer
	Video model.VideoID
	Owner OfferOwner
	// IsDeleted is true if the video is in the trash.
	IsDeleted bool
}

// StoredOffers returns all offers from memory, those of series and passes first.
func (c *Catalog) StoredOffers() ([]StoredOffer, error) {
	if err := c.index.wait(); err != nil {
		return nil, fault.Wrap("origin/catalog.StoredOffers", err)
	}
	return slices.Collect(c.eachOffer), nil
}

// HasOffer reports whether one of StoredOffers matches. matches must not call the catalog.
func (c *Catalog) HasOffer(matches func(model.Offer) bool) (bool, error) {
	if err := c.index.wait(); err != nil {
		return false, fault.Wrap("origin/catalog.HasOffer", err)
	}
	for stored := range c.eachOffer {
		if matches(stored.Offer) {
			return true, nil
		}
	}
	return false, nil
}

func (c *Catalog) eachOffer(yield func(StoredOffer) bool) {
	c.offers.mu.RLock()
	shared := maps.Clone(c.offers.byOwner)
	c.offers.mu.RUnlock()
	for owner, o := range shared {
		if !yield(StoredOffer{Offer: o, Owner: owner}) {
			return
		}
	}

	for _, d := range c.Trash() {
		if d.Offer != nil && !yield(StoredOffer{Offer: *d.Offer, Video: d.ID, IsDeleted: true}) {
			return
		}
	}

	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	for _, e := range c.index.newest {
		if e.Offer != nil && !yield(StoredOffer{Offer: *e.Offer, Video: e.ID}) {
			return
		}
	}
}

// EditOffer changes the offer of a series or a pass, and tells the edges. An empty offer is removed.
func (c *Catalog) EditOffer(ctx context.Context, of OfferOwner, edit func(*model.Offer)) (o model.Offer, err error) {
	const op = "origin/catalog.EditOffer"
	if err := alive(ctx, op); err != nil {
		return o, err
	}
	err = c.write(func(t *kv.Txn) (*change, error) {
		before := c.SharedOffer(of)
		o = model.Offer{URL: before.URL, Words: before.Words, Sales: slices.Clone(before.Sales)}
		edit(&o)
		switch {
		case reflect.DeepEqual(before, o):
			return nil, nil
		case o.IsZero():
			return everyVideo(), t.Delete(c.offers.bucket, []byte(of))
		case before.IsZero() && c.offers.count() >= maxSharedOffers:
			return nil, fault.New(op, fault.TooMany, "%d series and passes have an offer, which is the limit", maxSharedOffers)
		}
		return everyVideo(), rewrite(t, c.offers.bucket, string(of), o)
	}, func() {
		c.offers.mu.Lock()
		defer c.offers.mu.Unlock()
		c.offers.byOwner[of] = o
		if o.IsZero() {
			delete(c.offers.byOwner, of)
		}
	})
	return o, fault.Wrap(op, err)
}

// PricesChanged tells the edges that a price by card has begun or ended.
func (c *Catalog) PricesChanged() error {
	err := c.write(func(*kv.Txn) (*change, error) { return everyVideo(), nil }, func() {})
	return fault.Wrap("origin/catalog.PricesChanged", err)
}

// addressRow has the origin's address as of its last start. It is among the offers.
const addressRow = "address"

// NoteAddress tells the edges if the origin has a new address, to which the links of its prices now lead. Other starts
// leave their caches alone.
func (c *Catalog) NoteAddress(url string) error {
	const op = "origin/catalog.NoteAddress"
	var was model.Offer
	err := c.offers.bucket.View([]byte(addressRow), func(raw []byte) error { return json.Unmarshal(raw, &was) })
	if err == nil && was.URL == url {
		return nil
	}

	err = c.write(func(t *kv.Txn) (*change, error) {
		return everyVideo(), rewrite(t, c.offers.bucket, addressRow, model.Offer{URL: url})
	}, func() {})
	return fault.Wrap(op, err)
}

// everyVideo is the entry on which edges of all releases drop the videos that they have cached.
func everyVideo() *change { return &change{Video: model.AllVideos, What: "sites"} }

// Parsed reads a stored gate. It returns the zero gate for one that this release cannot read.
func (c *Catalog) Parsed(gate json.RawMessage) model.Gate {
	if c.cfg.ParseGate == nil || len(gate) == 0 {
		return model.Gate{}
	}
	g, err := c.cfg.ParseGate(gate)
	if err != nil {
		return model.Gate{}
	}
	return g
}
