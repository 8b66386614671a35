package upstream

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/internal/model"
)

// FollowShow opens the stream of a show's head, which lasts until ctx ends or the origin falls silent. Its parts may
// have blobs in place of their bytes.
func (c *Client) FollowShow(ctx context.Context, id model.VideoID) (stream io.ReadCloser, err error) {
	err = c.find(ctx, "edge/content/upstream.FollowShow", c.videos.of(id), func(_ context.Context, origin model.Node) error {
		req, err := c.request(ctx, http.MethodGet, origin, "/shows/"+url.PathEscape(string(id))+"?blobs", nil)
		if err != nil {
			return err
		}
		resp, err := c.do(target{Node: origin}, req)
		if err == nil {
			stream = resp.Body
		}
		return err
	})
	return stream, err
}

// OriginsOnly is a cache.Source that asks no other edge, which would keep the blocks where its gateway finds them.
type OriginsOnly struct{ *Client }

// Fetch implements cache.Source.
func (o OriginsOnly) Fetch(ctx context.Context, blob model.Blob, i int, sink cache.Sink) error {
	return o.Client.Fetch(ForPeer(ctx), blob, i, sink)
}
