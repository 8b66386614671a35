package upstream

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxPairingBytes limits a pairing as JSON.
const maxPairingBytes = 16 << 10

// AddPairing adds a pairing for all edges. The first origin by name keeps it. It fails with Conflict if the code is in use.
func (c *Client) AddPairing(ctx context.Context, p model.Pairing) error {
	const op = "edge/content/upstream.AddPairing"
	first, err := c.firstByName(op)
	if err != nil {
		return err
	}
	return fault.Wrap(op, c.sendPairing(ctx, first, http.MethodPost, "/pairings", p))
}

// Pairing returns the pairing with a code. If after is not 0, it waits up to a second for a version
// above it. The network is that of the viewer who typed the code, empty for the screen that shows it.
func (c *Client) Pairing(ctx context.Context, code string, after int, network string) (p model.Pairing, err error) {
	const op = "edge/content/upstream.Pairing"
	first, err := c.firstByName(op)
	if err != nil {
		return p, err
	}
	q := url.Values{}
	if after > 0 {
		q.Set("after", strconv.Itoa(after))
	}
	if network != "" {
		q.Set("network", network)
	}
	err = c.askPairing(ctx, first, http.MethodGet, "/pairings/"+url.PathEscape(code)+"?"+q.Encode(), nil, &p)
	return p, fault.Wrap(op, err)
}

// ChangePairing replaces a pairing by its next version. It fails with Conflict if another change
// came first.
func (c *Client) ChangePairing(ctx context.Context, p model.Pairing) error {
	const op = "edge/content/upstream.ChangePairing"
	first, err := c.firstByName(op)
	if err != nil {
		return err
	}
	return fault.Wrap(op, c.sendPairing(ctx, first, http.MethodPut, "/pairings/"+url.PathEscape(p.Code), p))
}

func (c *Client) sendPairing(ctx context.Context, origin model.Node, method, path string, p model.Pairing) error {
	body, err := json.Marshal(p)
	if err != nil {
		return err
	}
	return c.askPairing(ctx, origin, method, path, body, nil)
}

// askPairing sends a request to an origin, and reads the answer into p unless p is nil.
func (c *Client) askPairing(ctx context.Context, origin model.Node, method, path string, body []byte, p *model.Pairing) error {
	begun := time.Now()
	err := c.ask(ctx, origin, method, path, body, func(answer io.Reader) error {
		if p == nil {
			return nil
		}
		return json.NewDecoder(io.LimitReader(answer, maxPairingBytes)).Decode(p)
	})
	c.metrics.called(target{}, err, time.Since(begun))
	return err
}
