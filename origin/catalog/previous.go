package catalog

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// The manifests of previous contents are next to those of the videos, under the video's id and their root.

// previousRow is such a manifest. Older releases read and write only the manifest's own fields.
type previousRow struct {
	model.Manifest
	Gate       json.RawMessage `json:"last_gate,omitempty"` // of the video when the file was replaced
	ReplacedAt time.Time       `json:"replaced_at,omitzero"`
}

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
		raw, err := json.Marshal(previousRow{Manifest: *m, Gate: old.Gate, ReplacedAt: v.UpdatedAt})
		if err != nil {
			return fault.Wrap("origin/catalog.putPrevious", err)
		}
		return t.Put(c.manifests, previousKey(v.ID, m.Root), raw)
	}
	return nil
}

// previous reads the earlier files that sessions may finish, and on which terms. A file is left out if no single gate
// expresses both its last gate and the current one.
func (c *Catalog) previous(ctx context.Context, v model.Video) (files []*model.Manifest, terms []model.EarlierFile, err error) {
	const op = "origin/catalog.previous"
	for _, o := range v.Previous {
		raw, err := c.manifests.Get(previousKey(v.ID, o.Root))
		if err != nil && fault.KindOf(err) == fault.NotFound {
			continue // just deleted
		}
		var r previousRow
		if err == nil {
			err = json.Unmarshal(raw, &r)
		}
		if err != nil {
			return nil, nil, fault.Wrap(op, err)
		}
		if len(r.Gate) == 0 { // the video had none yet, or an older release replaced the file
			r.Gate = v.Gate
		}
		if both, ok := gate.Both(r.Gate, v.Gate); ok {
			files = append(files, &r.Manifest)
			terms = append(terms, model.EarlierFile{Number: r.Number(), Gate: both, ReplacedAt: r.ReplacedAt})
		}
	}
	return files, terms, alive(ctx, op)
}
