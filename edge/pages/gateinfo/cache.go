package gateinfo

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// nameTTL and saleTTL are how long an answer is used before a lookup has it read again.
	nameTTL = time.Hour
	saleTTL = 15 * time.Second
	// saleMaxAge is the age at which a sale is no longer shown. Names are shown at any age.
	saleMaxAge = 2 * time.Minute
	// retryAfter is the pause after a failed read.
	retryAfter = 5 * time.Second
)

// Watchers read the chains. Describe must return when ctx ends.
type Watchers interface {
	// Describe reads the contracts of a gate, which may be nil, and sales. It leaves out contracts that are not sales.
	// It also leaves out sales that it cannot read, and fails if that leaves none.
	Describe(ctx context.Context, gate json.RawMessage, w model.Wallet, at []model.BlockRef, sales []model.SaleRef) (model.RefusalDetails, error)
}

// Cache remembers names and sales. Safe for concurrent use. A nil Cache knows nothing.
type Cache struct {
	watchers Watchers
	wake     chan struct{}

	mu     sync.Mutex // guards the rest
	names  table[model.TokenRef, contractInfo]
	sales  table[model.SaleRef, model.Sale]
	next   chan struct{}                         // closed when the keys that are queued now have been read
	rounds map[chan struct{}]bool                // the same for each round under way
	slots  map[model.ChainID]*semaphore.Weighted // for reads, first come, first served
}

// New returns an empty Cache, which fills while Run is running.
func New(w Watchers) *Cache {
	return &Cache{watchers: w, wake: make(chan struct{}, 1), next: make(chan struct{}),
		rounds: map[chan struct{}]bool{}, slots: map[model.ChainID]*semaphore.Weighted{},
		names: newTable[model.TokenRef, contractInfo](), sales: newTable[model.SaleRef, model.Sale]()}
}

// Needs summarises a gate. Pending is true if a name is missing that is being read.
func (c *Cache) Needs(g model.Gate) (n Needs, pending bool) {
	if g.Public {
		return Needs{Kind: kindPublic}, false
	}
	n = needsOf(g.Rule, 0, func(ref model.TokenRef) contractInfo {
		if c == nil {
			return contractInfo{}
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		e := c.names.get(ref, c.wake)
		pending = pending || e.read.IsZero() && e.queued
		return e.value
	})
	return n, pending
}

// Knowledge is what a Cache knows about a sale.
type Knowledge int

// The kinds of Knowledge.
const (
	Known      Knowledge = iota // it was read recently
	NotASale                    // the contract is something else, or is not deployed yet
	Reading                     // nothing recent is known, and a read is under way
	Unreadable                  // nothing recent is known, and the latest read failed; later lookups retry it
)

// Sale returns a sale as it is for a wallet that has taken no pass. The sale is zero unless it is Known. It never blocks.
func (c *Cache) Sale(ref model.SaleRef) (model.Sale, Knowledge) {
	if c == nil {
		return model.Sale{}, Unreadable
	}
	c.mu.Lock()
	defer c.mu.Unlock()

	e := c.sales.get(ref, c.wake)
	isRecent := !e.read.IsZero() && time.Since(e.read) <= saleMaxAge
	switch {
	case isRecent && e.value.Pass.IsZero():
		return model.Sale{}, NotASale
	case isRecent:
		return e.value, Known
	case e.failed:
		return model.Sale{}, Unreadable
	}
	return model.Sale{}, Reading
}

// Wait returns when the reads that earlier lookups started have ended, or when ctx ends.
func (c *Cache) Wait(ctx context.Context) {
	if c == nil {
		return
	}
	c.mu.Lock()
	rounds := slices.Collect(maps.Keys(c.rounds))
	if len(c.names.queue)+len(c.sales.queue) > 0 {
		rounds = append(rounds, c.next)
	}
	c.mu.Unlock()

	for _, done := range rounds {
		select {
		case <-done:
		case <-ctx.Done():
		}
	}
}
