package gateinfo

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

const (
	// namesPerRead is the most rules that a watcher describes at once.
	namesPerRead = 16
	// concurrentReads leaves most of a watcher's slots to refused viewers, who share them.
	concurrentReads = 2
	// attempts is how often a read is tried, because a watcher has only half a second for it.
	attempts = 2
	// roundTimeout keeps a chain that does not answer from delaying later lookups for long.
	roundTimeout = 5 * time.Second
	// unnamedTTL is for addresses without a name: a contract may yet be deployed there, or the chain did not answer.
	// It doubles up to nameTTL, because many contracts never have one.
	unnamedTTL = 15 * time.Second
)

// nobody is the wallet of all reads. Many contracts refuse questions about the zero address.
var nobody = model.Wallet{19: 1}

// Run reads what lookups have missed, until ctx ends.
func (c *Cache) Run(ctx context.Context) error {
	for {
		select {
		case <-c.wake:
			c.readQueued(ctx)
		case <-ctx.Done():
			return nil
		}
	}
}

func (c *Cache) readQueued(ctx context.Context) {
	c.mu.Lock()
	names := take(&c.names, namesPerRead, func(r model.TokenRef) model.ChainID { return r.Chain })
	sales := take(&c.sales, 1, func(r model.SaleRef) model.ChainID { return r.Chain })
	done := c.next
	c.current, c.next = done, make(chan struct{})
	c.mu.Unlock()
	defer close(done)

	ctx, cancel := context.WithTimeout(ctx, roundTimeout)
	defer cancel()
	var reads errgroup.Group
	reads.SetLimit(concurrentReads)
	for _, batch := range names {
		reads.Go(func() error { c.readNames(ctx, batch); return nil })
	}
	for _, ref := range slices.Concat(sales...) {
		reads.Go(func() error { c.readSale(ctx, ref); return nil })
	}
	_ = reads.Wait() // never fails
}

// readNames reads contracts of one chain. Watchers tell edges about contracts by describing a gate. Its rules ask for
// coins, because that kind of rule has the name, the symbol and the decimals read, of any contract.
func (c *Cache) readNames(ctx context.Context, refs []model.TokenRef) {
	rules := make([]string, len(refs))
	for i, ref := range refs {
		rules[i] = fmt.Sprintf(`{"erc20":{"chain":%d,"contract":%q,"min":"1"}}`, ref.Chain, evm.Checksum(ref.Contract))
	}
	d, err := c.describe(ctx, json.RawMessage(`{"any":[`+strings.Join(rules, ",")+`]}`), nil)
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

func (c *Cache) readSale(ctx context.Context, ref model.SaleRef) {
	d, err := c.describe(ctx, nil, []model.SaleRef{ref})
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case err != nil:
		c.sales.fail(ref)
	case len(d.Sales) == 0:
		c.sales.put(ref, model.Sale{}, saleTTL)
	default:
		c.sales.put(ref, d.Sales[0], saleTTL)
	}
}

func (c *Cache) describe(ctx context.Context, gate json.RawMessage, sales []model.SaleRef) (d model.RefusalDetails, err error) {
	for range attempts {
		if d, err = c.watchers.Describe(ctx, gate, nobody, nil, sales); err == nil {
			break
		}
	}
	return d, err
}
