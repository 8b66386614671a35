package customers

import (
	"context"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/passes"
)

const (
	// freshFor is how long the holders are shown without reading them again. Until usableFor, that happens after the
	// answer; later the answer waits for it.
	freshFor  = 5 * time.Second
	usableFor = time.Minute
	// refreshTime bounds one refresh. The next one keeps the passes that it has read.
	refreshTime = 2 * time.Minute
	// maxIndexPages bounds how much of a contract's index is read: 20,000 tokens.
	maxIndexPages = 20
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
	others    []model.TokenRef // those that the origin did not make
	complete  bool
}

// chainCache reads the chain only while somebody looks at the customers, because payments share its provider.
type chainCache struct {
	cfg    Config
	wanted chan struct{} // has a value if a refresh is due

	mu        sync.Mutex // guards the rest
	latest    chainView
	endedAt   time.Time     // when the latest refresh ended
	refreshed chan struct{} // closed and replaced after each refresh
}

func newChainCache(cfg Config) *chainCache {
	return &chainCache{cfg: cfg, wanted: make(chan struct{}, 1), refreshed: make(chan struct{})}
}

func (c *chainCache) state() (_ chainView, age time.Duration, refreshed <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.latest, c.cfg.Now().Sub(c.endedAt), c.refreshed
}

// view returns the latest view, which is not complete if it is too old.
func (c *chainCache) view(ctx context.Context, patience time.Duration) chainView {
	v, age, refreshed := c.state()
	if age > freshFor {
		select {
		case c.wanted <- struct{}{}:
		default:
		}
	}
	if age <= usableFor {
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
		next := c.refresh(ctx, previous)
		c.mu.Lock()
		c.latest, c.endedAt = next, c.cfg.Now()
		close(c.refreshed)
		c.refreshed = make(chan struct{})
		c.mu.Unlock()
	}
}

func (c *chainCache) refresh(ctx context.Context, previous chainView) chainView {
	ctx, cancel := context.WithTimeout(ctx, refreshTime)
	defer cancel()
	next, total := chainView{contracts: map[model.TokenRef]tokens{}, complete: true}, 0
	// readIndex keeps the holders that were known if no watcher answers.
	readIndex := func(ref model.TokenRef) tokens {
		if total >= maxHoldings {
			next.complete = false
			return tokens{}
		}
		indexed, complete := Indexed(ctx, c.cfg.Index, ref)
		next.complete = next.complete && complete
		t := newTokens(indexed)
		if !complete && len(indexed) == 0 {
			t.owners = previous.contracts[ref].owners
		}
		total += len(t.owners)
		return t
	}
	for _, own := range ownCollections(c.cfg) {
		ref := model.TokenRef{Chain: own.Chain, Contract: own.Contract}
		next.contracts[ref] = tokens{}
		if own.State != passes.Done {
			continue
		}
		t := readIndex(ref)
		if err := t.read(ctx, c.cfg, own.Contract, previous.contracts[ref].readings); err != nil {
			c.cfg.Log.Debug("passes of customers not read", zap.Error(err))
			next.complete = false
		}
		next.contracts[ref] = t
	}
	gated, complete := c.cfg.Gated(ctx)
	if !complete {
		next.complete = false
		gated = append(gated, previous.others...)
	}
	for _, ref := range gated {
		if _, done := next.contracts[ref]; !done {
			next.contracts[ref] = readIndex(ref)
			next.others = append(next.others, ref)
		}
	}
	return next
}
