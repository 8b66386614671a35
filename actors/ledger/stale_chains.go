package ledger

import (
	"maps"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// confirm notes that the chain's head is known as of the moment the pull was sent, less the age
// that the watcher stated.
func (s *State) confirm(id model.ChainID, v *model.ChainView, asked time.Time) []effect {
	c := s.chains[id]
	at := asked.Add(-v.Age)
	if c == nil || v.Head.Chain != id || !at.After(c.confirmed) {
		return nil
	}
	c.confirmed = at
	return []effect{confirmChain{id, at}}
}

// lastInOrder returns when the chain was last confirmed or said to rest. It is for operators: sessions go by
// confirmations alone.
func (c *chain) lastInOrder() time.Time {
	if c.rested.After(c.confirmed) {
		return c.rested
	}
	return c.confirmed
}

// checkStale reports chains that became stale, or recovered.
func (s *State) checkStale(now time.Time) []effect {
	var out []effect
	for _, id := range slices.Sorted(maps.Keys(s.chains)) {
		c := s.chains[id]
		stale := c.confirmed.IsZero() || now.Sub(c.lastInOrder()) > s.staleAfter
		if stale == c.stale {
			continue
		}
		c.stale = stale
		if stale {
			out = append(out, reportStale{id})
		} else {
			out = append(out, reportRecovered{id})
		}
	}
	return out
}
