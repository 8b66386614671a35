package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"runtime/pprof"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	// maxBacklog is how old an event may get before an origin has it.
	maxBacklog = 5 * time.Second
	// maxLate is how long after a window its last arrivals and rechecks may be answered. Edges gather rechecks for a second.
	maxLate = 2 * time.Second
	// calmDown is the pause before a measurement, in which the edges store their decisions and catch up after a garbage collection.
	calmDown = 5 * time.Second
)

// counters are totals since the start.
type counters struct {
	at  time.Time
	cpu [processes]time.Duration
	work
	requests, leases, singleKeys, providerCalls float64
}

// window is one measurement.
type window struct {
	edges, sessions, arrivals int
	before, after             counters
	memory                    [processes]float64 // bytes, at the end
	storedBefore, storedAfter *snapshot
}

// watch measures while all viewers keep watching.
func (c *cluster) watch() *window {
	begun := time.Now()
	sleep(c.ctx, calmDown)
	c.check(wait.For(c.ctx, "the origin has all earlier events", func(context.Context) error { return c.backlogBelow(time.Since(begun) / 2) }))
	return c.measure(0, c.snapshot(), false)
}

// arrive measures while viewers come and go at the rate of -stay. It follows watch.
func (c *cluster) arrive(profile bool) *window {
	arrivals := max(int(float64(c.sessions())*c.o.window.Seconds()/c.o.stay.Seconds()), 1)
	return c.measure(arrivals, c.snapshots[len(c.snapshots)-1], profile)
}

func (c *cluster) measure(arrivals int, stored *snapshot, profile bool) *window {
	w := &window{edges: len(c.edges), sessions: c.sessions(), arrivals: arrivals, storedBefore: stored}
	c.check(c.countWork(&w.before))
	c.check(w.before.readCPU(c))
	collected := collections()
	var group errgroup.Group
	group.Go(func() error { return c.turnOver(arrivals) })
	if profile {
		c.profile(&group)
	}
	sleep(c.ctx, c.o.window)
	failed := group.Wait()
	c.check(w.after.readCPU(c))
	c.check(c.countWork(&w.after))
	var err error
	w.memory, err = c.memory()
	c.check(err)
	say("%d edges, %d sessions, %d arrivals, %d collections, %.1f GiB; %s",
		w.edges, w.sessions, arrivals, collections()-collected, w.memory[edges]/(1<<30), w.usage())
	if err := errors.Join(failed, w.judge(c.o)); err != nil { // the other measurements are still of use
		say("failed: %v", err)
		c.t.Fail()
	}
	c.check(errors.Join(c.backlogBelow(maxBacklog), c.allStillWatch()))
	w.storedAfter = c.snapshot()
	return w
}

// collections counts this process's garbage collections.
func collections() int64 {
	var s debug.GCStats
	debug.ReadGCStats(&s)
	return s.NumGC
}

// judge fails if requests failed, or if the edges did less than real ones would.
func (w *window) judge(o options) error {
	due := float64(w.sessions) * (o.window - maxLate).Seconds() / (o.recheck / 2).Seconds()
	failed := w.failed()
	switch done := w.after.rechecks - w.before.rechecks; {
	case len(failed) > 0:
		return fmt.Errorf("requests to the origin or rechecks failed: %v", failed)
	case w.seconds() > (o.window + maxLate).Seconds():
		return fmt.Errorf("the edges fell behind: a window of %v took %.1f s", o.window, w.seconds())
	case done < due:
		return fmt.Errorf("the edges fell behind: %.0f rechecks were answered, want at least %.0f", done, due)
	}
	return nil
}

// failed returns the requests that failed within the window, by kind.
func (w *window) failed() map[string]float64 {
	failed := map[string]float64{}
	for kind, n := range w.after.failed {
		if n > w.before.failed[kind] {
			failed[kind] = n - w.before.failed[kind]
		}
	}
	return failed
}

func (c *cluster) backlogBelow(limit time.Duration) error {
	for _, e := range c.edges {
		age, err := e.backlog()
		if err != nil {
			return err
		}
		if age > limit {
			return fmt.Errorf("the origin fell behind: %s has kept an event for %v", e.base.Conf.Node.Name, age.Round(time.Millisecond))
		}
	}
	return nil
}

// countWork reads the metrics of all nodes.
func (c *cluster) countWork(n *counters) error {
	atOrigin, err := c.origin.Metrics(c.ctx)
	if err != nil {
		return err
	}
	n.failed = map[string]float64{}
	for name, v := range atOrigin {
		if !strings.HasPrefix(name, `streamgate_origin_requests_total{door="peer"`) {
			continue
		}
		if n.requests += v; !strings.Contains(name, `status="2`) {
			n.failed[name] = v
		}
		if strings.Contains(name, "/leases") {
			n.leases += v
		}
		if strings.Contains(name, "/keys") {
			n.singleKeys += v
		}
	}
	if c.watcher != nil {
		var atWatcher harness.Metrics
		atWatcher, err = c.watcher.Metrics(c.ctx)
		n.providerCalls = atWatcher.Sum("streamgate_chain_provider_calls_total")
	}
	for _, e := range c.edges {
		err = errors.Join(err, e.addWork(&n.work))
	}
	return err
}

// profile saves CPU profiles of origin, watcher and edges for a window.
func (c *cluster) profile(group *errgroup.Group) {
	for _, n := range []*harness.Node{c.origin, c.watcher} {
		group.Go(func() error {
			return n.Profile(c.ctx, fmt.Sprintf("profile?seconds=%.0f", c.o.window.Seconds()), filepath.Join(c.Logs, n.Name+".pprof"), 2*c.o.window)
		})
	}
	group.Go(func() error {
		f, err := os.Create(filepath.Join(c.Logs, "edges.pprof"))
		if err != nil {
			return err
		}
		if err = pprof.StartCPUProfile(f); err == nil {
			sleep(c.ctx, c.o.window)
			pprof.StopCPUProfile()
		}
		return errors.Join(err, f.Close())
	})
}

func (w *window) seconds() float64 { return w.after.at.Sub(w.before.at).Seconds() }

// cores returns how many cores a process used.
func (w *window) cores(p process) float64 {
	return (w.after.cpu[p] - w.before.cpu[p]).Seconds() / w.seconds()
}

func (w *window) usage() string {
	return fmt.Sprintf("cores of origin %.2f, watcher %.2f, PostgreSQL %.2f, chain %.2f, edges %.2f",
		w.cores(origin), w.cores(watcher), w.cores(database), w.cores(chain), w.cores(edges))
}

// rate returns how fast a counter grew, per second.
func (w *window) rate(of func(counters) float64) float64 {
	return (of(w.after) - of(w.before)) / w.seconds()
}

// stored returns how many bytes a second origin or watcher added to their databases.
func (w *window) stored(p process) float64 {
	return float64(w.storedAfter.bytes[p]-w.storedBefore.bytes[p]) / w.storedAfter.at.Sub(w.storedBefore.at).Seconds()
}
