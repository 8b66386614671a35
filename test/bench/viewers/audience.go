package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
)

// audience is the set of all viewers and their results.
type audience struct {
	o      options
	fleet  *fleet.Fleet
	tokens []string
	lines  *lines
	report *report
}

// watch starts all viewers and waits until they have finished.
func (a *audience) watch(ctx context.Context) (err error) {
	edge, r := a.fleet.Edges()[0], a.report
	if r.before, err = edge.Memory(ctx); err != nil {
		return err
	}
	watched := r.watch(ctx, edge)
	defer watched()
	say("%d viewers arrive within %v and watch for %v", a.o.viewers, a.o.join, a.o.run)
	begun := time.Now()
	r.from = begun.Add(a.o.join)
	r.to = r.from.Add(a.o.run)
	ctx, cancel := context.WithCancel(ctx)
	var viewers sync.WaitGroup
	defer func() { cancel(); viewers.Wait() }()
	for i := range a.o.viewers {
		viewers.Go(func() {
			// They arrive evenly, so that their requests are spread evenly too.
			if until(ctx, begun.Add(a.o.join*time.Duration(i)/time.Duration(a.o.viewers))) {
				a.player(i).watch(ctx)
			}
		})
	}
	if err := a.measure(ctx, edge); err != nil {
		return err
	}
	if gone := a.fleet.Died(); len(gone) > 0 {
		return fmt.Errorf("nodes exited unexpectedly: %v", gone)
	}
	return nil
}

// measure observes the processes while all viewers watch.
func (a *audience) measure(ctx context.Context, edge *harness.Node) (err error) {
	r := a.report
	coming := make(chan error, 1)
	if !until(ctx, r.from.Add(-min(a.o.join, profileFor))) {
		return ctx.Err()
	}
	go func() { coming <- a.profile(ctx, "coming") }()
	if !until(ctx, r.from) {
		return errors.Join(ctx.Err(), <-coming)
	}
	if err := <-coming; err != nil { // started later, because a process runs one profile at a time
		return err
	}
	say("all viewers have arrived")
	spent := a.processes()
	if err := spent.begin(); err != nil {
		return err
	}
	r.sent, err = countDatagrams()
	if err != nil {
		return err
	}
	profiled := make(chan error, 1)
	go func() { profiled <- a.profile(ctx, "watching") }()
	if err := a.pause(ctx, edge); err != nil || !until(ctx, r.to) {
		return errors.Join(err, ctx.Err(), <-profiled)
	}
	if r.used, err = spent.end(); err != nil {
		return err
	}
	now, err := countDatagrams()
	if err != nil {
		return err
	}
	r.sent = now - r.sent
	if r.drops, err = countDrops(a.lines.to.Port); err != nil {
		return err
	}
	r.mu.Lock()
	r.inside = r.watching // others get in while the metrics are read
	r.mu.Unlock()
	m, err := edge.Metrics(ctx)
	if err != nil {
		return err
	}
	r.active = m[`streamgate_session_open{state="active"}`]
	r.connections, r.busy = m[`streamgate_edge_connections{transport="quic"}`], m["streamgate_edge_busy_ratio"]
	// Measuring memory stops the edge for a moment, so requests from here on do not count.
	if r.after, err = edge.Memory(ctx); err != nil {
		return err
	}
	return errors.Join(<-profiled, a.heap(ctx))
}

// until waits. It returns false if ctx ends first.
func until(ctx context.Context, at time.Time) bool {
	t := time.NewTimer(time.Until(at))
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-ctx.Done():
		return false
	}
}
