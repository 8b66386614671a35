package watch

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// restGrace is how late a resting watcher may be with a confirmation, and still count as healthy. It covers a
	// timeout and the change to another provider.
	restGrace = 10 * time.Second
	// RecentView waits up to refreshWait for a newer head, and looks for it every refreshPoll.
	refreshWait, refreshPoll = time.Second, 10 * time.Millisecond
)

// rest says whether somebody needs the chain, and whether it rests. Safe for concurrent use.
type rest struct {
	neededAt atomic.Pointer[time.Time]
	// due is when the head must have been confirmed again. It is nil while the watcher is awake, which begins when it
	// has caught up. Only Run writes it.
	due atomic.Pointer[time.Time]
	// interrupt ends followSlowly; nil while that is not running.
	interrupt atomic.Pointer[context.CancelFunc]
}

// expectNow makes the next confirmation of a resting chain due at once, unless it is overdue already.
func (r *rest) expectNow() {
	if due, now := r.due.Load(), time.Now(); due != nil && now.Before(*due) {
		r.due.Store(&now)
	}
}

// Wake makes the watcher follow every block, for at least Chain.Rest. It does not wait: View is Resting until the
// watcher has caught up.
func (w *Watcher) Wake() {
	w.rest.neededAt.Store(new(time.Now()))
	if interrupt := w.rest.interrupt.Load(); interrupt != nil {
		(*interrupt)()
	}
}

// Resting reports whether the chain is followed slowly, or the watcher has yet to catch up after that.
func (w *Watcher) Resting() bool { return w.rest.due.Load() != nil }

// mayRest reports whether nobody has needed the chain lately.
func (w *Watcher) mayRest() bool {
	return w.chain.Rest > 0 && time.Since(*w.rest.neededAt.Load()) >= w.chain.Rest
}

// endRest lets decisions use the head again. Used by Run alone, after it has caught up.
func (w *Watcher) endRest() {
	if w.rest.due.Swap(nil) == nil {
		return
	}
	w.log.Info("chain awake")

	w.mu.Lock()
	defer w.mu.Unlock()
	w.signalHead()
}

// RecentView is View for reads that decide nothing, such as a price. A resting watcher first reads the head once, but
// does not wake, so that crawlers cannot keep it awake.
func (w *Watcher) RecentView(ctx context.Context) *model.ChainView {
	v := w.View()
	if v == nil || !v.RestsOnSchedule() || v.Age <= w.chain.Poll {
		return v
	}

	ctx, cancel := context.WithTimeout(ctx, refreshWait)
	defer cancel()
	recent := time.Now().Add(-w.chain.Poll)
	w.pollNow()
	for w.state.Load().confirmed.Before(recent) && ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-time.After(refreshPoll):
		}
	}
	return w.View()
}
