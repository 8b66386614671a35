package passes

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// renewalsPerRead is how many passes of a list are read from the chain at a time.
const renewalsPerRead = 200

var errTooLate = fault.At("origin/shop/passes", fault.Invalid, "/until", "want a time within 100 years")

// Renew begins to extend a pass by so many seconds, or by the collection's time if that is 0. An expired pass counts
// from now. Renew returns the new expiry.
func (s Holders) Renew(ctx context.Context, contract model.Address, number, seconds int64) (time.Time, error) {
	const op = "origin/shop/passes.Renew"
	var until time.Time
	err := s.request(ctx, contract, number, func(c *collection, p *pass, st model.PassState, now time.Time) (*pass, error) {
		seconds = cmp.Or(seconds, c.Lasts)
		from, err := p.renewableFrom(st, now)
		if err = cmp.Or(checkLasts(seconds), err); err != nil {
			return nil, err
		}
		if seconds == 0 {
			return nil, fault.At(op, fault.Invalid, "/lasts_seconds", "say how long to extend the pass")
		}
		until = from.Add(time.Duration(seconds) * time.Second)
		return p.giving(until).with(change{Kind: renewal, Expires: until})
	})
	return until, fault.Wrap(op, err)
}

// RenewUntil begins to extend a pass to a time, unless it is valid that long already. So repeating it changes nothing. It
// returns the expiry that the pass has or will have.
func (s Holders) RenewUntil(ctx context.Context, contract model.Address, number int64, until time.Time) (time.Time, error) {
	expires, _, err := s.renewUntil(ctx, contract, number, until, false)
	return expires, err
}

// Renew is Holders.RenewUntil for time that a card has paid for. It reports whether a renewal has begun.
func (s Checkouts) Renew(ctx context.Context, contract model.Address, number int64, until time.Time) (began bool, err error) {
	_, began, err = Holders(s).renewUntil(ctx, contract, number, until, true)
	return began, err
}

func (s Holders) renewUntil(ctx context.Context, contract model.Address, number int64, until time.Time, byCard bool) (_ time.Time, began bool, _ error) {
	const op = "origin/shop/passes.RenewUntil"
	expires := until.UTC().Truncate(time.Second)
	err := s.request(ctx, contract, number, func(_ *collection, p *pass, st model.PassState, now time.Time) (*pass, error) {
		if !byCard {
			p = p.giving(expires)
		}

		from, err := p.renewableFrom(st, now)
		switch {
		case err != nil:
			return nil, err
		case expires.Sub(now) > maxLasts*time.Second:
			return nil, errTooLate
		case expires.Sub(from) >= clockSlack:
			began = true
			return p.with(change{Kind: renewal, Expires: expires})
		case from.After(now):
			expires = from
		default:
			expires = st.Expires
		}
		return p, nil
	})
	return expires, began, fault.Wrap(op, err)
}

// giving returns a copy of the pass that the team wants valid until a time.
func (p pass) giving(until time.Time) *pass {
	p.GivenUntil = later(p.GivenUntil, until)
	return &p
}

// renewableFrom returns the time from which a renewal counts, or why the pass cannot be renewed.
func (p *pass) renewableFrom(st model.PassState, now time.Time) (time.Time, error) {
	const op = "origin/shop/passes"
	switch {
	case st.Owner.IsZero() || p.leaving():
		return time.Time{}, fault.New(op, fault.Conflict, "pass %d has not arrived yet, or was taken back", p.Number)
	case st.Expires.IsZero():
		return time.Time{}, fault.New(op, fault.Conflict, "pass %d does not expire, so it needs no renewal", p.Number)
	}
	from := later(now, st.Expires)
	for _, ch := range p.Changes { // the read may not show them yet
		if ch.Kind == renewal && ch.State != Failed {
			from = later(from, ch.Expires)
		}
	}
	return from, nil
}

// Renewal is a pass that a list has paid for.
type Renewal struct {
	Number    int64
	PaidUntil time.Time // zero for one more period of the collection
}

// Renewed is what became of a Renewal: its pass is being extended until a time, or is left as it is for a reason.
type Renewed struct {
	Until  time.Time
	Reason string
}

// RenewList begins to extend the passes of a list; with dryRun it only says what it would do. Importing a list twice
// is harmless: a date is absolute, and without one a list renews a pass once a day. After an error, some passes may
// have been renewed.
func (s Holders) RenewList(ctx context.Context, contract model.Address, all []Renewal, dryRun bool) ([]Renewed, error) {
	const op = "origin/shop/passes.RenewList"
	var out []Renewed
	for some := range slices.Chunk(all, renewalsPerRead) {
		c, err := s.deployed(contract)
		if err != nil {
			return nil, fault.Wrap(op, err)
		}
		ids := make([]string, len(some))
		for i, r := range some {
			ids[i] = strconv.FormatInt(r.Number, 10)
		}
		states, at, err := c.readFrom(ctx, 0, ids...)
		if err != nil {
			return nil, fault.Wrap(op, err)
		}
		done, err := s.renewRead(c, some, states, nextBlockTime(at), dryRun)
		if err != nil {
			return nil, fault.Wrap(op, err)
		}
		out = append(out, done...)
	}
	return out, nil
}

// renewRead renews passes whose states have been read.
func (s Holders) renewRead(c *collection, all []Renewal, states []model.PassState, now time.Time, dryRun bool) ([]Renewed, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := make([]Renewed, len(all))
	var renewed []record
	for i, r := range all {
		next, err := c.renewedByList(r, states[i], now)
		if err != nil {
			out[i].Reason = fault.Public(err)
			continue
		}
		out[i].Until = next.last().Expires
		renewed = append(renewed, next)
	}
	if dryRun {
		return out, nil
	}
	return out, s.commit(c, renewed...)
}

// renewedByList returns the record of a pass with its renewal.
func (c *collection) renewedByList(r Renewal, st model.PassState, now time.Time) (*pass, error) {
	const op = "origin/shop/passes"
	p := c.passes[r.Number]
	if p == nil {
		return nil, fault.New(op, fault.NotFound, "the collection has no pass %d", r.Number)
	}
	from, err := p.renewableFrom(st, now)
	if err != nil {
		return nil, err
	}
	wasRenewedToday := slices.ContainsFunc(p.Changes, func(ch change) bool {
		return ch.ByList && ch.State != Failed && time.Since(ch.AskedAt) < keepChanges
	})
	until := r.PaidUntil
	switch {
	case !until.IsZero() && until.Sub(from) < clockSlack:
		return nil, fault.New(op, fault.Conflict, "it is valid until %s already", from.Format(time.DateOnly))
	case until.Sub(now) > maxLasts*time.Second: // some shops write 9999-12-31 for "never"
		until = now.Add(maxLasts * time.Second)
	case !until.IsZero():
	case c.Lasts == 0:
		return nil, fault.New(op, fault.Conflict, "the list has no date, and the collection no period")
	case wasRenewedToday:
		return nil, fault.New(op, fault.Conflict, "a list has renewed it within the last 24 hours")
	default:
		until = from.Add(time.Duration(c.Lasts) * time.Second)
	}
	return p.giving(until).with(change{Kind: renewal, Expires: until, ByList: true})
}
