package catalog

import (
	"bytes"
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/site"
)

// announced reports whether viewers may know of a video before they can watch it.
func announced(v model.Video) bool {
	return (v.Announce || v.Show.Open()) && v.Replaces == nil && (v.Publish || !v.PublishAt.IsZero())
}

// announcementChanged reports whether a write changes what viewers see of a video that they cannot watch.
func announcementChanged(old, now model.Video) bool {
	if !announced(old) || !announced(now) {
		return announced(old) != announced(now)
	}
	return !old.PublishAt.Equal(now.PublishAt) || !bytes.Equal(old.Gate, now.Gate) || !samePublicFacts(old, now)
}

// Announcement returns what edges may know about an announced video, NotFound for any other. It names no media, and
// only a poster that the creator has chosen. It still answers once the video is published, so that an edge that has not
// heard of that yet does not report the video as missing.
func (c *Catalog) Announcement(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	const op = "origin/catalog.Announcement"
	found, err := c.briefs([]match{{id: id}})
	if err != nil {
		return model.PublicVideo{}, fault.Wrap(op, err)
	}
	if len(found) == 0 || !announced(found[0]) {
		return model.PublicVideo{}, fault.New(op, fault.NotFound, "no video %.80q", string(id))
	}
	v := found[0]
	if v.Replaced != nil { // sessions that wait need the number of the file, which only its manifest has
		if v, err = c.Get(ctx, id); err != nil {
			return model.PublicVideo{}, fault.Wrap(op, err)
		}
	}
	common, err := c.CommonSites(ctx, v.Creator)
	out := v.Public()
	out.Chapters = nil // they would reveal the content early
	out.ForWallets = c.isForWallets(c.Parsed(v.Gate))
	out.Offer, out.Passkeys = c.OfferOf(v), c.passkeys(v)
	out.Sites, out.Series = site.Join(v.Sites, common), v.Series
	out.Upcoming = &model.Upcoming{At: v.PublishAt, Live: v.Show.Open()}
	if v.Manifest != nil {
		out.Upcoming.File = v.Manifest.Cut
	}
	return out, fault.Wrap(op, err)
}

// ShowSchedule returns a video with only its Show and PublishAt, or false if there is none. It reads nothing from disk.
func (c *Catalog) ShowSchedule(id model.VideoID) (model.Video, bool) {
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	e := c.index.byID[id]
	if e == nil {
		return model.Video{}, false
	}
	return model.Video{ID: id, Show: e.Show, PublishAt: e.PublishAt}, true
}

// Shown returns the facts of a published or announced video; NotFound for any other.
func (c *Catalog) Shown(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	v, err := c.Facts(ctx, id)
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return c.Announcement(ctx, id)
	}
	return v, err
}

// Offer returns where viewers get a pass for a published or announced video: nil for nowhere, NotFound for any other.
func (c *Catalog) Offer(ctx context.Context, id model.VideoID) (*model.Offer, error) {
	v, err := c.Shown(ctx, id)
	return v.Offer, err
}
