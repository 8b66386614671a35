package main

import (
	"context"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/test/harness"
)

// report collects the results.
type report struct {
	mu     sync.Mutex // guards the fields below
	whole  *requests  // the connections, sessions and refusals of the whole run
	window *requests  // of the measurement under way; nil between measurements
	errors map[string]int
	asked  int
	full   int // refusals because the edge was full
	// repeated counts requests that were sent again because the edge had ended their connection.
	repeated int
	// watching counts the viewers who have a session.
	watching int
	now      period
	recent   playback // since the last call of behind
	rss      float64
	load     float64

	// Only audience.watch writes the rest.
	idle, all, tenth  *window // tenth is nil with -bitrate
	signIns, arrivals batch
	offered, admitted int
	before, after     [roles]harness.Memory // without viewers, and with all
	drops             drops
}

// requests are successful requests, by object.
type requests struct {
	took  map[string][]time.Duration
	bytes map[string]int64
	playback
}

// keyHandler is the object under which the edge's own times for keys are recorded.
const keyHandler = "key, in the handler"

func newRequests() *requests {
	return &requests{took: map[string][]time.Duration{}, bytes: map[string]int64{}}
}

func (q *requests) add(object string, took time.Duration, got answer) {
	q.took[object] = append(q.took[object], took)
	q.bytes[object] += int64(got.size)
	if got.handler > 0 {
		q.took[keyHandler] = append(q.took[keyHandler], got.handler)
	}
}

func newReport() *report { return &report{whole: newRequests(), errors: map[string]int{}} }

// maxKinds limits the number of distinct errors.
const maxKinds = 10

// mark matches the parts in which errors of the same kind differ.
var mark = regexp.MustCompile(`"request_id":"[0-9a-f]*"?|/keys/[^"]*|\n`)

// add records a request. Connections and new sessions always count, because they are made before
// all viewers have arrived.
func (r *report) add(object string, begun time.Time, got answer, err error) {
	took := time.Since(begun)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.asked++
	switch {
	case err != nil && strings.Contains(err.Error(), "this edge is at capacity"):
		r.full++
		r.now.full++
		r.whole.add("refusal", took, answer{})
		return
	case err != nil && object == "closing" && strings.Contains(err.Error(), "status 429"): // it is retried
		return
	case err != nil:
		r.now.failed++
	case object == "session":
		r.watching++
		r.now.opened++
	case object == "closing":
		r.watching--
	case object == "manifest" || object == "key":
		r.now.late = append(r.now.late, took)
	}
	switch {
	case err != nil:
		what := object + ": " + mark.ReplaceAllString(err.Error(), "")
		if len(r.errors) >= maxKinds && r.errors[what] == 0 {
			what = "others"
		}
		r.errors[what]++
	case object == "connection" || object == "session":
		r.whole.add(object, took, got)
	case r.window != nil:
		r.window.add(object, took, got)
	}
}

// played records a segment that a viewer has added to its buffer.
func (r *report) played(slow, stalled bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.recent.add(slow, stalled)
	if r.window != nil {
		r.window.playback.add(slow, stalled)
	}
}

// behind reports whether the viewers have fallen behind since the last call.
func (r *report) behind() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	was := r.recent
	r.recent = playback{}
	return !was.smooth()
}

// record directs requests to q from now on; nil ends that.
func (r *report) record(q *requests) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.window = q
}

// stalled reports whether a viewer has stalled in the measurement under way.
func (r *report) stalled() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.window.stalls > 0
}

// viewers returns how many viewers have a session.
func (r *report) viewers() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.watching
}

func (r *report) repeat() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.repeated++
}

// watch records the highest memory and load until the returned function is called.
func (r *report) watch(ctx context.Context, edge *harness.Node) (end func()) {
	ctx, cancel := context.WithCancel(ctx)
	var done sync.WaitGroup
	done.Go(func() { r.progress(ctx, edge) })
	done.Go(func() {
		for until(ctx, time.Now().Add(time.Second)) {
			rss, _ := edge.RSS() // 0 if it has ended, which is reported elsewhere
			r.mu.Lock()
			r.rss, r.load = max(r.rss, rss), max(r.load, machine.Load())
			r.mu.Unlock()
		}
	})
	return func() { cancel(); done.Wait() }
}
