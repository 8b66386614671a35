// Package groupcommit merges the writes that wait while another one is under way. A store that allows one writer at a time
// then needs one transaction for all of them, so the wait does not grow with the number of writers. A write that finds
// the store idle is not delayed.
package groupcommit

import (
	"errors"
	"slices"
	"sync"
	"time"
)

// singlyFor is how long writes are not merged after one has failed. A write that timed out may still commit, and stores
// recognize its retry by the first item. It also keeps a write that always fails from failing others.
const singlyFor = 30 * time.Second

// errAborted is the result of a write that panicked.
var errAborted = errors.New("the write was aborted")

// Writer merges concurrent writes of items. Safe for concurrent use.
type Writer[T any] struct {
	limit  int
	write  func([]T) error
	failed time.Time // of the latest failure. Only the group that writes uses it

	mu    sync.Mutex // guards the rest, and each group until it has begun
	last  *group[T]  // the newest group
	begun *group[T]  // the newest group that has begun to write, and so takes no more calls
}

// group is the calls that are written together.
type group[T any] struct {
	calls [][]T
	items int
	errs  []error       // of each call
	done  chan struct{} // closed when errs are set
}

// New returns a Writer that makes one call of write at a time, in order. It merges up to limit items, and never splits
// those of one call. Write may change its slice.
func New[T any](limit int, write func([]T) error) *Writer[T] {
	return &Writer[T]{limit: limit, write: write}
}

// Write returns when the items are written. Merged calls get the same error, so validate the items first.
func (w *Writer[T]) Write(items []T) error {
	w.mu.Lock()
	g, before := w.last, w.last
	if g == w.begun || g.items+len(items) > w.limit {
		g = &group[T]{done: make(chan struct{})}
		w.last = g
	}
	n := len(g.calls)
	g.calls, g.items, g.errs = append(g.calls, items), g.items+len(items), append(g.errs, errAborted)
	w.mu.Unlock()
	if n == 0 {
		w.commit(g, before)
	}
	<-g.done
	return g.errs[n]
}

// commit writes a group after the one before it, which is nil for the first.
func (w *Writer[T]) commit(g, before *group[T]) {
	defer close(g.done)
	if before != nil {
		<-before.done
	}
	w.mu.Lock()
	w.begun = g
	w.mu.Unlock()
	if time.Since(w.failed) < singlyFor {
		for i, items := range g.calls {
			g.errs[i] = w.try(items)
		}
		return
	}
	err := w.try(g.calls...)
	for i := range g.errs {
		g.errs[i] = err
	}
}

func (w *Writer[T]) try(calls ...[]T) error {
	err := w.write(slices.Concat(calls...))
	if err != nil {
		w.failed = time.Now()
	}
	return err
}
