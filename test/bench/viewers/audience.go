package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// audience is the set of all viewers and their results.
type audience struct {
	o         options
	fleet     *fleet.Fleet
	edge      *harness.Node
	rendition string // path of the playlist that all watch
	tokens    []string
	lines     *lines
	crowd     crowd
	report    *report
}

// batch is the usage of a number of sign-ins or arrivals.
type batch struct {
	usage
	count   int
	watched time.Duration // by all viewers meanwhile
}

// maxAttempts limits the audiences that are tried with real segments. Each is a tenth smaller than the last.
const maxAttempts = 6

// watch runs the stages of the benchmark.
func (a *audience) watch(ctx context.Context, wallets []viewer.Wallet) error {
	defer a.crowd.running.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if err := a.prepare(ctx, wallets); err != nil {
		return err
	}
	defer a.report.watch(ctx, a.edge)()
	for _, stage := range []func(context.Context) error{a.admit, a.measureAll, a.measureTenth} {
		err := stage(ctx)
		if gone := a.fleet.Died(); len(gone) > 0 {
			return fmt.Errorf("nodes exited unexpectedly: %v", gone)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// prepare signs the wallets in, fills the edge's cache, and measures the idle cluster.
func (a *audience) prepare(ctx context.Context, wallets []viewer.Wallet) (err error) {
	r := a.report
	if err := a.drain(ctx); err != nil {
		return err
	}
	if !a.o.public {
		end := a.meter()
		if a.tokens, err = logins(ctx, a.fleet, wallets); err != nil {
			return err
		}
		r.signIns.count = len(wallets)
		if r.signIns.usage, err = end(); err != nil {
			return err
		}
	}
	if err := a.edge.Await(ctx, a.fillCache); err != nil { // a new edge may reject viewers for a moment
		return fmt.Errorf("load the video into the edge's cache: %w", err)
	}
	if err := a.drain(ctx); err != nil {
		return err
	}
	say("measuring without viewers for %v", a.o.idle)
	if r.idle, err = a.measure(ctx, a.o.idle, nil); err != nil {
		return err
	}
	r.before, err = a.memory(ctx)
	return err
}

// fillCache loads all segments, so that neither their memory nor the origin's work for them is put down to viewers.
func (a *audience) fillCache(ctx context.Context) (err error) {
	c := a.fleet.Client(0)
	defer c.HTTP.CloseIdleConnections()
	s, err := c.Open(ctx, a.edge.Base, a.tokens[0], string(a.fleet.Video))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close(ctx, s)) }()
	text, err := c.Fetch(ctx, s.URL(a.rendition))
	if err != nil {
		return err
	}
	playlist, err := viewer.ParsePlaylist(a.rendition, text)
	for _, segment := range playlist.Segments {
		if _, err := c.Fetch(ctx, s.URL(segment.Path)); err != nil {
			return err
		}
	}
	return err
}

// admit lets the viewers arrive. The first ones show the cost of an arrival: the edge refuses none of them, and each has its
// own wallet, so the watcher must decide.
func (a *audience) admit(ctx context.Context) (err error) {
	r := a.report
	say("up to %d viewers arrive within %v", a.o.viewers, a.o.join)
	first := max(1, a.o.viewers/10)
	if !a.o.public {
		first = min(first, a.o.wallets)
	}
	end := a.meter()
	a.arrive(ctx, first)
	if err := a.drain(ctx); err != nil {
		return err
	}
	r.arrivals.count, r.arrivals.watched = r.viewers(), a.crowd.watched()
	if r.arrivals.usage, err = end(); err != nil {
		return err
	}
	profiled := make(chan error, 1)
	go func() { profiled <- a.profile(ctx, "coming") }()
	a.arrive(ctx, a.o.viewers)
	if r.admitted = r.viewers(); r.admitted == 0 {
		err = fmt.Errorf("the edge admitted no viewer; see %s", a.o.logs)
	}
	return errors.Join(err, <-profiled)
}

// measureAll measures the whole audience. With real segments, viewers leave until the others play smoothly.
func (a *audience) measureAll(ctx context.Context) (err error) {
	r := a.report
	meanwhile := func(from time.Time) error {
		profiled := make(chan error, 1)
		go func() { profiled <- a.profile(ctx, "watching") }()
		return errors.Join(a.pause(ctx, from), <-profiled)
	}
	for attempt := 1; ; attempt++ {
		r.behind() // forgets the time before
		if err := a.drain(ctx); err != nil {
			return err
		}
		last := a.o.bitrate == 0 || attempt == maxAttempts
		if last || !r.behind() {
			say("measuring with %d viewers for %v", r.viewers(), a.o.run)
			if r.all, err = a.measure(ctx, a.o.run, meanwhile); err != nil {
				return err
			}
			if last || r.all.smooth() {
				break
			}
		}
		say("%d viewers do not play smoothly: a tenth of them leave", r.viewers())
		a.crowd.shrink(ctx, max(1, r.viewers()*9/10))
		until(ctx, time.Now().Add(bufferLength)) // the others refill their buffers
	}
	if r.drops, err = countDrops(a.lines.to.Port); err != nil {
		return err
	}
	if r.after, err = a.memory(ctx); err != nil {
		return err
	}
	return a.heap(ctx)
}

// measureTenth measures a tenth of the audience. It comes last, because only then is the size of the audience known.
func (a *audience) measureTenth(ctx context.Context) (err error) {
	r := a.report
	if a.o.bitrate > 0 {
		return nil
	}
	say("nine tenths of the viewers leave")
	a.crowd.shrink(ctx, max(1, r.all.viewers/10))
	if err := a.drain(ctx); err != nil {
		return err
	}
	say("measuring with %d viewers for %v", r.viewers(), a.o.run)
	r.tenth, err = a.measure(ctx, a.o.run, nil)
	return err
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
