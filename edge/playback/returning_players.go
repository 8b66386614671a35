package playback

import (
	"hash/maphash"
	"maps"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxReturning is as many players as an edge has sessions. Anybody can make up tickets, so the count stops there.
	maxReturning = 100_000
	// returningFor is how long a player is remembered.
	returningFor = time.Minute
)

// returningPlayers remembers the players that still make requests to a draining edge. The zero value is ready for
// concurrent use.
type returningPlayers struct {
	mu           sync.Mutex // guards the rest
	seed         maphash.Seed
	seen         map[uint64]time.Time // by the hash of the ticket
	last, pruned time.Time
}

func (p *returningPlayers) note(t model.Ticket, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.seen == nil {
		p.seed, p.seen = maphash.MakeSeed(), map[uint64]time.Time{}
	}
	if now.Sub(p.pruned) > returningFor {
		p.pruned = now
		maps.DeleteFunc(p.seen, func(_ uint64, at time.Time) bool { return now.Sub(at) > returningFor })
	}
	key := maphash.String(p.seed, string(t))
	if _, known := p.seen[key]; known || len(p.seen) < maxReturning {
		p.seen[key] = now
	}
	p.last = now
}

// latest returns the time of the last request, the zero time if there was none.
func (p *returningPlayers) latest() time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.last
}

// since counts the players with a request after a time.
func (p *returningPlayers) since(t time.Time) (n int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, at := range p.seen {
		if at.After(t) {
			n++
		}
	}
	return n
}
