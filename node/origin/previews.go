package origin

import (
	"context"
	"net/netip"
	"net/url"
	"slices"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/origin/access/preview"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/api"
)

// previews implements origin/api.Previews and origin/api/edgeapi.Previews.
type previews struct {
	*preview.Previews
	role *role
}

// StartPreview makes a grant, and a link to the nearest edge that hands it over.
func (p previews) StartPreview(ctx context.Context, g model.PreviewGrant, client netip.Addr) (api.Preview, error) {
	edges := p.role.edgesFor(ctx, client)
	if len(edges) == 0 {
		return api.Preview{}, fault.New("node/origin.StartPreview", fault.Unavailable, "no edge is in the cluster: start one to see the video")
	}
	r, err := p.Make(g)
	if err != nil {
		return api.Preview{}, err
	}
	text, err := receipt.PackPreview(r)
	return api.Preview{URL: edges[0].URL + "/watch/" + string(r.Video) + "?grant=" + url.QueryEscape(text), ExpiresAt: r.GoodUntil}, err
}

// Facts returns the facts of the video that a preview shows, published or not. No other site may show it.
func (p previews) Facts(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	video, err := p.Video(id)
	if err != nil {
		return model.PublicVideo{}, err
	}
	v, err := p.role.posters.Unpublished(ctx, video)
	v.ID, v.Sites = id, nil
	return v, err
}

// endPreviews ends the previews of members and keys that were removed, at any origin, or may no longer change
// videos.
func (r *role) endPreviews(ctx context.Context) error {
	for {
		changed := r.accounts.Changed()
		may := map[string]bool{account.AdminCaller().Actor(): true}
		for _, e := range slices.Concat(r.accounts.List(account.Member), r.accounts.List(account.Key)) {
			who := e.Caller()
			may[who.Actor()] = who.May(account.VideosWrite)
		}
		if err := r.previews.End(ctx, func(member string) bool { return !may[member] }); err != nil && ctx.Err() == nil {
			r.Log.Error("previews of removed members were not closed on all edges", zap.Error(err))
		}
		select {
		case <-ctx.Done():
			return nil
		case <-changed:
		}
	}
}
