package provider

import (
	"context"
	"time"
)

// headLifetime is how old a provider's head may be before Newest asks again.
const headLifetime = 5 * time.Second

// Newest returns the highest head that any provider of the chain reported lately, including those
// of this connection. It does not wait: outdated heads are requested in the background for the
// next call.
func (c *Conn) Newest() uint64 {
	now := time.Now()
	best, old := uint64(0), false
	for _, s := range c.pool.endpoints() {
		head, ok := s.recentHead(now)
		if ok {
			best = max(best, head)
		}
		old = old || !s.inUse() && !s.namedHeadSince(now.Add(-headLifetime))
	}
	if old {
		select {
		case c.pool.pollNow <- struct{}{}:
		default: // requested already
		}
	}
	return best
}

// namedHeadSince reports whether the provider has reported a head since an instant.
func (s *endpoint) namedHeadSince(after time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.headAt.After(after)
}

// pollIdle asks the providers without a connection for their heads.
func (p *Pool) pollIdle(ctx context.Context, clients map[*endpoint]Client) {
	for _, s := range p.endpoints() {
		if !s.inUse() {
			p.probe(ctx, s, clients)
		}
	}
}
