package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/test/harness"
)

// report collects the results.
type report struct {
	from, to time.Time // requests that start in between count for the latencies

	mu     sync.Mutex // guards the fields below
	took   map[string][]time.Duration
	bytes  map[string]int64
	errors map[string]int
	asked  int
	full   int // refusals because the edge was full
	// repeated counts requests that were sent again because the edge had ended their connection.
	repeated int
	// watching counts the viewers who have a session.
	watching int
	now      period
	rss      float64
	load     float64

	before, after     harness.Memory // of the edge
	used              []used
	sent              int64 // by all viewers, of any kind
	drops             drops
	connections, busy float64
	active            float64 // sessions
	inside            int     // viewers who watched just before active was read
}

func newReport() *report {
	return &report{took: map[string][]time.Duration{}, bytes: map[string]int64{}, errors: map[string]int{}}
}

// maxKinds limits the number of distinct errors.
const maxKinds = 10

// mark matches the parts in which errors of the same kind differ.
var mark = regexp.MustCompile(`"request_id":"[0-9a-f]*"?|/keys/[^"]*|\n`)

// add records a request. Connections and new sessions always count, because they are made before
// all viewers have arrived.
func (r *report) add(object string, begun time.Time, size int, err error) {
	took := time.Since(begun)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.asked++
	switch {
	case err != nil && strings.Contains(err.Error(), "this edge is at capacity"):
		r.full++
		r.now.full++
		r.took["refusal"] = append(r.took["refusal"], took)
		return
	case err != nil:
		r.now.failed++
	case object == "session":
		r.watching++
		r.now.opened++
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
	case object == "connection" || object == "session" || begun.After(r.from) && begun.Before(r.to):
		r.took[object] = append(r.took[object], took)
		r.bytes[object] += int64(size)
	}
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

// print prints the results. It returns an error if an aim was missed.
func (r *report) print(w io.Writer, o options) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	failed, missed := 0, []error(nil)
	for what, n := range r.errors {
		failed += n
		missed = append(missed, fmt.Errorf("%d times %s", n, what))
	}
	fmt.Fprintf(w, "%d viewers over HTTP/3 on one edge, segments of %d s, %d%% with an event stream; %.0f connections at the end\n", o.viewers, o.segment, o.push, r.connections)
	if o.public {
		fmt.Fprintln(w, "The video is public: no viewer is signed in, and all share one address.")
	}
	fmt.Fprintf(w, "%d requests, %d rejected at capacity, %d other errors, %.0f sessions active at the end; load average at most %.1f\n", r.asked, r.full, failed, r.active, r.load)
	fmt.Fprintf(w, "%d viewers were admitted, %d were still rejected at the end; %d requests were retried because the edge had closed their connection\n",
		r.watching, o.viewers-r.watching, r.repeated)
	if int(r.active) < r.inside {
		missed = append(missed, fmt.Errorf("%d viewers are watching, but %.0f sessions are active", r.inside, r.active))
	}
	counted := 0
	tw := tabwriter.NewWriter(w, 0, 8, 2, ' ', 0)
	fmt.Fprintln(tw, "OBJECT\tREQUESTS\tMEAN BYTES\tP50\tP95\tP99\tMAX")
	for _, object := range []string{"connection", "session", "refusal", "manifest", "init", "key", "segment"} {
		t := r.took[object]
		if len(t) == 0 {
			continue
		}
		if object != "connection" && object != "session" && object != "refusal" {
			counted += len(t)
		}
		slices.Sort(t)
		at := func(p int) time.Duration { return t[(len(t)-1)*p/100].Round(100 * time.Microsecond) }
		fmt.Fprintf(tw, "%s\t%d\t%d\t%v\t%v\t%v\t%v\n", object, len(t), r.bytes[object]/int64(len(t)), at(50), at(95), at(99), at(100))
		if (object == "manifest" || object == "key") && at(95) > aimLate {
			missed = append(missed, fmt.Errorf("p95 of %s is %v, aim %v", object, at(95), aimLate))
		}
	}
	_ = tw.Flush()
	perSecond := float64(counted) / o.run.Seconds()
	fmt.Fprintf(w, "While all watched: %.0f requests/s; CPUs used:", perSecond)
	for _, u := range r.used {
		fmt.Fprintf(w, " %s %.2f,", u.name, u.cores)
	}
	fmt.Fprintf(w, " the edge reports a load of %.0f%%\n", r.busy*100)
	fmt.Fprintf(w, "%.1f datagrams per request in both directions; during the whole run, the edge's socket dropped %d because it was full, and those of the viewers %d\n",
		float64(r.sent)/float64(max(1, counted)), r.drops.edge, r.drops.viewers)
	each := func(after, before float64) float64 { return (after - before) / float64(o.viewers) / 1024 }
	fmt.Fprintf(w, "Memory of the edge: RSS at most %.0f MiB; after a garbage collection %.0f MiB (before the first viewer %.0f); per viewer: %.1f KiB of heap, %.1f of stacks, %.1f of RSS\n",
		r.rss/(1<<20), r.after.RSS/(1<<20), r.before.RSS/(1<<20), each(r.after.Live, r.before.Live), each(r.after.Stack, r.before.Stack), each(r.rss, r.before.RSS))
	if r.rss > aimRSS {
		missed = append(missed, fmt.Errorf("RSS is %.2f GiB, aim %d", r.rss/(1<<30), aimRSS>>30))
	}
	return errors.Join(missed...)
}
