package upstream

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxVideoOrigins is the number of videos whose origin is remembered.
const maxVideoOrigins = 16384

// videoOrigins remembers which origin has a video, and which origins have been in the cluster.
// Safe for concurrent use.
type videoOrigins struct {
	excluded func(model.Node) bool // reports whether an operator has removed the node
	admitted func() []string       // host:port of all origins that belong to the cluster
	known    *lru.Cache[model.VideoID, model.NodeName]

	mu   sync.Mutex // guards seen
	seen map[model.NodeName]model.Node
}

func newVideoOrigins(cfg Config) *videoOrigins {
	known, _ := lru.New[model.VideoID, model.NodeName](maxVideoOrigins) // fails only for a size below 1
	v := &videoOrigins{excluded: cfg.Removed, admitted: cfg.Admitted, known: known, seen: map[model.NodeName]model.Node{}}
	if v.excluded == nil {
		v.excluded = func(model.Node) bool { return false }
	}
	if v.admitted == nil {
		v.admitted = func() []string { return nil }
	}
	return v
}

// of returns the origin that had the video when it was last asked, or "" if none is known.
func (v *videoOrigins) of(id model.VideoID) model.NodeName {
	name, _ := v.known.Get(id)
	return name
}

// OriginOf returns the origin that had a video when it was last asked, or "" if none is known.
func (c *Client) OriginOf(id model.VideoID) model.NodeName { return c.videos.of(id) }

// note records the origins that are in the cluster now.
func (v *videoOrigins) note(origins []model.Node) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, o := range origins {
		v.seen[o.Name] = o
	}
}

// away returns the name or address of an origin that is not in the cluster without having been removed,
// or "" if there is none. It still has its videos, and may return.
func (v *videoOrigins) away(present []model.Node) string {
	v.mu.Lock()
	defer v.mu.Unlock()
	decided := map[string]bool{} // by address
	for _, o := range present {
		decided[address(o)] = true
	}
	for name, o := range v.seen {
		if slices.ContainsFunc(present, func(p model.Node) bool { return p.Name == name }) {
			continue
		}
		if !v.excluded(o) {
			return string(name)
		}
		decided[address(o)] = true
	}
	for _, a := range v.admitted() { // it may have left before this edge started
		if !decided[strings.ToLower(a)] {
			return a
		}
	}
	return ""
}

// address returns host:port of the server for other nodes.
func address(n model.Node) string {
	return strings.ToLower(strings.TrimPrefix(n.PeerURL, "https://"))
}

// replies combines what origins said about something that only one of them has.
type replies struct{ failed, missing error }

// add adds an error. It returns false if the error is final, so that no other origin should be asked.
func (r *replies) add(err error) bool {
	switch {
	case retryable(err):
		r.failed = cmp.Or(r.failed, err)
	case fault.KindOf(err) == fault.NotFound:
		r.missing = cmp.Or(r.missing, err)
	default:
		return false
	}
	return true
}

// conclude returns the error after all origins were asked in vain. Each origin stores its own
// videos, so the result is NotFound only if every origin said so and none is away.
func (c *Client) conclude(ctx context.Context, op string, r replies, asked []model.Node) error {
	switch {
	case r.failed != nil:
		return r.failed
	case r.missing == nil:
		return noOrigin(op)
	case ctx.Err() != nil: // some may not have been asked
		return fault.As(op, fault.Unavailable, ctx.Err())
	}
	if name := c.videos.away(asked); name != "" {
		return originAway(op, "the other origins do not have it, and origin %q is offline", name)
	}
	return r.missing
}

// originAway fails because an origin that may have something is away. Its name may be an internal address.
func originAway(op, format string, args ...any) error {
	return fault.Hide(op, fault.Unavailable, "the server that may have it is offline: try again later", fmt.Errorf(format, args...))
}

// find calls ask for one origin after another until one has what is wanted: first the given one,
// if it is in the cluster, then the others.
func (c *Client) find(ctx context.Context, op string, first model.NodeName, ask func(context.Context, model.Node) error) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout+c.extraTime)
	defer cancel()
	origins := c.origins.Origins()
	c.videos.note(origins)
	origins = slices.Clone(c.health.sort(origins, time.Now()))
	if i := slices.IndexFunc(origins, func(o model.Node) bool { return o.Name == first }); i > 0 {
		o := origins[i]
		copy(origins[1:], origins[:i])
		origins[0] = o
	}
	var r replies
	for _, origin := range origins {
		begun := time.Now()
		err := ask(ctx, origin)
		c.metrics.called(target{}, err, time.Since(begun))
		if ctx.Err() == nil { // otherwise cancelled by this edge, which says nothing about the origin
			c.health.record(origin.Name, err, time.Now())
		}
		if err == nil || !r.add(err) {
			return fault.Wrap(op, err)
		}
		if ctx.Err() != nil {
			break
		}
	}
	return fault.Wrap(op, c.conclude(ctx, op, r, origins))
}
