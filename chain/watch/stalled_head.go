package watch

import (
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// Many chains make no block while nobody sends a transaction. So a head that does not move counts
// as current while its provider answers and no other provider knows a newer one.

// MultiProviderNode is a Node that also knows the heads of the chain's other providers.
type MultiProviderNode interface {
	// Newest returns the highest block number that any provider reported lately. It does not wait:
	// it starts a query whose result the next call returns.
	Newest() uint64
}

// noNewerHead records that no provider knew a newer head at an instant.
func (w *Watcher) noNewerHead(at time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	s := *w.state.Load()
	s.newestAt = at
	w.state.Store(&s)
}

// stalledFor returns the time since the head last moved or was last known to be the newest.
func (s *state) stalledFor() time.Duration { return time.Since(later(s.movedAt, s.newestAt)) }

// checkStalled returns an error when the head does not move and another provider should be used:
// another one knows a newer block, or n cannot ask the others.
func (w *Watcher) checkStalled(n Node) error {
	s := w.state.Load()
	_, stuck := s.pace.intervals(w.chain)
	if s.stalledFor() < stuck/2 {
		return nil
	}
	others, knows := n.(MultiProviderNode)
	newest := uint64(0)
	if knows {
		newest = others.Newest()
	}
	tip := s.window[len(s.window)-1].Number
	switch {
	case s.stalledFor() < stuck*3/4: // leaves time for the others' answers
		return nil
	case newest > tip:
		return fault.New("chain/watch.checkStalled", fault.Stale, "%s: head stalled at block %d, other providers are at %d", w.chain, tip, newest)
	case !knows && len(w.chain.Providers) > 1: // the next connection goes to another provider
		return fault.New("chain/watch.checkStalled", fault.Stale, "%s: head stalled at block %d", w.chain, tip)
	}
	w.log.Debug("chain is quiet", zap.Uint64("block", tip))
	w.noNewerHead(time.Now())
	return nil
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
