package upstream

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"

	"github.com/streamgate/streamgate/edge/content/priority"
)

// A prefetch through another edge has the lowest urgency of RFC 9218, and its promotion the highest.
const priorityHeader, lowestUrgency, highestUrgency = "Priority", "u=7", "u=0"

// errGaveWay says that a prefetch was interrupted for a viewer, and can continue.
var errGaveWay = errors.New("interrupted for a waiting viewer")

// IsPrefetch reports whether no viewer waits for another edge's request.
func IsPrefetch(r *http.Request) bool { return r.Header.Get(priorityHeader) == lowestUrgency }

func isPromotion(r *http.Request) bool { return r.Header.Get(priorityHeader) == highestUrgency }

// fetchInTurn is fetch with waiting viewers first. The edge that fetches from the origin keeps the order.
func (c *Client) fetchInTurn(ctx context.Context, targets []target, b *block) (from target, remaining []target, err error) {
	if targets[0].peer {
		return c.fetch(ctx, targets, b)
	}

	turn, end := priority.Of(ctx).Turn(ctx)
	defer end()

	from, remaining, err = c.fetch(turn, targets, b)
	interrupted := turn.Err() != nil && ctx.Err() == nil
	if interrupted && errors.Is(err, context.Canceled) {
		return from, targets, errGaveWay
	}
	return from, remaining, err
}

// peerPrefetch is the body of a prefetch through another edge.
type peerPrefetch struct {
	io.ReadCloser
	cancel    context.CancelFunc
	promoting sync.WaitGroup
}

// Close implements io.Closer.
func (p *peerPrefetch) Close() error {
	p.cancel()
	p.promoting.Wait()
	return p.ReadCloser.Close()
}

// promoteWhenUrgent tells another edge if a viewer begins to wait for a prefetch, until its body is closed.
func (c *Client) promoteWhenUrgent(ctx context.Context, t target, b *block, body io.ReadCloser) io.ReadCloser {
	ctx, cancel := context.WithCancel(ctx)
	p := &peerPrefetch{ReadCloser: body, cancel: cancel}
	p.promoting.Go(func() {
		if priority.Of(ctx).AwaitUrgent(ctx) == nil {
			_ = c.promote(ctx, t, b) // the prefetch continues anyway
		}
	})
	return p
}

// promote waits at another edge for the last byte of a block, as a viewer does. net/http cannot change the priority of
// a request, and if the prefetch were cancelled, that edge might drop what it has fetched.
func (c *Client) promote(ctx context.Context, t target, b *block) error {
	req, err := c.request(ctx, http.MethodGet, t.Node, b.pathAtPeer(), nil)
	if err != nil {
		return err
	}
	last := b.offset + b.leaf.Size - 1
	req.Header.Set("Range", fmt.Sprintf("bytes=%d-%d", last, last))
	req.Header.Set(priorityHeader, highestUrgency)

	resp, err := c.do(t, req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()

	_, err = io.CopyN(io.Discard, resp.Body, 1)
	return err
}
