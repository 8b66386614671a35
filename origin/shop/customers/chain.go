package customers

import (
	"context"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/due"
)

const (
	// freshFor is how long the holders are shown without reading them again. Until usableFor, that happens after the
	// answer; later the answer waits for it.
	freshFor  = 5 * time.Second
	usableFor = time.Minute
	// refreshTime bounds one refresh. The next one keeps the passes that it has read.
	refreshTime = 2 * time.Minute
	// maxIndexPages bounds how much of a contract's index is read: the 100,000 tokens of a full collection, and a page to find the end.
	maxIndexPages = 101
	// maxUngated is for how many collections with sales, but without a gate, an index is asked for. Watchers keep only 20
	// such indexes, and would otherwise build them again and again.
	maxUngated = 10
)

// Index is the watchers' index of holders.
type Index interface {
	Index(ctx context.Context, q model.IndexQuery) (model.IndexPage, error)
	// Track makes the watchers index a contract, even if no gate names it.
	Track(ctx context.Context, contract model.TokenRef) error
}

// Indexed reads who has the tokens of a contract from a watcher's index, and reports whether that is complete.
func Indexed(ctx context.Context, index Index, ref model.TokenRef) (all []model.Holding, complete bool) {
	q := model.IndexQuery{List: model.ListTokens, Chain: ref.Chain, Contract: ref.Contract}
	for range maxIndexPages {
		page, err := index.Index(ctx, q)
		if err != nil {
			_ = index.Track(ctx, ref) // for the next request
			break
		}
		all = append(all, page.Holdings...)
		q.After = page.Next
		if len(page.Next) == 0 {
			return all, page.State.State == model.IndexComplete || page.State.State == model.IndexDoubted
		}
	}
	return all, false
}

// chainView is what the chain said about all contracts. It is never changed.
type chainView struct {
	contracts map[model.TokenRef]tokens
	gated     []model.TokenRef // those that gates name
	others    []model.TokenRef // those that the origin did not make
	complete  bool
}

// chainCache reads the chain only while somebody looks at the customers, because payments share its provider.
type chainCache struct {
	cfg    Config
	wanted due.Signal // a refresh

	mu        sync.Mutex // guards the rest
	latest    chainView
	endedAt   time.Time     // when the latest refresh ended
	refreshed chan struct{} // closed and replaced after each refresh
}

func newChainCache(cfg Config) *chainCache {
	return &chainCache{cfg: cfg, wanted: due.NewSignal(), refreshed: make(chan struct{})}
}

func (c *chainCache) state() (_ chainView, age time.Duration, refreshed <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.latest, c.cfg.Now().Sub(c.endedAt), c.refreshed
}

// view returns the latest view, which is not complete if it is older than maxAge.
func (c *chainCache) view(ctx context.Context, maxAge, patience time.Duration) chainView {
	v, age, refreshed := c.state()
	if age > freshFor {
		c.wanted.Wake()
	}
	if age <= maxAge {
		return v
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	select {
	case <-refreshed:
		v, _, _ = c.state()
	case <-ctx.Done():
		v.complete = false
	}
	return v
}

func (c *chainCache) run(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-c.wanted:
		}
		previous, age, _ := c.state()
		if age <= freshFor {
			continue // asked for during the last refresh
		}
		next := readChain(ctx, c.cfg, previous)
		c.mu.Lock()
		c.latest, c.endedAt = next, c.cfg.Now()
		close(c.refreshed)
		c.refreshed = make(chan struct{})
		c.mu.Unlock()
	}
}
