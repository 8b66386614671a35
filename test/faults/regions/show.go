package main

import (
	"context"
	"os"
	"slices"
	"strings"
	"time"
)

// show runs all parts and prints the tables.
func (w *world) show(ctx context.Context) error {
	defer w.print(os.Stdout)
	w.seats = w.audience()
	for _, part := range []struct {
		name string
		run  func(context.Context) error
	}{{"nearest", w.showNearest}, {"faults", w.showFaults}, {"joining", w.showJoining}, {"servers", w.showServers}} {
		if !strings.Contains(w.o.only, part.name) {
			continue
		}
		if err := part.run(ctx); err != nil {
			return err
		}
	}
	return nil
}

// detourLimit is how much farther than the nearest edge another one may be for a viewer who reads only
// addresses. Resolvers change their order, and edges correct only what viewers would feel.
const detourLimit = 30 * ms

// showNearest lets all viewers begin, and shows which edge serves them.
func (w *world) showNearest(ctx context.Context) error {
	for _, s := range w.seats {
		if err := w.sit(ctx, s); err != nil {
			return err
		}
	}
	row := w.table("The edge that viewers get through their resolver, over HTTP/3:", "viewer", "edge", "round trip", "to the first segment")
	edges := []int{0, 1, 2, 3}
	for _, s := range w.seats {
		t, err := s.await(ctx, setupBound, func(t tally) bool { return t.segments > 0 })
		if err != nil {
			return err
		}
		want := nearest(s.region, edges)[0]
		at := slices.IndexFunc(places, func(p place) bool { return p.region == t.at })
		detour := roundTrip(s.region, at) - roundTrip(s.region, want)
		w.check(detour == 0 || !s.byHTTPS && detour < detourLimit, "%s: served from %s, the nearest edge is in %s", s.name, t.at, places[want].region)
		row(s.name, places[at].city, roundTrip(s.region, at), t.first.Sub(s.begun).Round(time.Millisecond))
	}
	say("all viewers watch")
	return nil
}

// showFaults loses one edge after another.
func (w *world) showFaults(ctx context.Context) error {
	row := w.table("An edge is lost:", "how", "edge", "noticed after", "new answers after", "viewers moved after", "requests repeated", "without a picture", "opened with the old answer after", "networks on return")
	killed, cut, drained, full := 0, 1, 2, fullPlace
	leave := func() {}
	defer func() { leave() }()
	for _, f := range []loss{
		{name: "killed", region: killed,
			begin: func(context.Context) error { w.nodes[edgeName(killed)].Kill(); return nil },
			end:   func(ctx context.Context) error { return w.serve(w.edges[killed]) }},
		{name: "cut off", region: cut,
			begin: func(context.Context) error { return w.edges[cut].Unplug() },
			end:   func(context.Context) error { return w.edges[cut].Plug() }},
		{name: "drained", region: drained,
			begin: func(ctx context.Context) error { return w.streamgate(ctx, nil, "cluster", "drain", edgeName(drained)) },
			end: func(ctx context.Context) error {
				return w.streamgate(ctx, nil, "cluster", "undrain", edgeName(drained))
			}},
		{name: "overloaded", region: full, stays: true,
			begin: func(ctx context.Context) (err error) { leave, err = w.crowd(ctx, full); return err },
			end:   func(context.Context) error { leave(); return nil }},
	} {
		if err := w.suffer(ctx, f, row); err != nil {
			return err
		}
	}
	return nil
}

// showJoining adds a region, and sends it its first viewer.
func (w *world) showJoining(ctx context.Context) error {
	row := w.table("A region joins:", "after the command", "")
	began := time.Now()
	if err := w.join(ctx, w.edges[newPlace], "edge"); err != nil {
		return err
	}
	answered := began
	for _, server := range w.dns {
		at, err := w.firstAnswer(ctx, server, newPlace, true)
		if err != nil {
			return err
		}
		answered = later(answered, at)
	}
	row("the DNS servers answer with the new edge", answered.Sub(began))
	s := w.newcomer(newPlace)
	s.insists = true // the new edge may still be waiting for the chain's head
	if err := w.sit(ctx, s); err != nil {
		return err
	}
	defer s.leave()
	t, err := s.await(ctx, setupBound, func(t tally) bool { return t.segments > 0 })
	if err != nil {
		return err
	}
	took := t.first.Sub(began)
	row("its first viewer has a segment", took)
	w.check(t.at == places[newPlace].region, "%s was served from %s", s.name, t.at)
	w.check(took <= joinLimit, "the new region had its first viewer after %v, want %v", took, joinLimit)
	return nil
}

// joinLimit is how long a new region may take to its first viewer.
const joinLimit = 30 * time.Second
