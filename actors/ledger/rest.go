package ledger

import (
	"context"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// wantedFor is how long pulls report a chain as needed after Wake. It outlasts a lost pull.
	wantedFor = 3 * time.Second
	// wakePoll is the time between pulls while somebody waits for a chain to wake.
	wakePoll = 25 * time.Millisecond
	// restingFor is how long a watcher's word that a chain rests is good for. It is as long as nodes accept an
	// unconfirmed head before they are not ready.
	restingFor = 10 * time.Second
)

// wants remembers the chains that viewers are about to need. Safe for concurrent use.
type wants struct {
	pull chan struct{} // holds a token when the watchers should be asked now

	mu       sync.Mutex // guards the rest
	at       map[model.ChainID]time.Time
	pulledAt time.Time
}

// Resting reports whether the chain's head is old only because nobody needs the chain. That is healthy, but it confirms
// nothing.
func (l *Ledger) Resting(chain model.ChainID) bool {
	v := l.views.get(chain)
	return v.rested.After(v.confirmed) && time.Since(v.rested) <= restingFor
}

// Wake tells all watchers of a chain that this edge needs it. It does not wait.
func (l *Ledger) Wake(chain model.ChainID) {
	w, now := &l.wants, time.Now()
	w.mu.Lock()
	defer w.mu.Unlock()

	w.at[chain] = now
	if l.Resting(chain) && now.Sub(w.pulledAt) >= wakePoll {
		w.pulledAt = now
		select {
		case w.pull <- struct{}{}:
		default:
		}
	}
}

// AwaitAwake wakes chains, and waits until those that rest have a head that was confirmed within maxAge, or ctx ends.
func (l *Ledger) AwaitAwake(ctx context.Context, chains []model.ChainID, maxAge time.Duration) {
	for oldest := time.Now().Add(-maxAge); ; {
		waits := false
		for _, chain := range chains {
			l.Wake(chain)
			waits = waits || (l.Resting(chain) && l.views.get(chain).confirmed.Before(oldest))
		}
		if !waits {
			return
		}

		select {
		case <-ctx.Done():
			return
		case <-time.After(wakePoll):
		}
	}
}

// needs reports whether this edge keeps a chain from resting.
func (l *Ledger) needs(chain model.ChainID) bool {
	if l.cfg.HasSessions == nil || l.cfg.HasSessions(chain) {
		return true
	}

	l.wants.mu.Lock()
	defer l.wants.mu.Unlock()
	return time.Since(l.wants.at[chain]) < wantedFor
}

// noteRest records a watcher's answer that a chain rests.
func (s *State) noteRest(id model.ChainID, v *model.ChainView, asked time.Time) []effect {
	c := s.chains[id]
	if c == nil || v.Head.Chain != id || !v.RestsOnSchedule() || !asked.After(c.rested) {
		return nil
	}
	c.rested = asked
	return []effect{noteResting{id, asked}}
}

// pullWatchers makes the next pull from each watcher due soon.
func (s *State) pullWatchers(now time.Time) {
	for _, n := range s.nodes {
		for feed := range n.feeds {
			if chainOf(feed) != 0 {
				n.pullSoon(now)
			}
		}
	}
}
