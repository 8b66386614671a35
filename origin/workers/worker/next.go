package worker

import (
	"context"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/workers/dispatch"
)

const (
	// silentFor is how long an origin that did not answer is left out while others do. It may be one that stands by.
	silentFor = 10 * time.Second
	// retryEvery is the pause while no origin answers.
	retryEvery = time.Second
	// shortWait is how long each of several origins is asked, because each may have videos of its own, and how long the
	// first question waits, so that a new worker soon knows whether it gets chunks.
	shortWait = 3 * time.Second
)

// task is a chunk, and the origin that wants it.
type task struct {
	dispatch.Task
	origin string
}

// next asks all origins in turn, each slot in another order. It returns nil if none had a chunk.
func (w *Worker) next(ctx context.Context, n int, ask dispatch.TaskRequest) *task {
	asked := w.answering()
	wait := dispatch.MaxWait
	if len(asked) > 1 || !w.inContact() {
		wait = shortWait
	}
	var last error = fault.New("origin/workers/worker.next", fault.Unavailable, "no origin is known")
	answered := false
	for i := range asked {
		origin := asked[(n+i)%len(asked)]
		ask.Room, ask.Wait = w.cache.room(), wait.Seconds()
		got, err := w.calls.ask(ctx, origin, ask)
		if ctx.Err() != nil {
			return nil
		}
		w.heard(origin, err)
		if got != nil {
			return &task{*got, origin}
		}
		if err != nil {
			last = err
			continue
		}
		answered = true
	}
	if !answered {
		w.failed(last)
		sleep(ctx, retryEvery)
	}
	return nil
}

// answering returns the origins without those that were silent a moment ago, unless all were.
func (w *Worker) answering() []string {
	all := w.origins()
	w.mu.Lock()
	defer w.mu.Unlock()
	var out []string
	for _, o := range all {
		if time.Now().After(w.silent[o]) {
			out = append(out, o)
		}
	}
	if out == nil {
		return all
	}
	return out
}

// inContact reports whether the last question was answered.
func (w *Worker) inContact() bool {
	s := w.Status()
	return s.Err == nil && !s.Contact.IsZero()
}

// heard notes whether an origin answered.
func (w *Worker) heard(origin string, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if err != nil {
		w.silent[origin] = time.Now().Add(silentFor)
		return
	}
	if w.status.Err != nil || w.status.Contact.IsZero() {
		w.log.Info("origin answers", zap.String("origin", origin))
	}
	delete(w.silent, origin)
	w.status.Contact, w.status.Err = time.Now(), nil
}

// failed notes that no origin answers.
func (w *Worker) failed(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.status.Err == nil || fault.KindOf(w.status.Err) != fault.KindOf(err) {
		w.log.Warn("no origin is serving chunks", zap.Error(err))
	}
	w.status.Err = err
}
