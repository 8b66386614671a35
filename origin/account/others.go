package account

import (
	"context"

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

// Exchange merges the entries of another origin and returns all entries.
func (a *Accounts) Exchange(in Records) (Records, error) {
	const op = "origin/account.Exchange"
	a.mu.Lock()
	defer a.mu.Unlock()
	changed := false
	for _, e := range in.Entries {
		was, known := a.entries[e.ID]
		if e.ID == "" || e.old(a.cfg.Now()) {
			continue
		}
		if !known {
			if err := a.makeRoom(); err != nil && e.Ended {
				continue // nothing to end here
			} else if err != nil {
				return Records{}, fault.Wrap(op, err)
			}
		}
		now := was.merge(e)
		if known && now.UsedAt == was.UsedAt && now.text() == was.text() {
			continue
		}
		if err := a.store(now); err != nil {
			return Records{}, err
		}
		changed = changed || now.text() != was.text()
	}
	if changed {
		a.wake()
	}
	out := Records{Entries: make([]Entry, 0, len(a.entries))}
	for _, e := range a.entries {
		out.Entries = append(out.Entries, e)
	}
	return out, nil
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
	return a.replicator.Run(ctx, func() {
		if err := a.prune(); err != nil {
			a.cfg.Log.Warn("old accounts not deleted", zap.Error(err))
		}
	})
}
