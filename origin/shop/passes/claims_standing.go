package passes

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// sightingTTL is how long what the chain has said about a pass is shown again.
	sightingTTL = 30 * time.Second
	// Pages ask for these reads, and payments share their provider. So they are few, and short.
	maxStandingReads = 4
	// standingTimeout covers up to six round trips of 300 ms: the payer's poll that is under way, its next one, and
	// the pass's owner and expiry.
	standingTimeout = 3 * time.Second
)

// Standing is what has become of a claimed pass. Its zero value stands for a valid pass that does not expire.
type Standing struct {
	EndsAt time.Time
	Gone   bool // its holder has passed it on, or burnt it
}

// Ended reports whether the pass has expired.
func (s Standing) Ended() bool { return !s.EndsAt.IsZero() && !s.EndsAt.After(time.Now()) }

// sighting is a pass as it was minted or read. It is only in memory.
type sighting struct {
	model.PassState
	block uint64 // pass.Block at that time; a later transaction outdates it
	at    time.Time
}

// Standing tells what has become of the pass of a claimed link. If the chain cannot be read now, it returns what it last
// knew.
func (s Claims) Standing(ctx context.Context, secret string) Standing {
	s.mu.Lock()
	l, err := s.linkOf(secret)
	var p pass
	if err == nil && l.collection.passes[l.order.Number] != nil {
		p = *l.collection.passes[l.order.Number]
	}
	s.mu.Unlock()
	if p.State != Done || l.collection.payer == nil {
		return Standing{}
	}
	if p.Lasts == 0 && p.onPasskey() { // only the origin can change it
		return Standing{}
	}
	if p.seen.block != p.Block {
		p.seen = sighting{}
	}
	if time.Since(p.seen.at) > sightingTTL {
		s.sight(ctx, l.collection, &p)
	}
	return Standing{EndsAt: p.seen.Expires, Gone: !p.seen.at.IsZero() && p.seen.Owner != p.owner()}
}

// sight reads a pass, unless too many reads are under way, and notes the result in the copy p and in its record.
func (s Claims) sight(ctx context.Context, c *collection, p *pass) {
	if !s.standingReads.TryAcquire(1) {
		return
	}
	defer s.standingReads.Release(1)

	ctx, cancel := context.WithTimeout(ctx, standingTimeout)
	defer cancel()
	states, _, err := c.readFrom(ctx, p.Block, p.id())
	if err != nil {
		return
	}
	p.seen = sighting{states[0], p.Block, time.Now()}
	s.mu.Lock()
	defer s.mu.Unlock()
	c.passes[p.Number].seen = p.seen
}
