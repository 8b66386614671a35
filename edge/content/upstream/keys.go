package upstream

import (
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
)

// keyRequest is a session's request for a content key, in the form that POST /keys takes.
type keyRequest struct {
	keyProof
	Video     model.VideoID `json:"video"`
	Window    int           `json:"window"`
	RequestID string        `json:"request_id"`

	key  []byte // keyBytes long
	err  error
	said replies       // of the origins asked so far
	done chan struct{} // closed when key or err is set
}

// keyProof proves to an origin that a session may have a key. It has the viewer's signed login,
// and a watcher's receipt for the right to watch.
type keyProof struct {
	Session model.SessionID `json:"session"`
	Wallet  model.Wallet    `json:"wallet"`
	File    int             `json:"file_number,omitempty"`
	Login   []byte          `json:"login,omitempty"`
	Proof   *model.Receipt  `json:"proof,omitempty"`
}

func proofOf(g *model.Grant) keyProof {
	return keyProof{Session: g.Session, Wallet: g.Wallet, File: g.File, Login: []byte(g.Login), Proof: g.Proof}
}

// Key gets the content key of a window for a session. The origin writes the proof to its audit
// log. Key fails with Stale if the proof is too old, and with Conflict if the gate has changed. It
// waits for an origin that may be starting again.
func (c *Client) Key(ctx context.Context, video model.VideoID, window int, g *model.Grant) (key []byte, err error) {
	err = c.await(ctx, &c.restarts.requests, func() error {
		key, err = c.keyOnce(ctx, video, window, g)
		return err
	})
	return key, err
}

func (c *Client) keyOnce(ctx context.Context, video model.VideoID, window int, g *model.Grant) ([]byte, error) {
	r := &keyRequest{Video: video, Window: window, RequestID: obs.RequestID(ctx), keyProof: proofOf(g)}
	now := time.Now()
	if c.keys.enter(r, now) {
		defer c.finishKeyCall()
		return c.key(ctx, r)
	}
	if batch := c.keys.takeOverdue(now); len(batch) > 0 {
		c.startBatch(batch)
	}
	select {
	case <-r.done:
		return r.key, r.err
	case <-ctx.Done():
		return nil, fault.As("edge/content/upstream.Key", fault.Unavailable, ctx.Err())
	}
}

// finishKeyCall ends a call, and starts the next one if requests are waiting.
func (c *Client) finishKeyCall() {
	if batch := c.keys.leave(time.Now()); len(batch) > 0 {
		c.startBatch(batch)
	}
}

// startBatch sends a batch from a new goroutine. The keyBatcher has already counted the batch, so
// Close waits for it.
func (c *Client) startBatch(batch []*keyRequest) {
	go func() {
		defer c.keys.batches.Done()
		c.batchKeys(batch)
	}()
}

// key requests a single key.
func (c *Client) key(ctx context.Context, r *keyRequest) (key []byte, err error) {
	path := "/keys/" + url.PathEscape(string(r.Video)) + "/" + strconv.Itoa(r.Window)
	err = c.call(ctx, "edge/content/upstream.Key", r.Video, http.MethodPost, path, r.keyProof, func(body io.Reader) (err error) {
		key, err = io.ReadAll(io.LimitReader(body, keyBytes+1))
		if err == nil && len(key) != keyBytes {
			err = wrongKey(key)
		}
		return err
	})
	return key, err
}

func wrongKey(key []byte) error {
	return fault.New("edge/content/upstream.Key", fault.Unavailable, "key has %d bytes, want %d", len(key), keyBytes)
}

// batchKeys requests several keys. It continues if some of the callers have left. Each origin gets
// the requests for its own videos, so that no viewer waits for the origin of another video.
func (c *Client) batchKeys(batch []*keyRequest) {
	defer c.finishKeyCall()
	of := map[model.NodeName][]*keyRequest{}
	for _, r := range batch {
		origin := c.videos.of(r.Video)
		of[origin] = append(of[origin], r)
	}
	var groups sync.WaitGroup
	for origin, group := range of {
		groups.Go(func() { c.keysFrom(origin, group) })
	}
	groups.Wait()
}

// keysFrom requests keys from an origin, and from the others those that it does not have.
func (c *Client) keysFrom(first model.NodeName, group []*keyRequest) {
	const op = "edge/content/upstream.batchKeys"
	open := group
	err := c.find(c.keys.life, op, first, func(ctx context.Context, origin model.Node) (err error) {
		open, err = c.keysOf(ctx, origin, open)
		return err
	})
	for _, r := range open {
		r.err = cmp.Or(r.said.failed, err)
	}
	for _, r := range group {
		close(r.done)
	}
}

// keysOf requests keys from one origin. It returns the requests that another origin may fulfil, and
// an error if there are any.
func (c *Client) keysOf(ctx context.Context, origin model.Node, group []*keyRequest) (open []*keyRequest, err error) {
	const op = "edge/content/upstream.batchKeys"
	body, err := json.Marshal(map[string]any{"keys": group})
	if err != nil {
		return group, fault.Wrap(op, err)
	}
	var out struct {
		Keys []keyResponse `json:"keys"`
	}
	err = c.ask(ctx, origin, http.MethodPost, "/keys", body, func(body io.Reader) error {
		err := json.NewDecoder(io.LimitReader(body, maxBatchResponse)).Decode(&out)
		if err == nil && len(out.Keys) != len(group) {
			err = fault.New(op, fault.Unavailable, "%d responses to %d key requests", len(out.Keys), len(group))
		}
		return err
	})
	if err != nil {
		for _, r := range group {
			r.said.add(err)
		}
		return group, err
	}
	var all replies
	for i, r := range group {
		key, err := out.Keys[i].result()
		switch {
		case err == nil:
			r.key = key
			c.videos.known.Add(r.Video, origin.Name)
		case r.said.add(err):
			all.add(err)
			open = append(open, r)
		default:
			r.err = err
		}
	}
	return open, cmp.Or(all.failed, all.missing)
}

// keyResponse is the response to one keyRequest.
type keyResponse struct {
	Key     []byte         `json:"key"`
	Problem *fault.Problem `json:"problem"`
}

func (a keyResponse) result() ([]byte, error) {
	switch {
	case a.Problem != nil:
		return nil, a.Problem.Fault("edge/content/upstream.Key")
	case len(a.Key) != keyBytes:
		return nil, wrongKey(a.Key)
	}
	return a.Key, nil
}
