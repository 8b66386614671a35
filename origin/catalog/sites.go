package catalog

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/internal/net/site"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// CommonSites returns the sites whose pages may show all videos of a creator.
func (c *Catalog) CommonSites(ctx context.Context, creator string) ([]model.Site, error) {
	const op = "origin/catalog.CommonSites"
	if err := alive(ctx, op); err != nil {
		return nil, err
	}
	raw, err := c.sites.Get([]byte(creator))
	if fault.KindOf(err) == fault.NotFound {
		return nil, nil
	}
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	var sites []model.Site
	return sites, fault.As(op, fault.Corrupt, json.Unmarshal(raw, &sites))
}

// Sites returns all sites whose pages may show a published video. It does not read the manifest.
func (c *Catalog) Sites(ctx context.Context, id model.VideoID) ([]model.Site, error) {
	const op = "origin/catalog.Sites"
	var r struct {
		Creator string       `json:"creator"`
		Sites   []model.Site `json:"sites"`
	}
	if err := c.videos.View([]byte(id), func(raw []byte) error { return json.Unmarshal(raw, &r) }); err != nil {
		return nil, fault.Wrap(op, err)
	}
	common, err := c.CommonSites(ctx, r.Creator)
	return site.Join(r.Sites, common), err
}

// SetCommonSites replaces the sites for all videos of a creator. One entry of the feed tells the
// edges, in the same transaction.
func (c *Catalog) SetCommonSites(ctx context.Context, creator string, sites []model.Site) error {
	const op = "origin/catalog.SetCommonSites"
	before, err := c.CommonSites(ctx, creator)
	if err != nil || slices.Equal(before, sites) {
		return err
	}
	if len(before) == 0 {
		if err := c.roomIn(c.sites, "creators with common sites: set the sites of each video instead"); err != nil {
			return err
		}
	}
	raw, err := json.Marshal(sites)
	if err != nil {
		return fault.As(op, fault.Internal, err)
	}
	return fault.Wrap(op, c.write(func(t *kv.Txn) (*change, error) {
		now, err := c.CommonSites(ctx, creator) // again, under the lock
		if err != nil {
			return nil, err
		}
		if err := etag.From(ctx).Check(etag.OfValue("sites", now), etag.OfValue("sites", sites)); err != nil {
			return nil, err
		}

		changed := &change{Video: model.AllVideos, What: "sites"}
		if len(sites) == 0 {
			return changed, t.Delete(c.sites, []byte(creator))
		}
		return changed, t.Put(c.sites, []byte(creator), raw)
	}, func() {}))
}
