package account

import (
	"cmp"
	"context"
	"reflect"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/exchange"
)

// MaxRecords limits the JSON of Records in bytes.
const MaxRecords = 16 << 20

// Records are the entries that origins exchange.
type Records struct {
	Entries []Entry `json:"entries"`
}

// Exchange merges the entries of another origin and returns its own, except those that have merely expired.
func (a *Accounts) Exchange(in Records) (Records, error) {
	const op = "origin/account.Exchange"
	a.mu.Lock()
	defer a.mu.Unlock()
	changed, err := a.mergeAll(in.Entries)
	if changed {
		_, serr := a.settle()
		err = cmp.Or(err, serr)
		a.announceLapses()
	}
	if err != nil {
		return Records{}, fault.Wrap(op, err)
	}
	out, now := Records{Entries: make([]Entry, 0, len(a.entries))}, a.cfg.Now()
	for _, e := range a.entries {
		if e.Ended || !e.expired(now) {
			out.Entries = append(out.Entries, e)
		}
	}
	return out, nil
}

// mergeAll stores what is new in entries, and reports whether that is more than times of use. Lack of room for one
// entry does not keep the others, which may be revocations, from being merged. The caller holds mu.
func (a *Accounts) mergeAll(entries []Entry) (changed bool, err error) {
	now, room := a.cfg.Now(), maxOpen-a.countOpen()
	for _, e := range entries {
		was, known := a.entries[e.ID]
		forgotten := !known && !a.horizon.IsZero() && !e.CreatedAt.After(a.horizon)
		if e.ID == "" || forgotten || !known && (e.old(now) || e.expired(now)) {
			continue
		}
		if !known && e.open(now) {
			if room--; room < 0 {
				err = errFull()
				continue
			}
		}
		next := was.merge(e)
		same := known && next.text() == was.text() && reflect.DeepEqual(next.Lineage, was.Lineage) && next.Ownership == was.Ownership
		if same && next.UsedAt == was.UsedAt {
			continue
		}
		if err := a.store(next); err != nil {
			return changed, err
		}
		changed = changed || !same
	}
	return changed, err
}

// share sends changed entries to the other origins, so that they count everywhere when it returns.
// An origin that does not answer asks for them as soon as it can.
func (a *Accounts) share(ctx context.Context, changed ...Entry) {
	if len(changed) == 0 {
		return
	}
	if err := a.replicator.Share(context.WithoutCancel(ctx), Records{changed}); err != nil {
		a.cfg.Log.Warn("another origin does not know yet that somebody gained or lost access", zap.Error(err))
	}
}

// Connect tells the accounts how to reach the other origins. It must be called before they are used.
func (a *Accounts) Connect(p exchange.Peers) {
	a.replicator = exchange.Replicator[Records]{Peers: p, Path: "/accounts", LimitBytes: MaxRecords, Merge: a.Exchange, Log: a.cfg.Log}
}

// Run keeps the entries of all origins the same until ctx ends.
func (a *Accounts) Run(ctx context.Context) error {
	if a.cfg.RequiresSSO {
		if err := a.endOtherLogins(); err != nil {
			a.cfg.Log.Warn("sessions without single sign-on not deleted", zap.Error(err))
		}
	}

	for _, key := range a.List(Key) {
		if _, isSuspended := a.Rights(key); isSuspended {
			a.cfg.Log.Warn("API key suspended until an owner adopts it", zap.String("id", key.ID), zap.String("name", key.Name))
		}
	}

	return a.replicator.Run(ctx, func() {
		if err := a.prune(); err != nil {
			a.cfg.Log.Warn("old accounts not deleted", zap.Error(err))
		}
	})
}
