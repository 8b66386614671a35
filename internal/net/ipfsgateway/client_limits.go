package ipfsgateway

import (
	"net/netip"
	"sync"

	"github.com/hashicorp/golang-lru/v2/simplelru"
	"golang.org/x/time/rate"

	"github.com/streamgate/streamgate/internal/fault"
)

// Limits for each address. An IPFS client fetches a file with several parallel requests of up to
// 1 MiB each.
const (
	requestsPerSecond = 20
	requestBurst      = 60
	maxConcurrent     = 8
	// maxClients is how many addresses are remembered, the most recent ones.
	maxClients = 16_384
)

// clients has the recent requests of each address.
type clients struct {
	mu    sync.Mutex // guards known and the clients' requests
	known *simplelru.LRU[netip.Prefix, *client]
}

type client struct {
	bucket   *rate.Limiter
	requests int // in progress
}

func newClients() *clients {
	known, _ := simplelru.NewLRU[netip.Prefix, *client](maxClients, nil) // only fails for a size below 1
	return &clients{known: known}
}

// enter starts a request of an address; leave ends it.
func (g *clients) enter(from netip.Prefix) (leave func(), err error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	c, ok := g.known.Get(from)
	if !ok {
		c = &client{bucket: rate.NewLimiter(requestsPerSecond, requestBurst)}
		g.known.Add(from, c)
	}
	if c.requests >= maxConcurrent || !c.bucket.Allow() {
		return nil, fault.New("internal/net/ipfsgateway.enter", fault.TooMany, "too many requests from your address: at most %d at a time and %d a second", maxConcurrent, requestsPerSecond)
	}
	c.requests++
	return func() {
		g.mu.Lock()
		defer g.mu.Unlock()
		c.requests--
	}, nil
}
