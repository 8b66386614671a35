package passes

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Ending is the pass of an order, and when it expires.
type Ending struct {
	Order OrderRef
	At    time.Time
}

// Endings reads from the chain which passes expire within some time and are still with their buyers. It covers the orders
// with an email address whose pass, or its collection, lasts at least so long. After an error, it has those that it has found.
func (s Holders) Endings(ctx context.Context, within, lastsAtLeast time.Duration) (out []Ending, lastErr error) {
	for c, all := range s.expiring(int64(lastsAtLeast.Seconds())) {
		err := c.readEach(ctx, all, func(p *pass, st model.PassState, at model.BlockRef) error {
			left := st.Expires.Sub(nextBlockTime(at))
			if st.Owner == p.owner() && left > 0 && left <= within {
				out = append(out, Ending{OrderRef{c.Contract, p.Number}, st.Expires})
			}
			return nil
		})
		if err != nil {
			lastErr = fault.Wrap("origin/shop/passes.Endings", err)
		}
	}
	return out, lastErr
}

// readEach reads copies of passes from the chain, at blocks that have their last transactions.
func (c *collection) readEach(ctx context.Context, all []pass, fn func(*pass, model.PassState, model.BlockRef) error) error {
	for some := range slices.Chunk(all, renewalsPerRead) {
		var block uint64
		var ids []string
		for _, p := range some {
			block = max(block, p.Block)
			ids = append(ids, p.id())
		}

		states, at, err := c.readFrom(ctx, block, ids...)
		for i := 0; err == nil && i < len(some); i++ {
			err = fn(&some[i], states[i], at)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// expiring returns copies of the passes that Endings reads.
func (s Holders) expiring(seconds int64) map[*collection][]pass {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := map[*collection][]pass{}
	for _, c := range s.collections {
		for _, p := range c.passes {
			if p.isAtRest() && c.payer != nil && p.Lasts > 0 && max(p.Lasts, c.Lasts) >= seconds && p.order != nil && p.order.email() != "" {
				out[c] = append(out[c], *p)
			}
		}
	}
	return out
}
