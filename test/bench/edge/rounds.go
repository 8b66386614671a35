package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/streamgate/streamgate/internal/process/machine"
)

// cell holds a contender's results for one object and number of connections.
type cell struct {
	requests, bytes, errors int64
	used                    time.Duration
	took                    time.Duration
	costs                   []float64 // one per round
	failure                 string

	// With viewers behind internet connections: milliseconds per object, the longest unintended delay
	// of a packet, packets lost in the queues, and packets to and from the viewers.
	waits                  []float64
	late                   time.Duration
	lost, packets, answers int
}

// place is a cell's position in the report.
type place struct {
	size  string
	conns int
	line  bool
	name  string
}

// measure runs a pattern against all contenders.
func (b *bench) measure(ctx context.Context, r *report, p pattern) error {
	say("%v", p)
	var all []*contender
	for i, c := range b.all {
		if p.line && !c.lines {
			continue
		}
		all = append(all, c)
		o := order{Proto: c.proto, Bases: c.bases, CA: b.fleet.CA, Conns: p.conns}
		if p.line {
			o.Line = i + 1
		}
		answer, err := c.order(o)
		if err != nil {
			return err
		}
		if answer.Errors > 0 {
			return fmt.Errorf("%s, %v: %s", c.name, p, answer.Error)
		}
		c.asked = time.Now()
	}
	if err := b.idle(ctx, r, all, p); err != nil {
		return err
	}
	if p.line { // lets the servers learn how fast the lines are
		for _, c := range all {
			if err := keepOpen(all, p); err != nil {
				return err
			}
			if err := b.turn(ctx, c, &cell{}, p, p.sizes[0], -1); err != nil {
				return fmt.Errorf("%s: %w", c.name, err)
			}
		}
	}
	for round := range b.o.rounds {
		say("round %d of %d", round+1, b.o.rounds)
		for _, size := range p.sizes {
			for i := range all {
				// Vary the order, so that no contender always follows the same one.
				c := all[(i+round)%len(all)]
				if err := keepOpen(all, p); err != nil {
					return err
				}
				if err := b.turn(ctx, c, r.at(place{size, p.conns, p.line, c.name}), p, size, round); err != nil {
					return fmt.Errorf("%s: %w", c.name, err)
				}
			}
		}
	}
	if gone := b.fleet.Died(); len(gone) > 0 {
		return fmt.Errorf("nodes exited unexpectedly: %v", gone)
	}
	r.load = max(r.load, machine.Load())
	return ctx.Err()
}

// keepOpen lets viewers behind internet connections who have rested for long make a small request.
func keepOpen(all []*contender, p pattern) error {
	for _, c := range all {
		if !p.line || time.Since(c.asked) < lineRest {
			continue
		}
		c.asked = time.Now()
		r, err := c.order(order{Size: "2k", Each: time.Duration(p.conns) * time.Millisecond / 2, Paced: true})
		if err != nil {
			return err
		}
		if r.Errors > 0 {
			return fmt.Errorf("%s, %v, between turns: %s", c.name, p, r.Error)
		}
	}
	return nil
}

// idleFor is how long the idle CPU time with open connections is measured.
const idleFor = 5 * time.Second

// idle measures the CPU time of idle processes, which is part of the other results.
func (b *bench) idle(ctx context.Context, r *report, all []*contender, p pattern) error {
	profiled := func() error { return nil }
	if b.o.profile != "" {
		profiled = b.takeProfile(ctx, fmt.Sprintf("idle-%d", p.conns), idleFor)
	}
	before := map[string]time.Duration{}
	for _, c := range all {
		used, err := cpu(c.pids)
		if err != nil {
			return err
		}
		before[c.name] = used
	}
	select {
	case <-time.After(idleFor):
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	for _, c := range all {
		used, err := cpu(c.pids)
		if err != nil {
			return err
		}
		at := place{conns: p.conns, line: p.line, name: c.name}
		r.idlers = append(r.idlers, at)
		r.idle[at] = (used - before[c.name]).Seconds() / idleFor.Seconds()
	}
	return profiled()
}

// turn is one contender's measurement in a round.
func (b *bench) turn(ctx context.Context, c *contender, out *cell, p pattern, size string, round int) error {
	during := b.o.each
	if p.line {
		during = lineEvery
		r, err := c.order(order{Size: size, Each: during, Skip: during - lineLeadIn, Paced: true})
		if err != nil {
			return err
		}
		out.addErrors(r)
	}
	profiled := func() error { return nil }
	if b.o.profile != "" && round == 0 && (c.name == "gated" || c.name == "gated-h2") {
		profiled = b.takeProfile(ctx, fmt.Sprintf("%s-%s-%d", c.name, size, p.conns), during)
	}
	before, err := cpu(c.pids)
	if err != nil {
		return err
	}
	c.asked = time.Now()
	r, err := c.order(order{Size: size, Each: during, Inflight: b.o.inflight, Paced: p.line})
	if err != nil {
		return err
	}
	took := time.Since(c.asked)
	after, err := cpu(c.pids)
	if err != nil {
		return err
	}
	out.add(r, after-before, took, size)
	return profiled()
}

func (c *cell) add(r result, used, took time.Duration, size string) {
	c.addErrors(r)
	c.requests, c.bytes = c.requests+r.Requests, c.bytes+r.Bytes
	c.used, c.took = c.used+used, c.took+took
	c.waits = append(c.waits, r.Took...)
	c.late, c.lost, c.packets, c.answers = max(c.late, r.Lines.Late), c.lost+r.Lines.Dropped, c.packets+r.Lines.Received, c.answers+r.Lines.Sent
	c.costs = append(c.costs, cost(size, used, r.Bytes, r.Requests))
}

func (c *cell) addErrors(r result) {
	c.errors += r.Errors
	if c.failure == "" {
		c.failure = r.Error
	}
}

// cost returns CPU seconds per GB, or per 1,000 requests for small objects.
func cost(size string, used time.Duration, bytes, requests int64) float64 {
	if sizes[size] < small {
		return used.Seconds() / float64(max(requests, 1)) * 1000
	}
	return used.Seconds() / float64(max(bytes, 1)) * 1e9
}

// profileSlack is how much longer than its duration a profile may take.
const profileSlack = 30 * time.Second

// takeProfile profiles the edge's CPU time during a turn, and its allocations since the start. This costs CPU time, so do not quote results of
// such a run.
func (b *bench) takeProfile(ctx context.Context, name string, during time.Duration) func() error {
	ended := make(chan error, 1)
	file := filepath.Join(b.o.profile, name)
	go func() {
		seconds := max(1, int(during.Seconds()))
		ended <- b.edge.Profile(ctx, fmt.Sprintf("profile?seconds=%d", seconds), file+".pprof", during+profileSlack)
	}()
	return func() error {
		return errors.Join(<-ended, b.edge.Profile(ctx, "heap?gc=1", file+"-heap.pprof", profileSlack))
	}
}
