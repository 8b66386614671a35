package upstream

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"time"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Storefront returns what creators have set at one origin. It has only its time and its footer if that is the known
// one. It fails with NotFound if the origin is of a release without storefronts.
func (c *Client) Storefront(ctx context.Context, origin model.Node, known time.Time) (*model.Storefront, error) {
	query := url.Values{"known": {known.Format(time.RFC3339Nano)}}
	return getFrom[model.Storefront](ctx, c, origin, "/facts/storefront?"+query.Encode())
}

// TellBrand reports this edge's site.* settings to an origin.
func (c *Client) TellBrand(ctx context.Context, origin model.Node, b brand.Brand, logo []byte) error {
	body, err := json.Marshal(map[string]any{"brand": b, "logo": logo})
	if err == nil {
		err = c.ask(ctx, origin, http.MethodPut, "/brand", body, func(io.Reader) error { return nil })
	}
	return fault.Wrap("edge/content/upstream.TellBrand", err)
}

// Promotions returns what one origin promotes on a page.
func (c *Client) Promotions(ctx context.Context, origin model.Node, on model.PromotedOn) (*model.Promotions, error) {
	query := url.Values{"series": {string(on.Series)}, "video": {string(on.Video)}}
	return getFrom[model.Promotions](ctx, c, origin, "/facts/promotions?"+query.Encode())
}
