package main

import (
	"context"
	"fmt"
	"net/netip"
	"slices"
	"time"
)

// seat is a viewer that watches until it is told to leave.
type seat struct {
	*player
	region int
	leave  func() // returns when the viewer has stopped
}

// sit lets a viewer begin to watch, with a new browser.
func (w *world) sit(ctx context.Context, s *seat) error {
	b, err := newBrowser(s.host, s.resolver, s.byHTTPS, w.trust)
	if err == nil {
		s.sit(ctx, b)
	}
	return err
}

// sit lets the viewer begin to watch.
func (s *seat) sit(ctx context.Context, b *browser) {
	if s.leave != nil {
		s.leave()
	}
	s.player.begin(b)
	ctx, cancel := context.WithCancel(ctx)
	done := make(chan struct{})
	go func() { // ends with ctx
		defer close(done)
		s.watch(ctx)
	}()
	s.leave = func() {
		cancel()
		<-done
		b.close()
	}
}

// audience makes the viewers of all regions: one with a pass whose browser reads HTTPS records, and
// one of the public video whose browser reads only addresses. Another one is in Singapore and uses
// the resolver in Washington, which tells the DNS servers the viewer's network.
func (w *world) audience() []*seat {
	var out []*seat
	add := func(what string, region, resolver int, byHTTPS, gated bool) {
		v := &player{name: places[region].city + ", " + what, host: w.viewers[region], resolver: address(resolver, resolverHost), byHTTPS: byHTTPS, video: w.public}
		if gated {
			v.video, v.wallet = w.gated, &w.passes.wallets[region+1]
		}
		out = append(out, &seat{player: v, region: region})
	}
	for i := range places {
		add("gated", i, i, true, true)
		add("public", i, i, false, false)
	}
	add("public, resolver in "+places[subnetPlace].city, farPlace, subnetPlace, true, false)
	return out
}

// await waits until a viewer has got a segment for which ok holds.
func (s *seat) await(ctx context.Context, limit time.Duration, ok func(tally) bool) (tally, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	for {
		t, changed := s.see()
		if ok(t) {
			return t, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			t, _ = s.see()
			return t, fmt.Errorf("%s: not within %v: %d segments from %q, errors %q", s.name, limit, t.segments, t.at, t.errors)
		}
	}
}

// nearest returns the regions with an edge, the nearest to a region first.
func nearest(region int, edges []int) []int {
	edges = slices.Clone(edges)
	slices.SortStableFunc(edges, func(a, b int) int { return int(roundTrip(region, a) - roundTrip(region, b)) })
	return edges
}

// best asks a DNS server for the edges of viewers in a network.
func (w *world) best(ctx context.Context, server host, kind uint16, viewers netip.Prefix) ([]netip.Addr, error) {
	m, err := server.ask(ctx, server.IP(), question{name: "watch." + zone, kind: kind, subnet: viewers, tcp: true})
	if err != nil {
		return nil, err
	}
	out, _ := addresses(m)
	return out, nil
}
