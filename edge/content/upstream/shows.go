package upstream

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// relayPenalty is for how many times the lost time a relay is avoided after it has failed to send a part. One that is
// cut off from the origin takes seconds to fail.
const relayPenalty = 10

// FollowShow opens the stream of a show's head, which lasts until ctx ends or the origin falls silent. Its parts have
// blobs in place of their bytes unless withBytes is set, and then too on a slow link.
func (c *Client) FollowShow(ctx context.Context, id model.VideoID, withBytes bool) (stream io.ReadCloser, err error) {
	path := "/shows/" + url.PathEscape(string(id)) + "?blobs"
	if !withBytes {
		path += "=only"
	}

	err = c.find(ctx, "edge/content/upstream.FollowShow", c.videos.of(id), func(_ context.Context, origin model.Node) error {
		req, err := c.request(ctx, http.MethodGet, origin, path, nil)
		if err != nil {
			return err
		}
		resp, err := c.do(target{Node: origin}, req)
		if err == nil {
			stream = resp.Body
		}
		return err
	})
	return stream, err
}

// InShow is the place of a blob in a running show.
type InShow struct {
	Show model.VideoID
	// IsPart is false for a segment or an init segment, which need no numbers.
	IsPart          bool
	Rendition, Part int
}

// query returns what ParseInShow reads, to append to that of a SegmentPath.
func (at InShow) query() string {
	if !at.IsPart {
		return ""
	}
	return "&rendition=" + strconv.Itoa(at.Rendition) + "&part=" + strconv.Itoa(at.Part)
}

// ParseInShow parses another edge's request for a blob of a show.
func ParseInShow(show string, q url.Values) (InShow, error) {
	const op = "edge/content/upstream.ParseInShow"
	at := InShow{Show: model.VideoID(show), IsPart: q.Has("part")}
	if at.Show.IsRehearsal() {
		return at, fault.New(op, fault.Forbidden, "rehearsals are not relayed")
	}
	if !at.IsPart {
		return at, nil
	}

	var err error
	if at.Rendition, err = strconv.Atoi(q.Get("rendition")); err != nil || at.Rendition < 0 {
		return at, fault.New(op, fault.Invalid, "rendition %.40q: want a number", q.Get("rendition"))
	}
	if at.Part, err = strconv.Atoi(q.Get("part")); err != nil {
		return at, fault.New(op, fault.Invalid, "part %.40q: want a number", q.Get("part"))
	}
	return at, nil
}

// HasRelay reports whether another edge of this region has a show's parts for this one.
func (c *Client) HasRelay(show model.VideoID) bool { return len(c.relays(show, string(show))) > 0 }

// relays lists the edges to ask for a blob of a show. All parts have the show's id as their key.
func (c *Client) relays(show model.VideoID, key string) []target {
	if c.peers == nil || c.isOrigin || show.IsRehearsal() {
		return nil
	}
	return c.healthyPeers(c.peers.Before(key), maxPeers)
}

// AlertDeputy asks the edge that would relay a show after this one to stand by. A failure only costs that head start.
func (c *Client) AlertDeputy(ctx context.Context, show model.VideoID) {
	for _, deputy := range c.healthyPeers(c.peers.After(string(show)), 1) {
		_ = c.callEdge(ctx, deputy.Node, http.MethodPost, "/standby/"+url.PathEscape(string(show)), nil, nil)
	}
}

// FetchInShow is Fetch for a running show, whose blobs must stay out of the cache that gateways read. It does not wait
// for an origin that is starting.
func (c *Client) FetchInShow(ctx context.Context, at InShow, blob model.Blob, i int, sink cache.Sink) error {
	b, err := newBlock(blob, i, sink)
	if err != nil {
		return err
	}

	b.inShow = &at
	return c.fetchOnce(ctx, b)
}

// targetsInShow lists the relays and then the origins.
func (c *Client) targetsInShow(ctx context.Context, b *block) []target {
	key := b.blob.CID
	if b.inShow.IsPart {
		key = string(b.inShow.Show)
	}

	var relays []target
	if !IsForPeer(ctx) {
		relays = c.relays(b.inShow.Show, key)
	}

	all := append(relays, c.originTargets()...)
	for i := range all {
		all[i].forPart = b.inShow.IsPart
	}
	return all
}

// noteRelayError keeps the next parts from waiting for the same relay.
func (c *Client) noteRelayError(relay target, err error, lost time.Duration) {
	if relay.forPart && retryable(err) {
		c.health.avoidUntil(relay.Name, time.Now().Add(relayPenalty*lost))
	}
}
