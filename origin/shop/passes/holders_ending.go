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
func (s Holders) Endings(ctx context.Context, within, lastsAtLeast time.Duration) (out []Ending, firstErr error) {
	for c, all := range s.expiring(int64(lastsAtLeast.Seconds())) {
		for some := range slices.Chunk(all, renewalsPerRead) {
			states, at, err := c.readCopies(ctx, some)
			if err != nil {
				firstErr = fault.Wrap("origin/shop/passes.Endings", err)
				break
			}
			for i, p := range some {
				left := states[i].Expires.Sub(nextBlockTime(at))
				if states[i].Owner == p.owner() && left > 0 && left <= within {
					out = append(out, Ending{OrderRef{c.Contract, p.Number}, states[i].Expires})
				}
			}
		}
	}
	return out, firstErr
}

// expiring returns copies of the passes that Endings reads.
func (s Holders) expiring(seconds int64) map[*collection][]pass {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := map[*collection][]pass{}
	for _, c := range s.collections {
		for _, p := range c.passes {
			isAtRest := p.State == Done && p.next() < 0 && !p.TakenBack && c.payer != nil
			if isAtRest && p.Lasts > 0 && max(p.Lasts, c.Lasts) >= seconds && p.order != nil && p.order.email() != "" {
				out[c] = append(out[c], *p)
			}
		}
	}
	return out
}

// readCopies reads some passes at a block that has their last transactions.
func (c *collection) readCopies(ctx context.Context, all []pass) ([]model.PassState, model.BlockRef, error) {
	var block uint64
	tokens := make([]string, len(all))
	for i, p := range all {
		tokens[i], block = p.id(), max(block, p.Block)
	}
	return c.readFrom(ctx, block, tokens...)
}
