package catalog

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// eventsOf returns what happened to a video between two versions.
func eventsOf(old, now model.Video) []model.EventType {
	if old.Replaces != nil || now.Replaces != nil {
		return nil // it prepares a file for another video
	}
	isReady := func(v model.Video) bool {
		return (v.State == model.Packaged || v.State == model.Published) && !v.Show.Open()
	}
	showIs := func(s model.ShowState) bool {
		return old.Show != nil && old.Show.State != s && now.Show != nil && now.Show.State == s
	}
	became := func(s model.VideoState) bool { return now.State == s && old.State != s }
	var out []model.EventType
	add := func(happened bool, t model.EventType) {
		if happened {
			out = append(out, t)
		}
	}
	add(old.ID == "", model.VideoCreated)
	add(became(model.Uploaded), model.UploadCompleted)
	add(isReady(now) && !isReady(old) || gotNewFile(old, now), model.VideoReady)
	add(showIs(model.ShowLive), model.LiveStarted)
	add(showIs(model.ShowInterrupted), model.LiveInterrupted)
	add(showIs(model.ShowEnded), model.LiveEnded)
	add(became(model.Failed), model.VideoErrored)
	add(old.ID != "" && !bytes.Equal(old.Gate, now.Gate), model.GateUpdated)
	add(became(model.Published), model.VideoPublished)
	add(old.State == model.Published && now.State != model.Published, model.VideoUnpublished)
	return out
}

// gotNewFile reports whether the file of a video was replaced between two versions.
func gotNewFile(old, now model.Video) bool {
	return old.ID != "" && now.Replaced != nil && (old.Replaced == nil || !old.Replaced.At.Equal(now.Replaced.At))
}

// putEvents stores what happened to a video, in the transaction of its change.
func (c *Catalog) putEvents(t *kv.Txn, old, now model.Video) error {
	for _, what := range eventsOf(old, now) {
		data := map[string]any{"state": now.State}
		if now.Reason != "" {
			data["reason"] = now.Reason
		}
		if what == model.LiveInterrupted || what == model.LiveEnded {
			data["reason"] = now.Show.Reason
		}
		if what == model.LiveStarted && old.Show.State == model.ShowInterrupted {
			data["resumed"] = true
		}
		if what == model.VideoReady && gotNewFile(old, now) {
			data["replaced"] = true
			if now.Replaced.RestoredFile != 0 {
				data["undone"] = true
			}
		}
		if err := c.putEvent(t, now, what, now.UpdatedAt, data); err != nil {
			return err
		}
	}
	return nil
}

func (c *Catalog) putDeleted(t *kv.Txn, v model.Video, toTrash bool) error {
	if v.Replaces != nil {
		return nil // it prepared a file for another video, which stays
	}
	v.Version++
	return c.putEvent(t, v, model.VideoDeleted, c.cfg.Now().UTC().Round(0), map[string]any{"state": v.State, "restorable": toTrash})
}

func (c *Catalog) putEvent(t *kv.Txn, v model.Video, what model.EventType, at time.Time, data map[string]any) error {
	raw, err := json.Marshal(data)
	if err != nil {
		return err
	}
	// The time tells a video from a deleted one whose id it has taken in an import.
	key := fmt.Sprintf("%s/%020d/%s/%d", v.ID, v.Version, what, v.CreatedAt.UnixNano())
	e := model.Event{Type: what, Time: at, Video: v.ID, Title: v.Title, Data: raw, Key: key}
	if raw, err = json.Marshal(e); err != nil {
		return err
	}
	return t.Put(c.happened, []byte(e.Key), raw)
}

func (c *Catalog) announceEvents() {
	select {
	case c.news <- struct{}{}:
	default:
	}
}

// News returns a channel that has a value when there may be new events.
func (c *Catalog) News() <-chan struct{} { return c.news }

// Events returns up to limit events that were not dropped yet; those of a video in order.
func (c *Catalog) Events(limit int) ([]model.Event, error) {
	const op = "origin/catalog.Events"
	var out []model.Event
	err := c.happened.Scan(nil, nil, func(_, value []byte) (bool, error) {
		var e model.Event
		if err := json.Unmarshal(value, &e); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		out = append(out, e)
		return len(out) < limit, nil
	})
	return out, fault.Wrap(op, err)
}

// DropEvents deletes events that are stored elsewhere.
func (c *Catalog) DropEvents(events []model.Event) error {
	return fault.Wrap("origin/catalog.DropEvents", c.db.Update(func(t *kv.Txn) error {
		for _, e := range events {
			if err := t.Delete(c.happened, []byte(e.Key)); err != nil {
				return err
			}
		}
		return nil
	}))
}

// Title returns the title of a video, NotFound if there is none. It reads nothing from disk.
func (c *Catalog) Title(id model.VideoID) (string, error) {
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	if e := c.index.byID[id]; e != nil {
		return e.Title, nil
	}
	return "", fault.New("origin/catalog.Title", fault.NotFound, "no video %.80q", string(id))
}
