package catalog

import (
	"context"
	"encoding/json"
	"reflect"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// The keys of the storefront's bucket.
const (
	storefrontKey = "storefront"
	edgeBrandKey  = "edge"
)

// storefront has the brand in memory, because each claim page and each edge asks for it.
type storefront struct {
	bucket *kv.Bucket

	mu     sync.RWMutex // guards the rest; changed only while Catalog.mu is held too
	own    model.Storefront
	ofEdge EdgeBrand
}

// EdgeBrand is what an edge has in its site.* settings. It lets the origin's claim page look like the watch page.
type EdgeBrand struct {
	Edge  model.NodeName `json:"edge"`
	Brand brand.Brand    `json:"brand"`
	Logo  []byte         `json:"logo,omitempty"`
}

func (s *storefront) load() error {
	return s.bucket.Scan(nil, nil, func(key, raw []byte) (bool, error) {
		var err error
		switch string(key) {
		case storefrontKey:
			err = json.Unmarshal(raw, &s.own)
		case edgeBrandKey:
			err = json.Unmarshal(raw, &s.ofEdge)
		}
		return true, fault.As("origin/catalog.storefront", fault.Corrupt, err)
	})
}

// Storefront returns what creators have set. Do not modify its logo.
func (c *Catalog) Storefront() model.Storefront {
	c.front.mu.RLock()
	defer c.front.mu.RUnlock()
	return c.front.own
}

// EditStorefront changes the storefront, and tells the edges. It fails with Invalid if pages cannot show the result.
func (c *Catalog) EditStorefront(ctx context.Context, edit func(*model.Storefront)) (s model.Storefront, err error) {
	const op = "origin/catalog.EditStorefront"
	if err := alive(ctx, op); err != nil {
		return s, err
	}
	err = c.write(func(t *kv.Txn) (*change, error) {
		s = c.Storefront()
		edit(&s)
		s = brand.Tidy(s)
		if err := etag.From(ctx).Check(etag.OfSite(c.Storefront()), etag.OfSite(s)); err != nil {
			return nil, err
		}
		if err := (brand.Brand{}).With(s).Validate(s.Logo); err != nil {
			return nil, err
		}
		if err := brand.CheckLegalTexts(s.LegalTexts); err != nil {
			return nil, err
		}
		if err := brand.CheckEmailTexts(s.EmailTexts); err != nil {
			return nil, err
		}
		// Edges notice a change by this time, so it advances even if the clock goes back.
		s.UpdatedAt = s.UpdatedAt.Add(time.Nanosecond)
		if now := c.cfg.Now().UTC().Round(0); now.After(s.UpdatedAt) {
			s.UpdatedAt = now
		}

		changed := pagesChanged()
		if s.SharpThumbnails != c.Storefront().SharpThumbnails { // the facts of videos name their posters
			changed = everyVideo()
		}
		return changed, rewrite(t, c.front.bucket, storefrontKey, s)
	}, func() {
		c.front.mu.Lock()
		defer c.front.mu.Unlock()
		c.front.own = s
	})
	return s, fault.Wrap(op, err)
}

// EdgeBrand returns the settings of the edge that last reported some.
func (c *Catalog) EdgeBrand() EdgeBrand {
	c.front.mu.RLock()
	defer c.front.mu.RUnlock()
	return c.front.ofEdge
}

// NoteEdgeBrand stores an edge's settings. An edge without any removes only what it has reported itself.
func (c *Catalog) NoteEdgeBrand(ctx context.Context, now EdgeBrand) error {
	const op = "origin/catalog.NoteEdgeBrand"
	if err := now.Brand.Validate(now.Logo); err != nil {
		return fault.Wrap(op, err)
	}
	before, isEmpty := c.EdgeBrand(), now.Brand == brand.Brand{} && len(now.Logo) == 0
	if reflect.DeepEqual(before, now) || (isEmpty && before.Edge != now.Edge) {
		return nil
	}
	if err := alive(ctx, op); err != nil {
		return err
	}
	return fault.Wrap(op, c.write(func(t *kv.Txn) (*change, error) {
		return nil, rewrite(t, c.front.bucket, edgeBrandKey, now)
	}, func() {
		c.front.mu.Lock()
		defer c.front.mu.Unlock()
		c.front.ofEdge = now
	}))
}

// rewrite stores a record as JSON, and keeps the fields that a later release has added to it.
func rewrite[T any](t *kv.Txn, b *kv.Bucket, key string, record T) error {
	old, err := t.Get(b, []byte(key))
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return err
	}
	raw, err := compat.Rewrite(old, record)
	if err != nil {
		return err
	}
	return t.Put(b, []byte(key), raw)
}
