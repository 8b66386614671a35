package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

// The measured processes. The first three are the cluster's roles.
const (
	atEdge = iota
	atOrigin
	atWatcher
	atChain
	atViewers
	processes
	roles = atChain
)

var processNames = [processes]string{"edge", "origin", "watcher", "dev chain", "viewers"}

func (a *audience) nodes() [roles]*harness.Node {
	return [roles]*harness.Node{a.edge, a.fleet.Nodes[0], a.fleet.Watcher}
}

// usage is what the processes have used in a period.
type usage struct {
	length  time.Duration
	cpu     [processes]time.Duration
	written int64 // bytes, by the origin
	logged        // by the origin
	whole   bool  // logged misses nothing
}

// cores returns the mean number of cores that a process used.
func (u usage) cores(process int) float64 { return float64(u.cpu[process]) / float64(u.length) }

// perMinute scales an amount to a minute.
func (u usage) perMinute(amount int64) float64 { return float64(amount) / u.length.Minutes() }

// meter starts a period, which the returned function ends. It reads the operating system's counters and the origin's files,
// so it costs the nodes nothing.
func (a *audience) meter() (end func() (usage, error)) {
	origin := a.fleet.Nodes[0]
	pids := [processes]int{a.edge.PID(), origin.PID(), a.fleet.Watcher.PID(), a.fleet.Chain.PID(), os.Getpid()}
	read := func() (u usage, at time.Time, l logs, err error) {
		var errs [processes + 2]error
		at = time.Now()
		for i, pid := range pids {
			u.cpu[i], errs[i] = harness.CPU(pid)
		}
		u.written, errs[processes] = writtenBytes(origin.PID())
		l, errs[processes+1] = readLogs(origin.Config.Node.DataDir)
		return u, at, l, errors.Join(errs[:]...)
	}
	was, begun, before, first := read()
	return func() (usage, error) {
		u, now, after, err := read()
		for i := range u.cpu {
			u.cpu[i] -= was.cpu[i]
		}
		u.length, u.written = now.Sub(begun), u.written-was.written
		u.logged, u.whole = after.since(before)
		return u, errors.Join(first, err)
	}
}

// window is a measurement with a constant audience.
type window struct {
	usage
	*requests
	viewers     int
	datagrams   int64
	leases      float64 // granted or renewed by the origin
	singleKeys  float64 // that the origin was asked for, apart from leases
	held        float64 // keys that waited for their turn
	active      float64 // sessions at the end
	connections float64
	busy        float64
}

// measure observes the audience for a time, during which it runs meanwhile, if that is not nil. With real segments, it ends
// at the first stall.
func (a *audience) measure(ctx context.Context, length time.Duration, meanwhile func(from time.Time) error) (*window, error) {
	r, origin := a.report, a.fleet.Nodes[0]
	// Go collects garbage two minutes after the last time at the latest. This keeps that out of one window as of the other.
	if _, err := origin.Memory(ctx); err != nil {
		return nil, err
	}
	before, err := a.counters(ctx)
	if err != nil {
		return nil, err
	}
	w := &window{requests: newRequests(), viewers: r.viewers()}
	r.record(w.requests)
	from, end := time.Now(), a.meter()
	done := make(chan error, 1)
	go func() {
		if meanwhile == nil {
			done <- nil
			return
		}
		done <- meanwhile(from)
	}()
	for left := length; left > 0 && (a.o.bitrate == 0 || !r.stalled()); left = length - time.Since(from) {
		if !until(ctx, time.Now().Add(min(left, time.Second))) {
			break
		}
	}
	w.usage, err = end()
	r.record(nil)
	after, last := a.counters(ctx)
	if err := errors.Join(err, last, <-done); err != nil {
		return nil, err
	}
	w.datagrams, w.leases, w.singleKeys, w.held = after.datagrams-before.datagrams, after.leases-before.leases, after.singleKeys-before.singleKeys, after.held-before.held
	w.active, w.connections, w.busy = after.active, after.connections, after.busy
	return w, nil
}

// counters returns a window with the totals so far.
func (a *audience) counters(ctx context.Context) (w window, err error) {
	origin, err := a.fleet.Nodes[0].Metrics(ctx)
	if err != nil {
		return w, err
	}
	edge, err := a.edge.Metrics(ctx)
	if err != nil {
		return w, err
	}
	w.leases = origin.Sum(`streamgate_origin_requests_total{door="peer",method="POST",route="/leases"`)
	w.singleKeys = origin.Sum("streamgate_origin_key_releases_total") - w.leases
	w.held = edge.Sum(`streamgate_edge_requests_total{object="key",outcome="held"`)
	w.active, w.connections, w.busy = edge[`streamgate_session_open{state="active"}`], edge[`streamgate_edge_connections{transport="quic"}`], edge["streamgate_edge_busy_ratio"]
	w.datagrams, err = countDatagrams()
	return w, err
}

const (
	// quietFor is how long the origin must write nothing before the events of arrivals and departures count as stored.
	quietFor = 2 * time.Second
	// maxDrain ends the wait for that. An origin that keeps writing is then measured as it is.
	maxDrain = 20 * time.Second
)

// drain waits until the origin has stored the events so far.
func (a *audience) drain(ctx context.Context) error {
	for begun := time.Now(); time.Since(begun) < maxDrain; {
		end := a.meter()
		if !until(ctx, time.Now().Add(quietFor)) {
			return ctx.Err()
		}
		if u, err := end(); err != nil || u.commits == 0 {
			return err
		}
	}
	say("the origin is still writing after %v", maxDrain)
	return nil
}

// memory measures all roles. That stops each for a moment, so it belongs between windows.
func (a *audience) memory(ctx context.Context) (all [roles]harness.Memory, err error) {
	for i, n := range a.nodes() {
		if all[i], err = n.Memory(ctx); err != nil {
			return all, fmt.Errorf("memory of %s: %w", n.Name, err)
		}
	}
	return all, nil
}
