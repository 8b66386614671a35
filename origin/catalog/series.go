package catalog

import (
	"context"
	"encoding/json"
	"math"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// PutSeries adds a series, or replaces the one with its id, and tells the edges.
func (c *Catalog) PutSeries(ctx context.Context, s model.Series) (model.Series, error) {
	const op = "origin/catalog.PutSeries"
	if err := alive(ctx, op); err != nil {
		return s, err
	}
	s.UpdatedAt = c.cfg.Now().UTC().Round(0)
	if s.CreatedAt.IsZero() {
		if err := c.roomIn(c.series, "series: delete some first"); err != nil {
			return s, err
		}
		s.CreatedAt = s.UpdatedAt
	}
	err := c.write(func(t *kv.Txn) (*change, error) {
		return pagesChanged(), rewrite(t, c.series, string(s.ID), s)
	}, func() { c.index.putSeries(s.ID, s.Gate) })
	if err != nil {
		return s, fault.Wrap(op, err)
	}
	return s, fault.Wrap(op, c.passGateToTrash(s))
}

// pagesChanged is the feed entry that makes edges drop the series and the storefront that they have cached.
func pagesChanged() *change { return &change{Video: model.AllSeries, What: "published"} }

// GetSeries returns a series, NotFound if there is none.
func (c *Catalog) GetSeries(ctx context.Context, id model.SeriesID) (s model.Series, err error) {
	const op = "origin/catalog.GetSeries"
	if err := alive(ctx, op); err != nil {
		return s, err
	}
	err = c.series.View([]byte(id), func(raw []byte) error { return json.Unmarshal(raw, &s) })
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return s, fault.New(op, fault.NotFound, "no series %.80q", string(id))
	}
	return s, fault.Wrap(op, err)
}

// AllSeries returns all series, in the order of their ids.
func (c *Catalog) AllSeries(ctx context.Context) (out []model.Series, err error) {
	const op = "origin/catalog.AllSeries"
	err = c.series.Scan(nil, nil, func(_, raw []byte) (bool, error) {
		var s model.Series
		if err := json.Unmarshal(raw, &s); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		out = append(out, s)
		return true, alive(ctx, op)
	})
	return out, fault.Wrap(op, err)
}

// DeleteSeries deletes a series. It is no error if there is none.
func (c *Catalog) DeleteSeries(ctx context.Context, id model.SeriesID) error {
	const op = "origin/catalog.DeleteSeries"
	if err := alive(ctx, op); err != nil {
		return err
	}
	if _, err := c.EditOffer(ctx, OfSeries(id), func(o *model.Offer) { *o = model.Offer{} }); err != nil {
		return fault.Wrap(op, err)
	}
	return fault.Wrap(op, c.write(func(t *kv.Txn) (*change, error) {
		return pagesChanged(), t.Delete(c.series, []byte(id))
	}, func() { c.index.putSeries(id, nil) }))
}

// InSeries returns the videos of a series, without manifests.
func (c *Catalog) InSeries(ctx context.Context, id model.SeriesID) ([]model.Video, error) {
	return c.all(ctx, ListQuery{Series: id}, math.MaxInt)
}
