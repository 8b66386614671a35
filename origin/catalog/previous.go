package catalog

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// The manifests of previous contents are next to those of the videos, under the video's id and their root.

func previousKey(id model.VideoID, root string) []byte { return []byte(string(id) + "/" + root) }

// putPrevious stores the manifest that v replaces, and deletes those that v does not have any more.
func (c *Catalog) putPrevious(t *kv.Txn, old row, v model.Video) error {
	has := func(list []model.OldCut, root string) bool {
		return slices.ContainsFunc(list, func(o model.OldCut) bool { return o.Root == root })
	}
	for _, o := range old.Previous {
		if !has(v.Previous, o.Root) {
			if err := t.Delete(c.manifests, previousKey(v.ID, o.Root)); err != nil {
				return err
			}
		}
	}
	if m := old.Manifest; m != nil && has(v.Previous, m.Root) && !has(old.Previous, m.Root) {
		raw, err := json.Marshal(m)
		if err != nil {
			return fault.Wrap("origin/catalog.putPrevious", err)
		}
		return t.Put(c.manifests, previousKey(v.ID, m.Root), raw)
	}
	return nil
}

// previous reads the manifests of previous contents.
func (c *Catalog) previous(ctx context.Context, v model.Video) (out []*model.Manifest, err error) {
	for _, o := range v.Previous {
		raw, err := c.manifests.Get(previousKey(v.ID, o.Root))
		if err != nil && fault.KindOf(err) == fault.NotFound {
			continue // just deleted
		}
		m := new(model.Manifest)
		if err == nil {
			err = json.Unmarshal(raw, m)
		}
		if err != nil {
			return nil, fault.Wrap("origin/catalog.previous", err)
		}
		out = append(out, m)
	}
	return out, alive(ctx, "origin/catalog.previous")
}
