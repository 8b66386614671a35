package playback

import (
	"cmp"
	"context"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/sync/singleflight"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxPlaylists and maxPlaylistBytes limit the compressed playlists that are kept. A
	// two-hour video has about ten of 150 KB.
	maxPlaylists     = 512
	maxPlaylistBytes = 1 << 20
)

// playlists keeps compressed playlists by CID. They are the same for all viewers.
type playlists struct {
	known *lru.Cache[string, *reply.File]
	once  singleflight.Group
}

func newPlaylists() *playlists {
	known, _ := lru.New[string, *reply.File](maxPlaylists) // fails only for a size below 1
	return &playlists{known: known}
}

// get returns a playlist, which concurrent callers build only once.
func (p *playlists) get(id string, build func() *reply.File) *reply.File {
	if f, ok := p.known.Get(id); ok {
		return f
	}
	made, _, _ := p.once.Do(id, func() (any, error) {
		f := build()
		p.known.Add(id, f)
		return f, nil
	})
	return made.(*reply.File)
}

// sendPlaylist sends a playlist, changed for players that need it, and compressed for those that
// accept it.
func (a *answer) sendPlaylist(v *model.PublicVideo, m *model.Manifest, f file) (outcome string, err error) {
	begun := time.Now()
	a.limitTime(f.size())
	a.bind()
	text, source, err := a.playlist(a.ctx, v, m, a.object, f)
	if err != nil {
		return "", err
	}
	if wantsInitInSegments(a.r) {
		text = a.withInitInSegments(text)
	} else {
		if f.text == nil { // those who follow a show stay at the edge, also after its end
			text = a.forCDN(a.grant.Video, m, a.object, text, wantsDirect(a.r))
		}
		if a.object.kind == masterObject && wantsPathways(a.r) && !a.grant.Video.IsPreview() {
			text = a.withPathways(text)
		}
	}
	if err := a.Check(); err != nil { // fetching may have taken long
		return "", err
	}
	timeCache(a.w.Header(), source, time.Since(begun))
	a.Metrics.firstByte.Observe(time.Since(begun).Seconds())
	outcome, err = text.For(a.r, cacheControl).SendWith(a.w, a.r, a.sendUrgent)
	return cmp.Or(outcome, string(source)), err
}

// playlist returns a playlist as packaged, except that withoutCaptions changes the master
// playlist, and that growing writes those of a video that is not complete. Concurrent requests
// compress it only once.
func (h *Handler) playlist(ctx context.Context, v *model.PublicVideo, m *model.Manifest, o object, from file) (*reply.File, cache.Outcome, error) {
	if from.text != nil {
		return from.text, cache.Hit, nil
	}
	if from.growing != nil {
		return h.growing(v, m, from.growing), cache.Hit, nil
	}
	b := from.blob
	if f, ok := h.playlists.known.Get(b.CID); ok {
		return f, cache.Hit, nil
	}
	obj, source, err := h.open(ctx, v.ID, o, b)
	if err != nil {
		return nil, source, err
	}
	plain, err := obj.Bytes(ctx)
	if err != nil {
		return nil, source, fault.Wrap("edge/playback.playlist", err)
	}
	made, _, _ := h.playlists.once.Do(b.CID, func() (any, error) {
		etag := b.CID
		if o.kind == masterObject {
			plain, etag = withoutCaptions(plain), b.CID+"-nocc"
		}
		f := reply.NewFile(playlistType, etag, plain)
		h.playlists.known.Add(b.CID, f)
		return f, nil
	})
	return made.(*reply.File), source, nil
}
