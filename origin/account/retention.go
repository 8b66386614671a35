package account

import (
	"cmp"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// All entries are in memory and are exchanged whole, so both limits together must fit into MaxRecords.
const (
	// maxOpen limits the members, keys and invitations that work.
	maxOpen = 10_000
	// maxClosed limits those that have ended or expired. Above it the oldest are forgotten.
	maxClosed = 20_000
	// forgetBatch is how many entries one transaction deletes.
	forgetBatch = 500
)

// horizonKey is the row of Accounts.horizon.
const horizonKey = "horizon"

// countOpen returns the number of entries that work. The caller holds mu.
func (a *Accounts) countOpen() (n int) {
	now := a.cfg.Now()
	for _, e := range a.entries {
		if e.open(now) {
			n++
		}
	}
	return n
}

func errFull() error {
	return fault.New("origin/account.makeRoom", fault.TooMany, "the limit of %d members, keys and open invitations is reached: revoke some", maxOpen)
}

// makeRoom fails if there is no room for another entry. Ended and expired entries never take that room. The caller
// holds mu.
func (a *Accounts) makeRoom() error {
	open := a.countOpen()
	if open >= maxOpen {
		return errFull()
	}
	if len(a.entries)-open > maxClosed {
		return a.forgetOld()
	}
	return nil
}

// forgetOld deletes entries that are past their retention, and the oldest closed ones above maxClosed. The caller
// holds mu.
func (a *Accounts) forgetOld() error {
	const op = "origin/account.forgetOld"
	if _, err := a.settle(); err != nil { // keys must not lose the reason for their suspension
		return fault.Wrap(op, err)
	}
	now := a.cfg.Now()
	var old, closed []Entry
	for _, e := range a.entries {
		if e.old(now) {
			old = append(old, e)
		} else if !e.open(now) {
			closed = append(closed, e)
		}
	}
	if len(closed) > maxClosed {
		// Expired entries go first, because no origin can bring them back.
		rank := func(e Entry) int64 {
			if e.expired(now) {
				return 0
			}
			return e.CreatedAt.Unix()
		}
		slices.SortFunc(closed, func(x, y Entry) int { return cmp.Compare(rank(x), rank(y)) })
		old = append(old, closed[:len(closed)-maxClosed+forgetBatch]...)
	}
	for batch := range slices.Chunk(old, forgetBatch) {
		if err := a.forget(batch, now); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return nil
}

// forget deletes entries, and moves the horizon past those that would still work at an origin that missed their
// end. The caller holds mu.
func (a *Accounts) forget(batch []Entry, now time.Time) error {
	horizon := a.horizon
	for _, e := range batch {
		if !e.expired(now) && e.CreatedAt.After(horizon) {
			horizon = e.CreatedAt
		}
	}
	err := a.db.Update(func(t *kv.Txn) error {
		for _, e := range batch {
			if err := t.Delete(a.rows, []byte(e.ID)); err != nil {
				return err
			}
		}
		return t.Put(a.state, []byte(horizonKey), []byte(horizon.Format(time.RFC3339)))
	})
	if err != nil {
		return err
	}
	a.horizon = horizon
	for _, e := range batch {
		delete(a.entries, e.ID)
	}
	return nil
}

// readHorizon loads Accounts.horizon.
func (a *Accounts) readHorizon() error {
	raw, err := a.state.Get([]byte(horizonKey))
	if err != nil {
		if fault.KindOf(err) == fault.NotFound {
			return nil
		}
		return err
	}
	a.horizon, err = time.Parse(time.RFC3339, string(raw))
	return fault.As("origin/account.readHorizon", fault.Corrupt, err)
}

// prune forgets old entries. It closes the channel of Changed if one has expired since the last call.
func (a *Accounts) prune() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	last, now := a.pruned, a.cfg.Now()
	a.pruned = now
	for _, e := range a.entries {
		if e.open(last) && !e.open(now) {
			a.wake()
		}
	}
	return a.forgetOld()
}
