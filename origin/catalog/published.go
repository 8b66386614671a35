package catalog

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/site"
)

// playable reports whether viewers can watch a video. While it is transcoded they can watch what is ready, and they keep
// that if the rest fails.
func playable(v model.Video) bool {
	return rowOf(v).playable()
}

func (r row) playable() bool {
	switch r.State {
	case model.Published:
		return r.HasManifest && r.Replaces == nil
	case model.Transcoding, model.Failed:
		return r.hasBeginning() && r.Publish && len(r.Gate) > 0 && r.Replaces == nil
	}
	return false
}

// beginningKey is the key of a video's Beginning, next to its manifest.
func beginningKey(id model.VideoID) []byte { return []byte(string(id) + "/beginning") }

// playableRow reads the row of a published video, NotFound for any other. It does not read the manifest.
func (c *Catalog) playableRow(ctx context.Context, op string, id model.VideoID) (row, error) {
	if err := alive(ctx, op); err != nil {
		return row{}, err
	}
	var r row
	err := c.videos.View([]byte(id), func(raw []byte) error { return json.Unmarshal(raw, &r) })
	if err == nil && r.playable() {
		return r, nil
	}
	if err == nil || fault.KindOf(err) == fault.NotFound {
		return row{}, fault.New(op, fault.NotFound, "video %.80q is not published", string(id))
	}
	return row{}, fault.Wrap(op, err)
}

// Gate returns the gate of a published video, NotFound for any other. It does not read the manifest.
func (c *Catalog) Gate(ctx context.Context, id model.VideoID) (json.RawMessage, error) {
	r, err := c.playableRow(ctx, "origin/catalog.Gate", id)
	return r.Gate, err
}

// Revision returns a text that changes with every write to a published video, NotFound for any other. It does not read
// the manifest, so it is a cheap way to validate what was derived from Facts.
func (c *Catalog) Revision(ctx context.Context, id model.VideoID) (string, error) {
	r, err := c.playableRow(ctx, "origin/catalog.Revision", id)
	if err != nil {
		return "", err
	}
	return fmt.Sprint(r.Version, "@", r.UpdatedAt.UnixNano()), nil // an import can reuse both id and version
}

// Published returns nil for a published video and NotFound for any other. It does not read the manifest.
func (c *Catalog) Published(ctx context.Context, id model.VideoID) error {
	_, err := c.Gate(ctx, id)
	return err
}

// Listed returns the published videos that the edges' home page lists, newest first, without manifests. Test
// videos are never listed.
func (c *Catalog) Listed(ctx context.Context) ([]model.Video, error) {
	all, err := c.all(ctx, ListQuery{State: model.Published, Listed: true}, model.MaxListed)
	return all, fault.Wrap("origin/catalog.Listed", err)
}

// Facts returns what edges may know about a published video, or one whose beginning is ready. NotFound for any other.
func (c *Catalog) Facts(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	v, err := c.Get(ctx, id)
	if err != nil {
		return model.PublicVideo{}, fault.Wrap("origin/catalog.Facts", err)
	}
	if !v.Playable {
		return model.PublicVideo{}, fault.New("origin/catalog.Facts", fault.NotFound, "video %s is not published", id)
	}
	out := v.Public() // with the chapters of the whole video, not of its beginning
	if v.Manifest == nil {
		v.Manifest = v.Beginning
		if v.State == model.Failed { // nothing follows, so players end there
			v.Manifest.Whole = 0
		}
	}
	common, err := c.CommonSites(ctx, v.Creator)
	if err != nil {
		return model.PublicVideo{}, fault.Wrap("origin/catalog.Facts", err)
	}
	previous, earlier, err := c.previous(ctx, v)
	if err != nil {
		return model.PublicVideo{}, fault.Wrap("origin/catalog.Facts", err)
	}
	out.Manifest, out.Previous, out.Earlier = v.Manifest, previous, earlier
	out.Sites, out.Offer, out.Series = site.Join(v.Sites, common), c.OfferOf(v), v.Series
	out.ForWallets = c.isForWallets(c.Parsed(v.Gate))
	out.Passkeys, out.TrailerIsOpening = c.passkeys(v), c.hasOpening(v)
	return out, nil
}

func (c *Catalog) passkeys(v model.Video) model.Passkeys {
	if c.cfg.Passkeys == nil {
		return model.Passkeys{}
	}
	return c.cfg.Passkeys(v.Gate)
}
