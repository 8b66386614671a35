package webhook

import (
	"context"
	"time"
)

// Step sends everything that is due now, and returns when there is more to do, the zero time if only a new
// event makes a difference.
func (h *Hooks) Step(ctx context.Context) (next time.Time, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.senders {
		for {
			at, err := s.work(ctx)
			if err != nil {
				return at, err
			}
			if at.IsZero() || at.After(h.cfg.Now()) {
				if next.IsZero() || !at.IsZero() && at.Before(next) {
					next = at
				}
				break
			}
		}
	}
	return next, nil
}
