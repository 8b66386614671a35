package upstream

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"

	"github.com/streamgate/streamgate/internal/model"
)

// Series gets a series from the origin that has it. It fails with NotFound only if no origin has it.
func (c *Client) Series(ctx context.Context, id model.SeriesID, older bool) (*model.PublicSeries, error) {
	// Its origin is remembered like that of a video, under a key that no video has.
	return getPage[model.PublicSeries](ctx, c, "edge/content/upstream.Series", model.VideoID("series/"+id), older,
		"/facts/series/"+url.PathEscape(string(id)))
}

// Announcement gets the facts of an announced video, which have no manifest. It fails with NotFound for any other.
func (c *Client) Announcement(ctx context.Context, id model.VideoID, older bool) (*model.PublicVideo, error) {
	return getPage[model.PublicVideo](ctx, c, "edge/content/upstream.Announcement", id, older,
		"/facts/announced/"+url.PathEscape(string(id))+"?shows")
}

// Pictures gets only the gate and the pictures of a published video; its manifest is empty. It does not wait for an
// origin that is starting, because the caller can use Facts instead.
func (c *Client) Pictures(ctx context.Context, id model.VideoID) (*model.PublicVideo, error) {
	const op = "edge/content/upstream.Pictures"
	v, err := getPage[model.PublicVideo](ctx, c, op, id, true, "/facts/pictures/"+url.PathEscape(string(id)))
	if err != nil {
		return nil, err
	}
	v.Manifest = &model.Manifest{}
	return v, nil
}

// getPage waits for an origin that may be starting again, unless the caller has an older answer.
func getPage[T any](ctx context.Context, c *Client, op string, key model.VideoID, older bool, path string,
) (out *T, err error) {
	if !older {
		err = c.await(ctx, &c.restarts.requests, func() error {
			out, err = getPage[T](ctx, c, op, key, true, path)
			return err
		})
		return out, err
	}
	err = c.call(ctx, op, key, http.MethodGet, path, nil, func(body io.Reader) error {
		out = new(T) // another origin may have sent a part
		return json.NewDecoder(io.LimitReader(body, maxListedBytes)).Decode(out)
	})
	if err != nil {
		return nil, err
	}
	return out, nil
}
