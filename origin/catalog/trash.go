package catalog

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// The row of a deleted video moves to another bucket, so every reader takes the video for gone. Its manifests, captions,
// keys and content stay where they are.

// trashKeep is how long a deleted video can be restored.
const trashKeep = 30 * 24 * time.Hour

// Deleted is a video in the trash.
type Deleted struct {
	ID        model.VideoID  `json:"id"`
	Title     string         `json:"title"`
	DeletedAt time.Time      `json:"deleted_at"`
	ExpiresAt time.Time      `json:"expires_at"`
	TrailerOf model.VideoID  `json:"trailer_of,omitempty"`
	Series    model.SeriesID `json:"series,omitempty"`

	// These replace what the row has, because a payee can be revoked and a series' gate narrowed meanwhile.
	Offer      *model.Offer    `json:"offer,omitempty"`
	SeriesGate json.RawMessage `json:"series_gate,omitempty"` // empty while it has not changed
}

type trash struct {
	entries *kv.Bucket // id -> Deleted
	rows    *kv.Bucket // id -> row

	mu   sync.RWMutex // guards byID; taken before index.mu
	byID map[model.VideoID]Deleted
}

func trashIn(db *kv.DB) *trash {
	return &trash{entries: db.Bucket("catalog_trash"), rows: db.Bucket("catalog_trash_videos"), byID: map[model.VideoID]Deleted{}}
}

func (b *trash) load() error {
	return b.entries.ScanAll(func(id, raw []byte) (bool, error) {
		var d Deleted
		_ = json.Unmarshal(raw, &d) // a damaged entry has expired, and must not keep the origin from starting
		d.ID = model.VideoID(id)
		b.byID[d.ID] = d
		return true, nil
	})
}

func (b *trash) put(t *kv.Txn, d Deleted) error {
	raw, err := json.Marshal(d)
	if err != nil {
		return err
	}
	return t.Put(b.entries, []byte(d.ID), raw)
}

func (b *trash) remove(t *kv.Txn, id model.VideoID) error {
	if err := t.Delete(b.entries, []byte(id)); err != nil {
		return err
	}
	return t.Delete(b.rows, []byte(id))
}

// note follows a committed write. A nil d is not in the trash.
func (b *trash) note(id model.VideoID, d *Deleted) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.byID, id)
	if d != nil {
		b.byID[id] = *d
	}
}

func (b *trash) find(id model.VideoID) (Deleted, error) {
	b.mu.RLock()
	defer b.mu.RUnlock()
	d, isInTrash := b.byID[id]
	if !isInTrash {
		return d, fault.New("origin/catalog.find", fault.NotFound, "no video %.80q in the trash", string(id))
	}
	return d, nil
}

// Trash lists the deleted videos that can be restored, in no order. It reads nothing from disk.
func (c *Catalog) Trash() []Deleted {
	c.trash.mu.RLock()
	defer c.trash.mu.RUnlock()
	return slices.Collect(maps.Values(c.trash.byID))
}

// TrailersDeletedWith lists the trailers that have followed a video into the trash, but not those that were there before.
func (c *Catalog) TrailersDeletedWith(id model.VideoID) (trailers []model.VideoID) {
	film, _ := c.trash.find(id) // otherwise it cannot be restored
	for _, d := range c.Trash() {
		if d.TrailerOf == id && !d.DeletedAt.Before(film.DeletedAt) {
			trailers = append(trailers, d.ID)
		}
	}
	return trailers
}

// MoveToTrash deletes a video as Delete does, but keeps it for RestoreFromTrash. It fails with NotFound if there is none.
func (c *Catalog) MoveToTrash(ctx context.Context, id model.VideoID, epoch uint64) error {
	const op = "origin/catalog.MoveToTrash"
	if err := alive(ctx, op); err != nil {
		return err
	}

	now := c.cfg.Now().UTC().Round(0)
	var d Deleted
	err := c.write(func(t *kv.Txn) (*change, error) {
		r, err := c.getRow(t, c.videos, id)
		if err != nil {
			return nil, err
		}

		d = Deleted{ID: id, Title: r.Title, DeletedAt: now, ExpiresAt: now.Add(trashKeep),
			TrailerOf: r.TrailerOf, Series: r.Series, Offer: r.Offer}
		if err := c.trash.put(t, d); err != nil {
			return nil, err
		}
		if err := t.Put(c.trash.rows, []byte(id), r.raw); err != nil {
			return nil, err
		}
		return c.takeOut(t, r, epoch, true)
	}, func() {
		c.trash.note(id, &d)
		c.index.remove(id)
	})
	return fault.Wrap(op, err)
}

