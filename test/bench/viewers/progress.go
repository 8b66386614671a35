package main

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

// progressEvery is how often the benchmark prints its progress.
const progressEvery = 5 * time.Second

// period has what happened since the last line of progress.
type period struct {
	opened, full, failed int
	late                 []time.Duration // of playlists and keys
}

// progress prints a line for each period until ctx ends: an average over the whole run would hide a
// burst of arrivals.
func (r *report) progress(ctx context.Context, edge *harness.Node) {
	begun := time.Now()
	for until(ctx, time.Now().Add(progressEvery)) {
		r.mu.Lock()
		p := r.now
		r.now = period{}
		watching := r.watching
		r.mu.Unlock()
		m, err := edge.Metrics(ctx)
		if err != nil {
			continue // an edge that has ended is reported elsewhere
		}
		slices.Sort(p.late)
		p95 := time.Duration(0)
		if n := len(p.late); n > 0 {
			p95 = p.late[(n-1)*95/100]
		}
		say("%3.0f s: %5d watch; new sessions: %d opened, %d rejected at capacity; %d errors; playlists and keys p95 %v; load of the edge %.0f%%",
			time.Since(begun).Seconds(), watching, p.opened, p.full, p.failed, p95.Round(100*time.Microsecond), m["streamgate_edge_busy_ratio"]*100)
	}
}
