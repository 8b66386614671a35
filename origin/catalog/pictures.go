package catalog

import (
	"bytes"
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Pictures are the pictures of a video.
type Pictures struct {
	Version uint64 // of the video
	Gate    json.RawMessage
	Chosen  *model.Blob // by the creator
	Frame   *model.Blob // of the video
	Blurred *model.Blob // made from Frame; nil if PutBlurred was not called for it
	// Duration is that of the video, 0 if it is not packaged.
	Duration time.Duration
}

// blurred is a row of catalog_posters.
type blurred struct {
	Frame  string     `json:"frame"` // its CID
	Poster model.Blob `json:"poster"`
}

// Pictures returns the pictures of a video, NotFound if there is none. It reads only the beginning of the manifest, which
// has megabytes for a long video.
func (c *Catalog) Pictures(ctx context.Context, id model.VideoID) (p Pictures, err error) {
	const op = "origin/catalog.Pictures"
	if err := alive(ctx, op); err != nil {
		return p, err
	}
	var r struct {
		Version     uint64          `json:"version"`
		Gate        json.RawMessage `json:"gate"`
		Poster      *model.Blob     `json:"poster"`
		HasManifest bool            `json:"has_manifest"`
	}
	err = c.videos.View([]byte(id), func(raw []byte) error { return json.Unmarshal(raw, &r) })
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return p, fault.New(op, fault.NotFound, "no video %.80q", string(id))
	}
	p.Version, p.Gate, p.Chosen = r.Version, r.Gate, r.Poster
	if err != nil || !r.HasManifest {
		return p, fault.Wrap(op, err)
	}
	err = c.manifests.View([]byte(id), func(raw []byte) (err error) { p.Duration, p.Frame, err = head(raw); return err })
	if err == nil && p.Frame != nil {
		var b blurred
		err = c.posters.View([]byte(id), func(raw []byte) error { return json.Unmarshal(raw, &b) })
		if b.Frame == p.Frame.CID {
			p.Blurred = &b.Poster
		}
	}
	if err != nil && fault.KindOf(err) == fault.NotFound { // no blurred poster yet, or the video was just deleted
		err = nil
	}
	return p, fault.Wrap(op, err)
}

// head returns the duration and the poster in a stored manifest. It stops before the segments, which are last.
func head(manifest []byte) (length time.Duration, poster *model.Blob, err error) {
	d := json.NewDecoder(bytes.NewReader(manifest))
	_, err = d.Token() // {
	for err == nil && d.More() {
		var name json.Token
		var other json.RawMessage
		switch name, err = d.Token(); {
		case err != nil:
		case name == "renditions":
			return length, poster, nil
		case name == "duration":
			err = d.Decode(&length)
		case name == "poster":
			err = d.Decode(&poster)
		default:
			err = d.Decode(&other)
		}
	}
	return length, poster, fault.As("origin/catalog.head", fault.Corrupt, err)
}

// PutBlurred stores which poster was made from a frame of a video. It is deleted with the video.
func (c *Catalog) PutBlurred(ctx context.Context, id model.VideoID, frame string, poster model.Blob) error {
	const op = "origin/catalog.PutBlurred"
	if err := alive(ctx, op); err != nil {
		return err
	}
	raw, err := json.Marshal(blurred{frame, poster})
	if err != nil {
		return fault.Wrap(op, err)
	}
	return fault.Wrap(op, c.db.Update(func(t *kv.Txn) error {
		if _, err := t.Get(c.videos, []byte(id)); err != nil {
			return err // just deleted
		}
		return t.Put(c.posters, []byte(id), raw)
	}))
}
