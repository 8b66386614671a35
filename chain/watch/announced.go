package watch

import (
	"context"
	"sync"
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

// prefetchLogs starts to read the logs of an announced block, unless we have that block or its bloom rules them out.
// Used by Run alone; stopLogPrefetch must be called.
func (w *Watcher) prefetchLogs(ctx context.Context, n Node, announced rpc.Header) {
	if announced.Hash.IsZero() || w.canonical.indexOf(announced.Hash) >= 0 {
		return
	}
	filter, version := w.filter()
	if !w.mayHaveLogs(announced, filter) {
		return
	}
	a := &logPrefetch{block: announced.Hash, version: version, done: make(chan struct{})}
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

// announcements holds the blocks that were announced and not yet handled, oldest first. Safe for
// concurrent use.
type announcements struct {
	mu     sync.Mutex
	blocks []rpc.Header
}

// add keeps the newest stepBlocks blocks. If the main loop is further behind, it asks for the head.
func (a *announcements) add(h rpc.Header) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.blocks = append(a.blocks[max(0, len(a.blocks)+1-stepBlocks):], h)
}

func (a *announcements) take() (blocks []rpc.Header) {
	a.mu.Lock()
	defer a.mu.Unlock()
	blocks, a.blocks = a.blocks, nil
	return blocks
}

// branchAbove returns the announced blocks that lead from tip to the newest of them, or nil if they
// do not.
func branchAbove(tip rpc.Header, announced []rpc.Header) (branch []rpc.Header) {
	for _, h := range announced {
		if extends(tip, []rpc.Header{h}) {
			branch, tip = append(branch, h), h
		}
	}
	if tip.Hash != announced[len(announced)-1].Hash {
		return nil
	}
	return branch
}

// takeAnnounced adds the announced blocks if they follow our tip, before the provider is asked for its
// head, and reports whether the tip moved. Readers get their events one round trip earlier. If the head
// turns out to be another block, they are undone like in any reorg. Only the provider's answer confirms
// the view.
func (w *Watcher) takeAnnounced(ctx context.Context, n Node) (moved bool) {
	announced := w.announced.take()
	if len(announced) == 0 {
		return false
	}
	var branch []rpc.Header
	if !w.canonical.empty() {
		branch = branchAbove(w.canonical.tip(), announced)
	}
	w.stopLogPrefetch()
	if len(branch) <= 1 { // the logs of several blocks are read together
		w.prefetchLogs(ctx, n, announced[len(announced)-1])
	}
	if len(branch) == 0 {
		return false
	}
	err := w.moveTip(ctx, n, 0, branch, time.Now())
	if err != nil {
		w.log.Debug("announced blocks not applied", zap.Error(err)) // sync asks for the head next
	}
	return err == nil
}

// latest asks for the head and returns when it asked. With giveWay, blocks that are announced meanwhile
// are applied without waiting for the answer. If the answer is the tip that they followed, or one of
// them, we have all that the provider had, and latest returns our tip. Any other answer may be outdated,
// so latest asks again.
func (w *Watcher) latest(ctx context.Context, n Node, giveWay bool) (head rpc.Header, at time.Time, err error) {
	at = time.Now()
	answered := make(chan struct{})
	go func() {
		defer close(answered)
		head, err = n.Latest(ctx)
	}()
	var tipWhenAsked uint64
	if !w.canonical.empty() {
		tipWhenAsked = w.canonical.tip().Number
	}
	woken, moved := false, false
	for waiting := giveWay; waiting; {
		select {
		case <-answered:
			waiting = false
		case <-w.wake:
			woken = true
			moved = w.takeAnnounced(ctx, n) || moved
		}
	}
	<-answered
	if woken {
		w.pollNow() // the request was sent before the wake-up, so it does not satisfy it
	}
	switch {
	case err != nil || !moved:
		return head, at, err
	case head.Number >= tipWhenAsked && w.canonical.indexOf(head.Hash) >= 0:
		return w.canonical.tip(), at, nil
	default:
		return w.latest(ctx, n, false)
	}
}
