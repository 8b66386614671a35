package gateinfo

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

const (
	// namesPerRead is the most rules that a watcher describes at once.
	namesPerRead = 16
	// salesPerRead is the same for sales.
	salesPerRead = 8
	// readsPerChain leaves most of a watcher's slots to refused viewers, who share them. Each chain has its own, so that
	// one that does not answer delays no other.
	readsPerChain = 4
	// maxRounds bounds the rounds under way. Further keys wait in the queue.
	maxRounds = 64
	// gatherTime lets the lookups of one page share a round.
	gatherTime = 5 * time.Millisecond
	// attempts is how often a read is tried, because a reorg may replace its block.
	attempts = 2
	// readTimeout starts when a read has its turn. Each attempt takes up to two round trips to the provider.
	readTimeout = 5 * time.Second
	// unnamedTTL is for addresses without a name: a contract may yet be deployed there, or the chain did not answer.
	// It doubles up to nameTTL, because many contracts never have one.
	unnamedTTL = 15 * time.Second
)

// nobody is the wallet of all reads. Many contracts refuse questions about the zero address.
var nobody = model.Wallet{19: 1}

// Run reads what lookups have missed, until ctx ends.
func (c *Cache) Run(ctx context.Context) error {
	var rounds errgroup.Group
	rounds.SetLimit(maxRounds)
	var gathered <-chan time.Time // nil while nothing is queued
	for {
		select {
		case <-c.wake:
			if gathered == nil {
				gathered = time.After(gatherTime)
			}
		case <-gathered:
			gathered = nil
			rounds.Go(func() error { c.readQueued(ctx); return nil })
		case <-ctx.Done():
			return rounds.Wait()
		}
	}
}

// readQueued is a round: it reads the keys that are queued now.
func (c *Cache) readQueued(ctx context.Context) {
	c.mu.Lock()
	names := take(&c.names, namesPerRead, func(r model.TokenRef) model.ChainID { return r.Chain })
	sales := take(&c.sales, salesPerRead, func(r model.SaleRef) model.ChainID { return r.Chain })
	done := c.next
	c.next = make(chan struct{})
	c.rounds[done] = true
	c.mu.Unlock()

	var reads sync.WaitGroup
	for _, batch := range names {
		reads.Go(func() { c.readNames(ctx, batch) })
	}
	for _, batch := range sales {
		reads.Go(func() { c.readSales(ctx, batch) })
	}
	reads.Wait()

	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.rounds, done)
	close(done)
}

// readNames reads contracts of one chain. Watchers tell edges about contracts by describing a gate. Its rules ask for
// coins, because that kind of rule has the name, the symbol and the decimals read, of any contract.
func (c *Cache) readNames(ctx context.Context, refs []model.TokenRef) {
	rules := make([]string, len(refs))
	for i, ref := range refs {
		rules[i] = fmt.Sprintf(`{"erc20":{"chain":%d,"contract":%q,"min":"1"}}`, ref.Chain, evm.Checksum(ref.Contract))
	}
	d, err := c.describe(ctx, refs[0].Chain, json.RawMessage(`{"any":[`+strings.Join(rules, ",")+`]}`), nil)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, ref := range refs {
		i := slices.IndexFunc(d.Rules, func(r model.Requirement) bool { return r.Contract == ref.Contract })
		if err != nil || i < 0 {
			c.names.fail(ref)
			continue
		}
		r := d.Rules[i]
		got := contractInfo{name: r.Name, symbol: r.Symbol, decimals: r.Decimals, countable: r.Held != ""}
		if got.named() {
			c.names.put(ref, got, nameTTL)
			continue
		}
		before, _ := c.names.entries.Peek(ref)
		if before.value.named() { // a watcher leaves out what it could not read
			got = before.value
		}
		c.names.put(ref, got, min(max(2*before.ttl, unnamedTTL), nameTTL))
	}
}

// readSales reads sales of one chain. An answer with some of them does not say whether the others are unreadable or
// no sales, so those are asked for again.
func (c *Cache) readSales(ctx context.Context, refs []model.SaleRef) {
	for len(refs) > 0 {
		d, err := c.describe(ctx, refs[0].Chain, nil, refs)
		missing := c.putSales(refs, d.Sales)
		if len(missing) == len(refs) {
			c.putMissing(missing, err)
			return
		}
		refs = missing
	}
}

func (c *Cache) putSales(asked []model.SaleRef, found []model.Sale) (missing []model.SaleRef) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, ref := range asked {
		if i := slices.IndexFunc(found, func(s model.Sale) bool { return s.SaleRef == ref }); i >= 0 {
			c.sales.put(ref, found[i], saleTTL)
		} else {
			missing = append(missing, ref)
		}
	}
	return missing
}

// putMissing records a read that found no sale.
func (c *Cache) putMissing(refs []model.SaleRef, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, ref := range refs {
		if err != nil {
			c.sales.fail(ref)
		} else {
			c.sales.put(ref, model.Sale{}, saleTTL)
		}
	}
}

// describe waits for its turn on a chain, and asks the watchers.
func (c *Cache) describe(ctx context.Context, chain model.ChainID, gate json.RawMessage, sales []model.SaleRef) (d model.RefusalDetails, err error) {
	slots := c.slotsOf(chain)
	if err := slots.Acquire(ctx, 1); err != nil {
		return d, err
	}
	defer slots.Release(1)

	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	for range attempts {
		d, err = c.watchers.Describe(ctx, gate, nobody, nil, sales)
		if err == nil || ctx.Err() != nil {
			break
		}
	}
	return d, err
}

func (c *Cache) slotsOf(chain model.ChainID) *semaphore.Weighted {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.slots[chain] == nil {
		c.slots[chain] = semaphore.NewWeighted(readsPerChain)
	}
	return c.slots[chain]
}
