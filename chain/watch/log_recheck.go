package watch

import (
	"context"
	"maps"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/events"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// logRecheckPolls is the number of poll intervals between second reads of logs: 5 to 20 s. One
	// takes two calls for all blocks.
	logRecheckPolls = 5
	// logRecheckAge is how old the first read must be, in poll intervals: nodes behind a load
	// balancer are some hundred milliseconds apart.
	logRecheckAge = 2
)

// logRecheck is a second read of the logs of blocks that seemed to have none, although their
// headers do not rule them out. The node that answered first may not have had the block yet.
type logRecheck struct {
	blocks []rpc.Header
	cancel context.CancelFunc
	done   chan struct{} // closed when logs and err are set
	logs   [][]rpc.Log
	err    error
}

// startLogRecheck starts a second read if one is due. Used by Run alone; stopLogRecheck must be
// called.
func (w *Watcher) startLogRecheck(ctx context.Context, n Node) {
	now := time.Now()
	if w.logRecheck != nil || now.Sub(w.logRecheckAt) < logRecheckPolls*w.chain.Poll {
		return
	}

	w.mu.Lock() // Watch adds changes to the blocks
	defer w.mu.Unlock()
	incomplete := func(b block) bool { return !b.complete && now.Sub(b.fetchedAt) >= logRecheckAge*w.chain.Poll }
	first := slices.IndexFunc(w.canonical.blocks, incomplete)
	// Only contracts whose events the whole window has: others are still being added.
	contracts := slices.Collect(maps.Keys(*w.ready.Load()))
	if first < 0 || len(contracts) == 0 {
		return
	}
	last := len(w.canonical.blocks) - 1
	for !incomplete(w.canonical.blocks[last]) {
		last--
	}
	w.logRecheckAt = now
	a := &logRecheck{blocks: w.canonical.headers()[first : last+1], done: make(chan struct{})}
	ctx, a.cancel = context.WithCancel(ctx)
	w.logRecheck = a
	go func() { // ends with the calls; stopLogRecheck waits for it
		defer close(a.done)
		a.logs, a.err = w.logsOf(ctx, n, a.blocks, rpc.Filter{Contracts: contracts, Topics: events.Topics()})
	}()
}

// logRecheckDone returns a channel that is closed when a second read is over, nil while there is
// none.
func (w *Watcher) logRecheckDone() <-chan struct{} {
	if w.logRecheck == nil {
		return nil
	}
	return w.logRecheck.done
}

// stopLogRecheck cancels a second read and waits for its calls.
func (w *Watcher) stopLogRecheck() {
	if a := w.logRecheck; a != nil {
		a.cancel()
		<-a.done
		w.logRecheck = nil
	}
}

// applyLogRecheck writes the changes that only the second read found.
func (w *Watcher) applyLogRecheck() error {
	a := w.logRecheck
	w.stopLogRecheck()
	if a.err != nil {
		w.log.Debug("second read of logs failed", zap.Error(a.err)) // the next one covers the same blocks
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	var out update
	for i, h := range a.blocks {
		at := w.canonical.indexOf(h.Hash)
		if at < 0 {
			continue // replaced by a reorg
		}
		b := w.canonical.blocks[at]
		missed := slices.DeleteFunc(decodeLogs(w.chain.ID, h, a.logs[i]), func(c model.OwnershipChange) bool {
			return hasChange(b.changes, c)
		})
		if len(missed) > 0 {
			w.logCache.Remove(h.Hash) // so that the index reads it from the provider
			b.changes = mergeChanges(b.changes, missed)
			out.add = append(out.add, b)
			out.rows = append(out.rows, changeRows(w.chain.ID, block{Header: h, changes: missed}, false, "")...)
		}
	}
	if len(out.rows) > 0 {
		w.lateEvents.Add(1)
		if err := w.store.commit(out); err != nil {
			return err
		}
		w.log.Warn("events missed by the first read: a provider's node was behind", zap.Int("blocks", len(out.add)), zap.Uint64("block", out.add[0].Number))
		s := *w.state.Load()
		s.seq = w.store.journal.Last()
		w.state.Store(&s)
	}
	for _, b := range out.add {
		w.canonical.blocks[w.canonical.indexOf(b.Hash)].changes = b.changes
	}
	for _, h := range a.blocks {
		if at := w.canonical.indexOf(h.Hash); at >= 0 {
			w.canonical.blocks[at].complete = true
		}
	}
	return nil
}
