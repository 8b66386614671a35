// Package exchange replicates mergeable records between origins that each have their own database.
//
// An origin posts records as JSON to all other origins and merges their replies. The zero value of the
// records asks for everything, which Run does periodically, so an origin that missed a change catches
// up. The caller defines the records, serves the route, and merges: that must be idempotent and must not
// depend on the order.
package exchange

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// syncEvery is the pause between full exchanges while the cluster does not change.
	syncEvery = time.Minute
	// syncRetry is the pause after an origin did not answer.
	syncRetry = 5 * time.Second
	// requestTimeout bounds a request to another origin.
	requestTimeout = 3 * time.Second
)

// Peers reaches the other origins. All fields are required.
type Peers struct {
	Origins func() []model.Node    // without this one
	Changed func() <-chan struct{} // closes when the origins have changed
	HTTP    *http.Client           // for their PeerURL
}

// NoPeers returns the Peers of an origin that is alone.
func NoPeers() Peers {
	return Peers{Origins: func() []model.Node { return nil }, Changed: func() <-chan struct{} { return nil }, HTTP: &http.Client{}}
}

// Replicator exchanges records of type R. All fields are required. Safe for concurrent use if Merge is.
type Replicator[R any] struct {
	Peers
	Path       string             // of the route, below an origin's PeerURL
	LimitBytes int64              // of a reply
	Merge      func(R) (R, error) // takes a reply; only its error is used
	Log        *zap.Logger
}

// Share sends records to all other origins and merges their replies. It fails with Unavailable if one does
// not answer. Origins of a release without the route are ignored.
func (r Replicator[R]) Share(ctx context.Context, records R) error {
	const op = "internal/net/exchange.Share"
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	origins := r.Origins()
	errs := make([]error, len(origins))
	var wg sync.WaitGroup
	for i, o := range origins {
		wg.Go(func() {
			var reply R
			err := Post(ctx, r.HTTP, o.PeerURL+r.Path, records, &reply, r.LimitBytes)
			if err == nil {
				_, err = r.Merge(reply)
			}
			if err != nil && fault.KindOf(err) != fault.NotFound {
				errs[i] = fault.New(op, fault.Unavailable, "%s does not answer (%s): try again in a moment", o.Name, fault.Detail(err))
			}
		})
	}
	wg.Wait()
	return errors.Join(errs...)
}

// Run fetches all records of the other origins, periodically and whenever the origins change, until ctx
// ends. It calls prune after each round.
func (r Replicator[R]) Run(ctx context.Context, prune func()) error {
	for {
		changed, pause := r.Changed(), syncEvery
		var everything R
		if err := r.Share(ctx, everything); err != nil {
			r.Log.Debug("records not synchronized with all origins", zap.Error(err))
			pause = syncRetry
		}
		prune()
		select {
		case <-ctx.Done():
		case <-changed:
		case <-time.After(pause):
		}
		if ctx.Err() != nil {
			return nil
		}
	}
}

// Post sends in as JSON, and decodes at most limitBytes of the response into out.
func Post(ctx context.Context, c *http.Client, url string, in, out any, limitBytes int64) error {
	const op = "internal/net/exchange.Post"
	body, err := json.Marshal(in)
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := c.Do(req)
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return fault.FromResponse(op, resp)
	}
	return fault.As(op, fault.Unavailable, json.NewDecoder(io.LimitReader(resp.Body, limitBytes)).Decode(out))
}
