package upstream

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxClosingBytes limits a page of closings as JSON.
const maxClosingBytes = 4 << 20

// KeepClosings sends closings to every origin, and succeeds once one has them on disk. It fails
// with Invalid if all of them reject one of the closings.
func (c *Client) KeepClosings(ctx context.Context, closings []model.Closing) error {
	const op = "edge/content/upstream.KeepClosings"
	body, err := json.Marshal(map[string]any{"closings": closings})
	if err != nil {
		return fault.Wrap(op, err)
	}
	origins := c.origins.Origins()
	if len(origins) == 0 {
		return noOrigin(op)
	}
	results := make(chan error, len(origins)) // room for all results, so that no goroutine blocks
	for _, origin := range origins {
		c.closings.Go(func() {
			begun := time.Now()
			err := c.ask(context.WithoutCancel(ctx), origin, http.MethodPost, "/closings", body, func(io.Reader) error { return nil })
			c.metrics.called(target{}, err, time.Since(begun))
			results <- err
		})
	}
	failed, kind := error(nil), fault.Invalid
	for range origins {
		err := <-results
		if err == nil {
			return nil
		}
		failed = errors.Join(failed, err)
		if fault.KindOf(err) != fault.Invalid {
			kind = fault.Unavailable
		}
	}
	return fault.As(op, kind, failed)
}

// Closings returns the closings that one origin has after a cursor. If there are none, the origin
// waits up to a second for new ones.
func (c *Client) Closings(ctx context.Context, origin model.Node, after model.ClosingCursor) (page model.ClosingPage, err error) {
	q := url.Values{"generation": {strconv.FormatUint(after.Generation, 10)}, "seq": {strconv.FormatUint(after.Seq, 10)}, "from": {after.From}}
	path := "/closings?"
	if after.Last != "" {
		q.Set("last", after.Last)
	}
	if after.Last != "" && after.From != "" { // long pages, which must not delay leases
		path = "/facts/closings?"
	}

	err = c.ask(ctx, origin, http.MethodGet, path+q.Encode(), nil, func(body io.Reader) error {
		return json.NewDecoder(io.LimitReader(body, maxClosingBytes)).Decode(&page)
	})
	return page, fault.Wrap("edge/content/upstream.Closings", err)
}
