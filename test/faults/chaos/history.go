package main

import (
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// never stands for an event that did not happen.
const never = time.Duration(1<<63 - 1)

// holding lists the holders of the passes under a head of the chain.
type holding struct {
	from   time.Time // earliest time at which the block can have become the head
	seen   time.Time // latest time: when this program saw it
	block  model.BlockRef
	owners []int // wallet of each pass
}

func (h holding) has(wallet int) bool { return slices.Contains(h.owners, wallet) }

// truth is the chain's history, head by head, by this program's monotonic clock. Within the
// uncertainty of the announcements it favours the wallet: a holding lasts from the earliest time
// of its block until the next block was seen. It is safe for concurrent use.
type truth struct {
	mu    sync.Mutex // guards the fields below
	heads []holding
	began time.Time // start of our current change of the chain, zero if there is none
}

// begin records that we may change the head from now on.
func (t *truth) begin(now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.began = now
}

// end records that the change is complete and its head has been recorded.
func (t *truth) end() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.began = time.Time{}
}

// note records a head and the time at which it was seen.
func (t *truth) note(at time.Time, block model.BlockRef, owners []int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	h := holding{from: at, seen: at, block: block, owners: owners}
	if !t.began.IsZero() && t.began.Before(at) {
		h.from = t.began
	}
	t.heads = append(t.heads, h)
}

// head returns the latest head. ok is false before the first.
func (t *truth) head() (holding, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.heads) == 0 {
		return holding{}, false
	}
	return t.heads[len(t.heads)-1], true
}

// knows reports whether a block has been recorded.
func (t *truth) knows(hash model.Hash) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.ContainsFunc(t.heads, func(h holding) bool { return h.block.Hash == hash })
}

// sinceHeld returns how long before at a wallet last held a pass: 0 if it held one at that time,
// never if it had not held one.
func (t *truth) sinceHeld(wallet int, at time.Time) time.Duration {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := len(t.heads) - 1; i >= 0; i-- {
		h := t.heads[i]
		if h.from.After(at) || !h.has(wallet) {
			continue
		}
		if i == len(t.heads)-1 {
			return 0
		}
		return max(0, at.Sub(t.heads[i+1].seen))
	}
	return never
}

// loss is the loss of a wallet's right.
type loss struct {
	wallet int
	at     time.Time // when this program saw it
	until  time.Time // earliest return of the right, or the end of the requested period
}

// losses returns the losses seen in [from, to).
func (t *truth) losses(from, to time.Time) []loss {
	t.mu.Lock()
	defer t.mu.Unlock()
	var out []loss
	for i := 1; i < len(t.heads); i++ {
		before, h := t.heads[i-1], t.heads[i]
		if h.seen.Before(from) || !h.seen.Before(to) {
			continue
		}
		for _, w := range before.owners {
			if h.has(w) || slices.ContainsFunc(out, func(l loss) bool { return l.wallet == w && l.at.Equal(h.seen) }) {
				continue
			}
			l := loss{wallet: w, at: h.seen, until: to}
			for _, later := range t.heads[i+1:] {
				if later.has(w) {
					l.until = later.from
					break
				}
			}
			out = append(out, l)
		}
	}
	return out
}
