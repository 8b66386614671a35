package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/miekg/dns"

	"github.com/streamgate/streamgate/test/harness/wait"
)

// showServers compares the two DNS servers, and ends one.
func (w *world) showServers(ctx context.Context) error {
	row := w.table("The two DNS servers:", "", "")
	compared, began := 0, time.Now()
	err := wait.Within(ctx, setupBound, "the DNS servers agree", func(ctx context.Context) (err error) {
		compared, err = w.compare(ctx)
		return err
	})
	if err != nil {
		return err
	}
	row("equal answers, each for another network or type", compared)
	row("they agree after", time.Since(began))
	lost := w.dns[1]
	w.nodes[lost.Name].Kill()
	say("%s is dead", lost.Name)
	asked, slowest := 0, time.Duration(0)
	for region := range places {
		for n := range 10 {
			// No resolver has the answer for a name that nobody has asked for.
			took, err := w.lookUp(ctx, region, fmt.Sprintf("nobody-%d.%s", n, zone))
			w.check(err == nil, "the resolver in %s without %s: %v", places[region].city, lost.Name, err)
			asked, slowest = asked+1, max(slowest, took)
		}
	}
	row("look-ups through the resolvers after "+lost.Name+" ended", asked)
	row("slowest of them", slowest)
	return nil
}

// compare asks both DNS servers the same questions. They can disagree for a while after a change, such
// as in the load of an edge, because each of them learns of it by itself.
func (w *world) compare(ctx context.Context) (compared int, err error) {
	for region := range places {
		for n := range 20 {
			for _, kind := range []uint16{dns.TypeA, dns.TypeHTTPS} {
				a, errA := w.best(ctx, w.dns[0], kind, network(region, n))
				b, errB := w.best(ctx, w.dns[1], kind, network(region, n))
				if err := errors.Join(errA, errB); err != nil {
					return compared, err
				}
				if compared++; !slices.Equal(a, b) {
					return compared, fmt.Errorf("viewers in %s get %s from %s and %s from %s", network(region, n), regionsOf(a), w.dns[0].Name, regionsOf(b), w.dns[1].Name)
				}
			}
		}
	}
	return compared, nil
}

// lookUp asks a region's resolver for a name that does not exist, as a stub resolver does, with
// repetitions. Signed zones answer that the name has no address (RFC 9824).
func (w *world) lookUp(ctx context.Context, region int, name string) (took time.Duration, err error) {
	began := time.Now()
	for range 3 {
		_, err = w.viewers[region].ask(ctx, address(region, resolverHost), question{name: name, kind: dns.TypeA})
		if err == nil || errors.Is(err, errNoName) {
			return time.Since(began), nil
		}
	}
	return time.Since(began), err
}
