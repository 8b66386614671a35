package sponsor

import (
	"context"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// watchFor is how long a mined transaction is checked for reorgs. Ethereum finalizes in a quarter of that.
	watchFor = time.Hour
	// The pause between two checks of a payment is its age, within these limits.
	minPause, maxPause = 2 * time.Second, 5 * time.Minute
	// checkTime limits one check. It is long enough for one replacement with higher fees.
	checkTime = 90 * time.Second
	// maxChecks limits the concurrent checks on one chain.
	maxChecks = 16
)

// watched is what the Ledger keeps in memory about a record.
type watched struct {
	chain    model.ChainID
	signedAt time.Time
	due      time.Time         // of the next check
	claim    model.ClaimStatus // its ID is empty for the team's jobs
}

func watch(r *record, due time.Time) watched {
	w := watched{chain: r.Chain, signedAt: r.SignedAt, due: due, claim: model.ClaimStatus{ID: r.Claim, State: model.ClaimSent, Transaction: r.Transaction, Block: r.Block}}
	if !r.MinedAt.IsZero() {
		w.claim.State = model.ClaimDone
	}
	return w
}

// schedule sets the next check of a record.
func (l *Ledger) schedule(key string, r *record) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open[key] = watch(r, time.Now().Add(min(max(time.Since(r.SignedAt), minPause), maxPause)))
}

func (l *Ledger) forget(key string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.open, key)
}

// Watches reports whether a job has a transaction that may still be mined, or be removed by a reorg.
func (l *Ledger) Watches(key string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	_, open := l.open[key]
	return open
}

// claim returns the state of a claim that has a record.
func (l *Ledger) claim(id string) (model.ClaimStatus, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, w := range l.open {
		if id != "" && w.claim.ID == id {
			return w.claim, true
		}
	}
	return model.ClaimStatus{}, false
}

// OnUndone sets the function that is told when Run finds that a job's payment had no effect, such as after a reorg.
// It must store that the job is
// open again; if it fails, it is called again later. Call OnUndone before Run.
func (l *Ledger) OnUndone(fn func(key string) error) { l.undone = fn }

// Run finishes the payments that nobody waits for, such as those of an earlier process, and resends
// transactions that a reorg removed. It returns when ctx ends.
func (l *Ledger) Run(ctx context.Context) error {
	var chains sync.WaitGroup
	for chain := range l.cfg.Chains {
		chains.Go(func() { l.runChain(ctx, chain) })
	}
	chains.Wait()
	return nil
}

func (l *Ledger) runChain(ctx context.Context, chain model.ChainID) {
	var checks sync.WaitGroup
	defer checks.Wait()
	slots := make(chan struct{}, maxChecks)
	tick := time.NewTicker(minPause)
	defer tick.Stop()
	for {
		for _, key := range l.due(chain) {
			select {
			case slots <- struct{}{}:
			case <-ctx.Done():
				return
			}
			checks.Go(func() {
				defer func() { <-slots }()
				if err := l.check(ctx, key); err != nil {
					l.cfg.Log.Warn("payment not checked", zap.Uint64("chain", uint64(chain)), zap.Error(err))
				}
			})
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// due lists the jobs to check in the order of signing, because a transaction waits for all lower nonces.
func (l *Ledger) due(chain model.ChainID) (keys []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	now := time.Now()
	for key, w := range l.open {
		if w.chain == chain && !w.due.After(now) && l.busy[key] == nil {
			keys = append(keys, key)
		}
	}
	slices.SortFunc(keys, func(a, b string) int { return l.open[a].signedAt.Compare(l.open[b].signedAt) })
	return keys
}

// check finds out what became of a job's transactions, and books it.
func (l *Ledger) check(ctx context.Context, key string) error {
	release, other := l.tryAcquire(key)
	if other != nil {
		return nil
	}
	defer release()
	r, err := l.load(key)
	if err != nil {
		return err
	}
	if r == nil {
		l.forget(key)
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, checkTime)
	defer cancel()
	out, failed := l.cfg.Chains[r.Chain].Resume(ctx, r.Signed, l.payment(key, r, func(string) {}))
	if failed != nil && !out.Pending {
		l.cfg.Log.Warn("payment had no effect", zap.Uint64("chain", uint64(r.Chain)), zap.String("transaction", r.Transaction), zap.Error(failed))
		if err := l.undone(key); err != nil {
			return err
		}
	}
	l.conclude(key, r, out, failed)
	return nil
}
