package customers

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// rereadAfter is how long a pass that nothing seems to have changed is not read again. Only a renewal with another key
// than the origin's needs that long to show.
const rereadAfter = 10 * time.Minute

// tokens is what the chain said about one contract. The index has its owners, but no expiry, and it can lag behind the
// origin's own transactions. So a pass that may expire, or about which index and origin disagree, is read as well.
type tokens struct {
	owners   map[string]model.Wallet // by token id, from the index
	readings map[string]reading      // nil for a contract that was made elsewhere
}

// reading is a pass as a provider reported it.
type reading struct {
	model.PassState
	at      time.Time
	block   uint64       // of the origin's last transaction for it, at that time
	indexed model.Wallet // its owner in the index, at that time
}

func newTokens(indexed []model.Holding) tokens {
	t := tokens{owners: make(map[string]model.Wallet, len(indexed))}
	for _, h := range indexed {
		t.owners[h.Token] = h.Wallet
	}
	return t
}

// needsReading reports whether the origin's record and the index together leave something open about a pass.
func (t tokens) needsReading(r *passes.Promise) bool {
	switch r.State {
	case passes.Held:
		return !r.Permanent || t.owners[r.Token] != r.Wallet
	case passes.Ended, passes.NotArrived:
		return !t.owners[r.Token].IsZero()
	}
	return false
}

// read fills in the readings of a collection. It reuses the earlier ones that still hold, and keeps all if it fails.
func (t *tokens) read(ctx context.Context, cfg Config, contract model.Address, earlier map[string]reading) error {
	wanted := make(map[string]uint64, len(t.owners)) // the block of the origin's last transaction, by token id
	for id := range t.owners {
		wanted[id] = 0
	}
	promises := cfg.Collections.Promises(contract)
	for i := range promises {
		r := &promises[i]
		delete(wanted, r.Token)
		if t.needsReading(r) {
			wanted[r.Token] = r.Block
		}
	}
	now := cfg.Now()
	t.readings = make(map[string]reading, len(wanted))
	var due []string
	var newest uint64
	for id, block := range wanted {
		was, known := earlier[id]
		if known {
			t.readings[id] = was
		}
		if !known || was.block != block || was.indexed != t.owners[id] || now.Sub(was.at) > rereadAfter {
			due = append(due, id)
			newest = max(newest, block)
		}
	}
	if len(due) == 0 {
		return nil
	}
	states, err := cfg.Collections.Read(ctx, contract, newest, due)
	for i, state := range states {
		t.readings[due[i]] = reading{state, now, wanted[due[i]], t.owners[due[i]]}
	}
	return err
}

// join returns the holdings of a contract, and reports whether all their end dates are known.
func (t tokens) join(pass *Pass, promises []passes.Promise, now time.Time) (all []*Holding, complete bool) {
	complete = true
	recorded := make(map[string]bool, len(promises))
	for i := range promises {
		r := &promises[i]
		recorded[r.Token] = true
		h := holdingOf(pass, r)
		all = append(all, h)
		seen, known := t.readings[r.Token]
		if !known || seen.block != r.Block { // the origin has changed it since, so its record is the newer one
			if r.State == passes.Held {
				h.endAt(r.Expires, now)
				complete = complete && (r.Permanent || !r.Expires.IsZero())
			}
			continue
		}
		isElsewhere := seen.Owner != r.Wallet
		switch {
		case r.State == passes.Held && !isElsewhere:
			h.endAt(seen.Expires, now)
		case r.State == passes.Held && seen.Owner.IsZero():
			h.State, h.Reason = passes.Ended, "burnt"
		case r.State == passes.Held:
			h.State, h.Reason = passes.Ended, "passed_on"
		}
		// It is also somebody's if the origin could not take it back.
		if !seen.Owner.IsZero() && (h.State == passes.Ended || h.State == passes.NotArrived) {
			next := heldBy(pass, r.Token, seen.PassState, now)
			next.Permanent = seen.Expires.IsZero()
			next.wasPassedOn = isElsewhere
			h.passedTo = seen.Owner
			all = append(all, next)
		}
	}
	for id, owner := range t.owners {
		if recorded[id] {
			continue
		}
		state := model.PassState{Owner: owner}
		seen, known := t.readings[id]
		if known {
			state = seen.PassState
		}
		if state.Owner.IsZero() {
			continue
		}
		h := heldBy(pass, id, state, now)
		h.Permanent = known && state.Expires.IsZero()
		if t.readings != nil {
			h.Source = passes.SourceOfToken(id)
		}
		all = append(all, h)
	}
	return all, complete
}

func holdingOf(pass *Pass, r *passes.Promise) *Holding {
	h := &Holding{Pass: pass, Token: r.Token, State: r.State, Reason: r.Reason, Detail: r.Detail, Source: r.Source, Order: r.Order,
		Wallet: r.Wallet, Passkey: r.Passkey, InAccount: r.InAccount,
		Since: r.Since, EndsAt: r.PaidUntil, Permanent: r.Permanent, stays: r.Stays}
	if r.Ordered {
		h.order = r
	}
	return h
}

func heldBy(pass *Pass, id string, state model.PassState, now time.Time) *Holding {
	h := &Holding{Pass: pass, Token: id, State: passes.Held, Wallet: state.Owner}
	h.endAt(state.Expires, now)
	return h
}

func (h *Holding) endAt(end, now time.Time) {
	h.EndsAt = end
	h.Permanent = h.Permanent && end.IsZero()
	if !end.IsZero() && !end.After(now) {
		h.State = Expired
	}
}
