package poster

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// listedEntry is a listed video as of a version of its record.
type listedEntry struct {
	version uint64
	blurs   bool // the site's setting changes it without a new version
	video   model.ListedVideo
}

// Listed returns the videos that the edges' home page lists, newest first, with the posters that
// everybody may see. It reads only the videos that have changed since the last call.
func (p *Posters) Listed(ctx context.Context) ([]model.ListedVideo, error) {
	const op = "origin/media/poster.Listed"
	all, err := p.Catalog.Listed(ctx)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	p.listing.Lock()
	defer p.listing.Unlock()
	now := make(map[model.VideoID]listedEntry, len(all))
	out := make([]model.ListedVideo, 0, len(all))
	for _, v := range all {
		e, ok := p.listed[v.ID]
		blurs := p.blurs(v.Gate)
		if !ok || e.version != v.Version || e.blurs != blurs {
			known, err := p.Catalog.Pictures(ctx, v.ID)
			if err != nil && fault.KindOf(err) == fault.NotFound {
				continue // deleted meanwhile
			}
			if err != nil {
				return nil, fault.Wrap(op, err)
			}
			e = listedEntry{v.Version, blurs, model.ListedVideo{ID: v.ID, Title: v.Title, Duration: known.Duration,
				Gate: v.Gate, Poster: p.forEverybody(ctx, v.ID, known, blurs), CreatedAt: v.CreatedAt}}
			e.video.Blurred = e.video.Poster != nil && known.Chosen == nil && blurs
			p.listed[v.ID] = e // stays if a later video fails
		}
		if e.video.Poster != nil { // otherwise, it may have failed: try again with the next call
			now[v.ID] = e
		}
		out = append(out, e.video)
	}
	p.listed = now // forgets videos that are not listed any more
	return out, nil
}
