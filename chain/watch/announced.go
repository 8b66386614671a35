package watch

import (
	"context"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

// logPrefetch reads the logs of an announced block while the provider is asked for its head or
// for the blocks in between. They are used only if that very block comes next.
type logPrefetch struct {
	block   model.Hash
	version uint64 // of the filter
	cancel  context.CancelFunc
	done    chan struct{} // closed when logs and err are set
	logs    []rpc.Log
	err     error
}

// prefetchLogs starts to read the logs of an announced block, unless we have that block. Used by
// Run alone; stopLogPrefetch must be called.
func (w *Watcher) prefetchLogs(ctx context.Context, n Node, announced model.Hash) {
	if announced.IsZero() || w.canonical.indexOf(announced) >= 0 {
		return
	}
	filter, version := w.filter()
	if len(filter.Contracts) == 0 {
		return
	}
	a := &logPrefetch{block: announced, version: version, done: make(chan struct{})}
	ctx, a.cancel = context.WithCancel(ctx)
	w.logPrefetch = a
	go func() { // ends with the call; stopLogPrefetch waits for it
		defer close(a.done)
		logs, err := n.LogsOf(ctx, []model.Hash{a.block}, filter)
		if a.err = err; err == nil {
			a.logs = logs[0]
		}
	}()
}

// stopLogPrefetch cancels the read and waits for it.
func (w *Watcher) stopLogPrefetch() {
	if a := w.logPrefetch; a != nil {
		a.cancel()
		<-a.done
		w.logPrefetch = nil
	}
}

// prefetchedLogs returns the logs of these blocks if they were prefetched with this filter.
func (w *Watcher) prefetchedLogs(blocks []model.Hash, version uint64) ([][]rpc.Log, bool) {
	a := w.logPrefetch
	if a == nil || len(blocks) != 1 || blocks[0] != a.block || version != a.version {
		return nil, false
	}
	<-a.done
	return [][]rpc.Log{a.logs}, a.err == nil
}

// applyAnnounced adds an announced block if it follows our tip, before the provider is
// asked for its head. Readers get its events one round trip earlier. If the head turns out to be
// another block, this one is undone like in any reorg. Only the provider's answer confirms the
// view. The result tells whether the block was added.
func (w *Watcher) applyAnnounced(ctx context.Context, n Node, announced rpc.Header) bool {
	if w.canonical.empty() || !extends(w.canonical.tip(), []rpc.Header{announced}) {
		return false
	}
	err := w.moveTip(ctx, n, 0, []rpc.Header{announced}, time.Now())
	if err != nil {
		w.log.Debug("announced block not applied", zap.Error(err)) // sync asks for the head next
	}
	return err == nil
}

// takeAnnounced handles the newest announcement, if there is one, and reports whether the tip moved.
func (w *Watcher) takeAnnounced(ctx context.Context, n Node) (moved bool) {
	announced := w.announced.Swap(nil)
	if announced == nil {
		return false
	}
	w.stopLogPrefetch()
	w.prefetchLogs(ctx, n, announced.Hash)
	return w.applyAnnounced(ctx, n, *announced)
}

// latest asks for the head and returns when it asked. With giveWay, a block that is announced
// meanwhile is applied without waiting for the answer. That answer may then be outdated, so latest
// asks again.
func (w *Watcher) latest(ctx context.Context, n Node, giveWay bool) (head rpc.Header, at time.Time, err error) {
	at = time.Now()
	answered := make(chan struct{})
	go func() {
		defer close(answered)
		head, err = n.Latest(ctx)
	}()
	woken := false
	for waiting := giveWay; waiting; {
		select {
		case <-answered:
			waiting = false
		case <-w.wake:
			woken = true
			if w.takeAnnounced(ctx, n) {
				if <-answered; err == nil {
					return w.latest(ctx, n, false)
				}
			}
		}
	}
	<-answered
	if woken {
		w.CheckHead() // the request was sent before the wake-up, so it does not satisfy it
	}
	return head, at, err
}
