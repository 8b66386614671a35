package edge

import (
	"context"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/edge/access/waiting"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
)

// changeListener implements actors/ledger.Sessions: it passes changes on to the sessions. When the
// catalog changes, it first clears the cached metadata, so that a session that is notified of a
// new version does not read the old one.
type changeListener struct {
	*session.Service // is notified of changes on the chains
	catalog          catalogListener
	videos           videoCache
	waiting          *waiting.Registry // refused viewers, who are let in when their pass arrives
	home             homeCache
}

// catalogListener is notified of changes in the catalog; a *session.Service is one.
type catalogListener interface {
	CatalogChanged(video model.VideoID, version uint64, unplayable bool)
	CatalogGap()
	SitesChanged()
}

// videoCache caches metadata; a *metadata.Facts is one.
type videoCache interface {
	Drop(model.VideoID)
	Refresh(model.VideoID)
	Clear()
}

// videoCaches are several of them.
type videoCaches []videoCache

// Drop tells them all.
func (all videoCaches) Drop(id model.VideoID) {
	for _, c := range all {
		c.Drop(id)
	}
}

// Refresh tells them all.
func (all videoCaches) Refresh(id model.VideoID) {
	for _, c := range all {
		c.Refresh(id)
	}
}

// Clear tells them all.
func (all videoCaches) Clear() {
	for _, c := range all {
		c.Clear()
	}
}

// OwnershipChanged reports a change of ownership.
func (l changeListener) OwnershipChanged(ctx context.Context, c model.OwnershipChange) {
	l.Service.OwnershipChanged(ctx, c)
	l.waiting.OwnershipChanged(c)
}

// HeadAdvanced reports a chain's new head.
func (l changeListener) HeadAdvanced(b model.BlockRef) {
	l.Service.HeadAdvanced(b)
	l.waiting.HeadAdvanced(b)
}

// homeCache caches what pages list; a *home.Home and a *home.Directory are such caches.
type homeCache interface{ Changed() }

// pageCaches are several of them.
type pageCaches []homeCache

// Changed tells them all.
func (all pageCaches) Changed() {
	for _, c := range all {
		c.Changed()
	}
}

// CatalogChanged reports that a video was changed or removed.
func (l changeListener) CatalogChanged(c codec.CatalogChange) {
	if c.Video == model.AllVideos { // a creator's sites, the offer of a series or a pass, or sharp thumbnails
		l.videos.Clear()
		l.home.Changed() // announced videos have sites too
		l.catalog.SitesChanged()
		return
	}
	if c.What == codec.Grown { // gate and titles are the same
		l.videos.Refresh(c.Video)
		return
	}
	l.videos.Drop(c.Video)
	l.home.Changed()
	l.catalog.CatalogChanged(c.Video, c.Version, c.What == "removed")
	l.waiting.VideoChanged(c.Video)
}

// CatalogGap reports that changes may have been missed.
func (l changeListener) CatalogGap() {
	l.videos.Clear()
	l.home.Changed()
	l.catalog.CatalogGap()
}
