package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"runtime"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/test/harness/wait"
)

// drainBound limits how long the origin may take for the events of a crowd.
const drainBound = 10 * time.Minute

// measurePremiere lets all sessions wait for one video, and publishes it. It fails if that causes a decision or a
// failed request.
func measurePremiere(t *testing.T, o options, name string) {
	c := startCluster(t, o, name)
	c.addEdges(o.edges)
	c.fill(o.sessions)
	c.awaitActivity(o.sessions, 0)

	sleep(c.ctx, calmDown)
	c.check(c.allStillWatch())

	var w window
	var profiles errgroup.Group
	var released, keyed time.Duration
	withoutCollections(func() {
		c.check(c.countWork(&w.before))
		c.check(w.before.readCPU(c))
		if o.profile {
			c.profile(&profiles)
		}
		say("publishing")
		c.check(c.Creator(t).Call(c.ctx, http.MethodPost, "/v1/videos/"+string(c.videos[0])+":publish", nil, nil))
		c.atEachEdge((*edge).awaitStart)
		released = time.Since(w.before.at)
		say("all sessions are released")
		c.atEachEdge((*edge).beginAll)
		keyed = time.Since(w.before.at)
		c.awaitActivity(0, o.sessions)
		c.check(w.after.readCPU(c))
		c.check(c.countWork(&w.after))
	})
	c.check(errors.Join(profiles.Wait(), c.allStillWatch()))

	decisions, failed := w.after.decisions-w.before.decisions, w.failed()
	used := func(p process) float64 { return w.cores(p) * w.seconds() }
	fmt.Printf("\n%s: a premiere for %d waiting sessions on %d edges\n", name, o.sessions, o.edges)
	fmt.Printf("all are released after %.1f s, have a key after %.1f s, and count as plays after %.1f s\n",
		released.Seconds(), keyed.Seconds(), w.seconds())
	fmt.Printf("decisions: %.0f; routine rechecks: %.0f; failed requests: %v\n",
		decisions, w.after.rechecks-w.before.rechecks, failed)
	fmt.Printf("requests to the origin: %.0f, of which %.0f for leases and %.0f for single keys\n",
		w.after.requests-w.before.requests, w.after.leases-w.before.leases, w.after.singleKeys-w.before.singleKeys)
	fmt.Printf("CPU seconds: origin %.1f, PostgreSQL %.1f, watcher %.1f, all edges %.1f\n",
		used(origin), used(database), used(watcher), used(edges))
	if decisions > 0 || len(failed) > 0 {
		t.Error("the start caused decisions or failed requests")
	}
}

// atEachEdge runs a step at each edge. Each processor takes one at a time, so that rechecks and heads are not
// starved by the work of 100 machines.
func (c *cluster) atEachEdge(step func(*edge, context.Context) error) {
	group, ctx := errgroup.WithContext(c.ctx)
	group.SetLimit(runtime.NumCPU())
	for _, e := range c.edges {
		group.Go(func() error { return step(e, ctx) })
	}
	c.check(group.Wait())
}

// awaitStart does what the viewers' held requests for the master playlist would.
func (e *edge) awaitStart(ctx context.Context) error {
	for _, s := range e.sessions() {
		g, err := e.grant(s)
		if err != nil {
			return err
		}
		if g.Wait.Started == nil {
			continue
		}
		select {
		case <-g.Wait.Started:
		case <-g.Context.Done():
			return context.Cause(g.Context)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// beginAll does what their first requests for media would.
func (e *edge) beginAll(ctx context.Context) error {
	for _, s := range e.sessions() {
		g, err := e.grant(s)
		if err != nil {
			return err
		}
		g.Wait.Play()
		if err := e.begin(ctx, s); err != nil {
			return err
		}
	}
	return nil
}

// awaitActivity waits until the creator sees so many viewers.
func (c *cluster) awaitActivity(waiting, watching int) {
	api := c.Creator(c.t)
	c.check(wait.Within(c.ctx, drainBound, "the creator sees all viewers", func(ctx context.Context) error {
		var got struct{ Waiting, Watching int }
		err := api.Call(ctx, http.MethodGet, "/v1/activity", nil, &got)
		if err == nil && (got.Waiting != waiting || got.Watching != watching) {
			err = fmt.Errorf("%+v", got)
		}
		return err
	}))
}
