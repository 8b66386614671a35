package upstream

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxVoucherBytes limits a voucher as JSON, which has the signature in base64.
const maxVoucherBytes = 2 * model.MaxSignatureBytes

// Consume uses up a nonce for the whole cluster: one caller gets nil, all others Conflict. The first
// origin by name decides between callers at the same time; if it does not respond, Consume fails.
// The other origins that respond record the nonce as well, so it stays used up when the first origin
// leaves or another one becomes the first. Consume waits for an origin that may be starting again.
func (c *Client) Consume(ctx context.Context, nonce string, expires time.Time) error {
	return c.await(ctx, &c.restarts.requests, func() error { return c.consume(ctx, nonce, expires) })
}

func (c *Client) consume(ctx context.Context, nonce string, expires time.Time) error {
	const op = "edge/content/upstream.Consume"
	origins := c.byName()
	if len(origins) == 0 {
		return noOrigin(op)
	}
	body, err := json.Marshal(map[string]time.Time{"expires_at": expires})
	if err != nil {
		return fault.Wrap(op, err)
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout+c.extraTime)
	defer cancel()
	use := func(origin model.Node) error {
		begun := time.Now()
		err := c.ask(ctx, origin, http.MethodPost, "/nonces/"+url.PathEscape(nonce), body, func(io.Reader) error { return nil })
		c.metrics.called(target{}, err, time.Since(begun))
		if ctx.Err() == nil {
			c.health.record(origin.Name, err, time.Now())
		}
		return err
	}
	if err := use(origins[0]); err != nil {
		return fault.Wrap(op, err)
	}
	var others sync.WaitGroup
	results := make([]error, len(origins))
	for i, origin := range origins[1:] {
		if !c.health.avoids(origin.Name, time.Now()) {
			others.Go(func() { results[i] = use(origin) })
		}
	}
	others.Wait()
	for _, err := range results {
		if fault.KindOf(err) == fault.Conflict {
			return fault.Wrap(op, err)
		}
	}
	return nil
}

// firstByName returns the origin that keeps nonces and vouchers.
func (c *Client) firstByName(op string) (model.Node, error) {
	origins := c.byName()
	if len(origins) == 0 {
		return model.Node{}, noOrigin(op)
	}
	return origins[0], nil
}

func (c *Client) byName() []model.Node {
	return slices.SortedFunc(slices.Values(c.origins.Origins()), func(a, b model.Node) int { return strings.Compare(string(a.Name), string(b.Name)) })
}

// KeepVoucher stores the voucher of a contract account's login for all edges. It is kept by the
// origin that used up the login's nonce. KeepVoucher waits like Consume.
func (c *Client) KeepVoucher(ctx context.Context, v model.Voucher, until time.Time) error {
	err := c.await(ctx, &c.restarts.requests, func() error { return c.keepVoucher(ctx, v, until) })
	if err == nil {
		c.vouchers.Add(v.ID(), v)
	}
	return err
}

func (c *Client) keepVoucher(ctx context.Context, v model.Voucher, until time.Time) error {
	const op = "edge/content/upstream.KeepVoucher"
	first, err := c.firstByName(op)
	if err != nil {
		return err
	}
	body, err := json.Marshal(map[string]any{"voucher": v, "until": until})
	if err != nil {
		return fault.Wrap(op, err)
	}
	begun := time.Now()
	err = c.ask(ctx, first, http.MethodPut, "/vouchers/"+v.ID().String(), body, func(io.Reader) error { return nil })
	c.metrics.called(target{}, err, time.Since(begun))
	return fault.Wrap(op, err)
}

// fetchVoucher gets a voucher from the origin that has it, most likely the first by name.
func (c *Client) fetchVoucher(ctx context.Context, id model.VoucherID) (v model.Voucher, err error) {
	const op = "edge/content/upstream.Voucher"
	ctx, cancel := context.WithTimeout(ctx, callTimeout+c.extraTime)
	defer cancel()
	failed := noOrigin(op)
	for i, origin := range c.byName() {
		v = model.Voucher{}
		begun := time.Now()
		err := c.ask(ctx, origin, http.MethodGet, "/vouchers/"+id.String(), nil, func(body io.Reader) error {
			return json.NewDecoder(io.LimitReader(body, maxVoucherBytes)).Decode(&v)
		})
		c.metrics.called(target{}, err, time.Since(begun))
		if err == nil && v.ID() == id {
			return v, nil
		}
		if err == nil {
			err = fault.New(op, fault.Unavailable, "origin %q sent the wrong voucher", origin.Name)
		}
		if i == 0 || fault.KindOf(failed) == fault.NotFound {
			failed = fault.Wrap(op, err)
		}
	}
	if name := c.videos.away(c.origins.Origins()); name != "" && fault.KindOf(failed) == fault.NotFound {
		failed = originAway(op, "origin %q, which may have the voucher, is offline", name)
	}
	return model.Voucher{}, failed
}