// RestoreFromTrash brings a video back as a draft. It fails with NotFound if it is not there.
func (c *Catalog) RestoreFromTrash(ctx context.Context, id model.VideoID) (v model.Video, err error) {
	const op = "origin/catalog.RestoreFromTrash"
	if err := alive(ctx, op); err != nil {
		return v, err
	}

	err = c.write(func(t *kv.Txn) (*change, error) {
		d, err := c.trash.find(id)
		if err != nil {
			return nil, err
		}
		r, err := c.getRow(t, c.trash.rows, id)
		if err != nil {
			return nil, err
		}
		if r.Video, err = c.withManifest(t, r); err != nil {
			return nil, err
		}

		v = asDraft(r.Video)
		v.Offer = d.Offer
		if len(d.SeriesGate) > 0 && !v.IsFree() {
			v.Gate = d.SeriesGate
		}
		v.Version += 2 // the deletion has taken one
		v.UpdatedAt = c.cfg.Now().UTC().Round(0)
		v.Playable = playable(v)

		if err := c.trash.remove(t, id); err != nil {
			return nil, err
		}
		if err := t.Put(c.order, orderKey(v), nil); err != nil {
			return nil, err
		}
		if err := c.putEvent(t, v, model.VideoCreated, v.UpdatedAt, map[string]any{"state": v.State, "restored": true}); err != nil {
			return nil, err
		}
		return nil, c.putRow(t, r, v)
	}, func() {
		c.index.put(orderKey(v), indexedOf(v))
		c.trash.note(id, nil)
	})
	return v, fault.Wrap(op, err)
}

// asDraft returns a deleted video without its viewers, and without the transfers that its deletion has ended.
func asDraft(v model.Video) model.Video {
	v.Publish, v.Announce = false, false
	v.PublishAt = time.Time{}
	v.SetRehearse(true)
	v.Replacement = ""
	v.NextGate = nil

	switch v.State {
	case model.Published:
		v.State = model.Packaged
	case model.Uploading:
		v.State = model.Created
		v.Upload = ""
	}
	return v
}

// Stored is Get, but also finds a video in the trash, as it would be restored and without its manifests.
func (c *Catalog) Stored(ctx context.Context, id model.VideoID) (model.Video, error) {
	v, err := c.Get(ctx, id)
	if err == nil || fault.KindOf(err) != fault.NotFound {
		return v, err
	}

	c.mu.Lock() // so that it does not move between the two reads
	defer c.mu.Unlock()
	if _, err := c.trash.find(id); err != nil {
		return c.Get(ctx, id)
	}

	var r row
	err = c.trash.rows.View([]byte(id), func(raw []byte) error { return json.Unmarshal(raw, &r) })
	return asDraft(r.Video), fault.Wrap("origin/catalog.Stored", err)
}

// passGateToTrash gives the deleted videos of a series its gate, which they keep if the series loses it or is deleted.
func (c *Catalog) passGateToTrash(s model.Series) error {
	for _, d := range c.Trash() {
		if d.Series != s.ID || len(s.Gate) == 0 || bytes.Equal(d.SeriesGate, s.Gate) {
			continue
		}

		err := c.editDeleted(d.ID, func(d *Deleted) { d.SeriesGate = s.Gate })
		if err != nil && fault.KindOf(err) != fault.NotFound {
			return err
		}
	}
	return nil
}

// SetDeletedOffer replaces the offer of a video in the trash. It fails with NotFound if it is not there.
func (c *Catalog) SetDeletedOffer(id model.VideoID, offer *model.Offer) error {
	return c.editDeleted(id, func(d *Deleted) { d.Offer = offer })
}

func (c *Catalog) editDeleted(id model.VideoID, edit func(*Deleted)) error {
	var d Deleted
	err := c.write(func(t *kv.Txn) (_ *change, err error) {
		if d, err = c.trash.find(id); err != nil {
			return nil, err
		}
		edit(&d)
		return nil, c.trash.put(t, d)
	}, func() { c.trash.note(id, &d) })
	return fault.Wrap("origin/catalog.editDeleted", err)
}
