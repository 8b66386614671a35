package upstream

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxEdgeAnswer is ample for the longest answer, a list of 4,096 videos.
const maxEdgeAnswer = 1 << 20

// PassClosings sends sign-outs to another edge. If its node is an origin too, the origin gets them.
func (c *Client) PassClosings(ctx context.Context, edge model.Node, closings []model.Closing) error {
	return c.callEdge(ctx, edge, http.MethodPost, "/closings", map[string]any{"closings": closings}, nil)
}

// CopyVoucher has another edge store a voucher.
func (c *Client) CopyVoucher(ctx context.Context, edge model.Node, v model.VoucherCopy) error {
	return c.callEdge(ctx, edge, http.MethodPut, "/vouchers/"+v.ID().String(), v, nil)
}

// VoucherAt returns another edge's copy of a voucher. The caller must check its id.
func (c *Client) VoucherAt(ctx context.Context, edge model.Node, id model.VoucherID) (v model.VoucherCopy, err error) {
	err = c.callEdge(ctx, edge, http.MethodGet, "/vouchers/"+id.String(), nil, &v)
	return v, err
}

// UseCodeAt uses up a code that another edge made without an origin.
func (c *Client) UseCodeAt(ctx context.Context, edge model.Node, id string) error {
	return c.callEdge(ctx, edge, http.MethodPost, "/codes/"+url.PathEscape(id), nil, nil)
}

// LeasedAt lists the videos whose keys another edge has.
func (c *Client) LeasedAt(ctx context.Context, edge model.Node) (videos []model.VideoID, err error) {
	err = c.callEdge(ctx, edge, http.MethodGet, "/leased", nil, &videos)
	return videos, err
}

// callEdge sends a small request to another edge. In and out are JSON, or nil for no body.
func (c *Client) callEdge(ctx context.Context, edge model.Node, method, path string, in, out any) (err error) {
	const op = "edge/content/upstream.callEdge"
	var body []byte
	if in != nil {
		if body, err = json.Marshal(in); err != nil {
			return fault.Wrap(op, err)
		}
	}

	ctx, cancel := context.WithTimeout(ctx, callTimeout+c.extraTime)
	defer cancel()
	req, err := c.request(ctx, method, edge, path, body)
	if err != nil {
		return fault.Wrap(op, err)
	}
	resp, err := c.do(target{Node: edge, peer: true}, req)
	if err != nil {
		return fault.Wrap(op, err)
	}
	defer resp.Body.Close()

	if out == nil {
		return nil
	}
	return fault.As(op, fault.Unavailable, json.NewDecoder(io.LimitReader(resp.Body, maxEdgeAnswer)).Decode(out))
}
