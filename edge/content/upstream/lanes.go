package upstream

import (
	"net/http"
	"strings"
	"time"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/lane"
)

const (
	dialTimeout = 2 * time.Second
	// stallTimeout ends a response whose node stops sending. The stream of a show has news every second.
	stallTimeout = 3 * time.Second
	// starvedTimeout ends a response that gets nothing while its node sends others. queuedTimeout replaces it for
	// requests that may have to wait for their turn at that node, or for the last byte of a block.
	starvedTimeout = 10 * time.Second
	queuedTimeout  = cache.MaxFillTime
	// busyCallTimeout is for a small request while video arrives from the same origin. A full queue can drop its
	// answer several times in a row. It leaves a part of callTimeout for another origin.
	busyCallTimeout = 4 * time.Second
	// factsTimeout is for the whole answer with facts. Those of a long video have megabytes.
	factsTimeout = 30 * time.Second
	// A relay of a show has failed after partSilence, which leaves most of a player's second of buffer for its deputy.
	// It gets a ping after partPing, so the round trip may take the rest. partStarved is for one that gets no part itself.
	partSilence = 250 * time.Millisecond
	partPing    = 80 * time.Millisecond
	partStarved = 3 * time.Second
	// peerPing is the same for the other blobs of edges.
	peerPing = time.Second
)

// traffic is a kind of request, with connections of its own.
type traffic int

const (
	originCalls traffic = iota // leases, keys, logins and sign-outs, all of which are small
	originFacts
	originEvents
	originBlocks
	originShows
	peerCalls
	peerBlocks
	peerParts
	kindsOfTraffic
)

func trafficOf(t target, path string) traffic {
	switch {
	case t.peer && t.forPart:
		return peerParts
	case t.forPart: // a new connection would take two more round trips
		return originShows
	case t.peer && (strings.HasPrefix(path, "/segments/") || strings.HasPrefix(path, "/shows/")):
		return peerBlocks
	case t.peer:
		return peerCalls
	case strings.HasPrefix(path, "/blobs/"):
		return originBlocks
	case strings.HasPrefix(path, "/shows/"):
		return originShows
	case strings.HasPrefix(path, "/facts/"):
		return originFacts
	case path == eventsPath:
		return originEvents
	}
	return originCalls
}

// wholeTime is how long one origin may take for a request whose answer is read at once.
func (k traffic) wholeTime() time.Duration {
	switch k {
	case originEvents:
		return eventsTimeout
	case originFacts:
		return factsTimeout
	}
	return busyCallTimeout
}

// Renew makes the next calls open new connections, which use the current certificate and are made only to nodes that
// are still trusted. Calls under way continue. Closing idle connections would not be enough, because a busy one is
// never idle.
func (c *Client) Renew() {
	origins, peers := lane.NewActivity(), lane.NewActivity()
	for kind := range kindsOfTraffic {
		cfg := lane.Config{
			Activity:    origins,
			TLS:         c.originTLS,
			DialTimeout: dialTimeout + c.extraTime,
			Compress:    kind == originFacts,
			RelayPing:   map[traffic]time.Duration{peerBlocks: peerPing, peerParts: partPing}[kind],
		}
		if kind == peerCalls || kind == peerBlocks || kind == peerParts {
			cfg.Activity, cfg.TLS = peers, c.edgeTLS
		}

		if old := c.lanes[kind].Swap(lane.New(cfg)); old != nil {
			old.CloseIdle()
		}
	}
}

// sendOnLane sends a request on the connections of its kind.
func (c *Client) sendOnLane(t target, req *http.Request) (*http.Response, error) {
	kind := trafficOf(t, req.URL.Path)
	return c.lanes[kind].Load().Do(req, c.timeouts(kind, req))
}

func (c *Client) timeouts(kind traffic, req *http.Request) lane.Timeouts {
	header, body, starved := attemptTimeout, stallTimeout, starvedTimeout
	if kind == originEvents {
		header = eventsTimeout
	}
	if kind == originEvents || kind == originBlocks || IsPrefetch(req) || isPromotion(req) {
		starved = queuedTimeout
	}
	if kind == peerParts {
		header, body, starved = partSilence, partSilence, partStarved
	}

	return lane.Timeouts{Header: header + c.extraTime, Body: body + c.extraTime, Starved: starved + c.extraTime}
}
