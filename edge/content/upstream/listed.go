package upstream

import (
	"context"
	"encoding/json"
	"io"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxListedBytes limits an origin's list as JSON: gates may be long.
const maxListedBytes = 8 << 20

// Listed returns the videos that one origin lists for the home page. It fails with NotFound if the
// origin is of a release without the list.
func (c *Client) Listed(ctx context.Context, origin model.Node) ([]model.ListedVideo, error) {
	var page struct {
		Videos []model.ListedVideo `json:"videos"`
	}
	err := c.ask(ctx, origin, http.MethodGet, "/facts/listed", nil, func(body io.Reader) error {
		return json.NewDecoder(io.LimitReader(body, maxListedBytes)).Decode(&page)
	})
	return page.Videos[:min(len(page.Videos), model.MaxListed)], fault.Wrap("edge/content/upstream.Listed", err)
}

// Away names an origin, or its address, that has left the cluster without having been removed. It may have more
// videos. The result is empty if there is none.
func (c *Client) Away() model.NodeName {
	return model.NodeName(c.videos.away(c.origins.Origins()))
}
