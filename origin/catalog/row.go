package catalog

import (
	"encoding/json"
	"reflect"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// row is a video as stored. Its manifest, which may take up megabytes, is stored separately.
type row struct {
	model.Video
	HasManifest bool `json:"has_manifest,omitempty"`
	// BeginningOf is the upload of which the video's Beginning is a part, empty if it has none. An older release may
	// have replaced the upload and left the rest.
	BeginningOf string `json:"beginning_of,omitempty"`

	raw []byte // as read: a later release may have added fields
}

func rowOf(v model.Video) row {
	r := row{Video: v, HasManifest: v.Manifest != nil}
	if v.Beginning != nil {
		r.BeginningOf = v.Upload
	}
	return r
}

func (r row) hasBeginning() bool { return r.BeginningOf != "" && r.BeginningOf == r.Upload }

func (c *Catalog) getRow(t *kv.Txn, from *kv.Bucket, id model.VideoID) (row, error) {
	var r row
	raw, err := t.Get(from, []byte(id))
	if err != nil {
		if fault.KindOf(err) == fault.NotFound {
			return r, noVideo(id)
		}
		return r, err
	}
	if err := json.Unmarshal(raw, &r); err != nil {
		return r, fault.As("origin/catalog.getRow", fault.Corrupt, err)
	}
	r.raw, r.Playable = raw, r.playable()
	return r, nil
}

func (c *Catalog) withManifest(t *kv.Txn, r row) (v model.Video, err error) {
	v = r.Video
	if r.HasManifest {
		if v.Manifest, err = c.getManifest(t, []byte(v.ID)); err != nil {
			return v, err
		}
	}
	if r.hasBeginning() {
		v.Beginning, err = c.getManifest(t, beginningKey(v.ID))
	}
	return v, err
}

func (c *Catalog) getManifest(t *kv.Txn, key []byte) (*model.Manifest, error) {
	raw, err := t.Get(c.manifests, key)
	if err != nil {
		return nil, err
	}
	m := new(model.Manifest)
	return m, fault.As("origin/catalog.getManifest", fault.Corrupt, json.Unmarshal(raw, m))
}

// putRow replaces the row old, including its manifests, with v.
func (c *Catalog) putRow(t *kv.Txn, old row, v model.Video) error {
	const op = "origin/catalog.putRow"
	r := rowOf(v)
	if err := c.putManifest(t, []byte(v.ID), old.HasManifest, old.Manifest, v.Manifest); err != nil {
		return fault.Wrap(op, err)
	}
	if err := c.putManifest(t, beginningKey(v.ID), old.hasBeginning(), old.Beginning, v.Beginning); err != nil {
		return fault.Wrap(op, err)
	}
	if err := c.putPrevious(t, old, v); err != nil {
		return err
	}
	r.Manifest, r.Playable = nil, false
	raw, err := compat.Rewrite(old.raw, r)
	if err != nil {
		return fault.Wrap(op, err) // for example a gate that is not JSON
	}
	return t.Put(c.videos, []byte(v.ID), raw)
}

// putManifest replaces a manifest. The row changes often and the manifest rarely: it is written only if it differs.
func (c *Catalog) putManifest(t *kv.Txn, key []byte, had bool, old, m *model.Manifest) error {
	switch {
	case m == nil && had:
		return t.Delete(c.manifests, key)
	case m != nil && !reflect.DeepEqual(old, m):
		raw, err := json.Marshal(m)
		if err != nil {
			return err
		}
		return t.Put(c.manifests, key, raw)
	}
	return nil
}
