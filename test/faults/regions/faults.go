package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/miekg/dns"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	// answerLimit is how soon after a DNS server has noticed a failure its answers must change.
	answerLimit = time.Second
	// noticeLimit is how long the cluster may take to notice a failure.
	noticeLimit = 30 * time.Second
)

// loss is a way to lose an edge.
type loss struct {
	name   string
	region int
	begin  func(context.Context) error
	end    func(context.Context) error
	// stays means that the edge goes on serving its viewers.
	stays bool
}

// suffer loses an edge and gets it back. The viewers of its region must not notice.
func (w *world) suffer(ctx context.Context, f loss, row func(...any)) error {
	edge := edgeName(f.region)
	var here []*seat
	for _, s := range w.seats {
		if s.region != f.region {
			continue
		}
		if t, _ := s.see(); t.at != places[f.region].region {
			if err := w.sit(ctx, s); err != nil { // it was moved by the fault before
				return err
			}
		}
		if _, err := s.await(ctx, setupBound, func(t tally) bool { return t.segments > 2 }); err != nil {
			return err
		}
		s.take()
		here = append(here, s)
	}
	// Somebody has the old answer of the DNS servers, as a resolver's cache would.
	old := w.newcomer(f.region)
	b, err := newBrowser(old.host, old.resolver, old.byHTTPS, w.trust)
	if err != nil {
		return err
	}
	if _, err := b.find(ctx, "watch."+zone); err != nil {
		return err
	}
	began := time.Now()
	say("%s: %s", edge, f.name)
	if err := f.begin(ctx); err != nil {
		return err
	}
	old.sit(ctx, b)
	defer old.leave()
	noticed, answered, err := w.answersWithout(ctx, f.region, began)
	if err != nil {
		return err
	}
	w.check(answered.Sub(noticed) <= answerLimit, "%s %s: the answers changed %v after the DNS server noticed it", edge, f.name, answered.Sub(noticed))
	// Play for longer than was buffered, so that a missing segment would be seen.
	moved, stalls, repeated := time.Duration(0), time.Duration(0), 0
	for _, s := range here {
		t, err := s.await(ctx, setupBound, func(t tally) bool {
			return time.Since(began) > bufferFor+deadAfter && (f.stays || t.at != places[f.region].region)
		})
		if err != nil {
			return err
		}
		if !t.first.IsZero() {
			moved = max(moved, t.first.Sub(began))
		}
		stalls, repeated = max(stalls, t.stalls), repeated+len(t.errors)
		w.check(t.stalls == 0, "%s %s: %s saw no picture for %v: %s", edge, f.name, s.name, t.stalls, strings.Join(t.errors, "; "))
	}
	late, err := old.await(ctx, setupBound, func(t tally) bool { return t.segments > 0 })
	if err != nil {
		return err
	}
	if err := w.opens(ctx, f); err != nil {
		return err
	}
	if err := f.end(ctx); err != nil {
		return err
	}
	share, err := w.returns(ctx, f.region)
	if err != nil {
		return err
	}
	row(f.name, places[f.region].city, noticed.Sub(began), answered.Sub(noticed), moved, repeated, stalls, late.first.Sub(old.begun), share)
	return nil
}

// answersWithout waits until both DNS servers answer viewers of a region with another edge first. It
// returns when the slower one had noticed the failure, and when it answered so.
func (w *world) answersWithout(ctx context.Context, region int, since time.Time) (noticed, answered time.Time, err error) {
	var all sync.WaitGroup
	var mu sync.Mutex // guards the results
	for _, server := range w.dns {
		all.Go(func() {
			at, ferr := w.firstAnswer(ctx, server, region, false)
			saw, ok := loggedLoss(w.nodes[server.Name], edgeName(region), since)
			if ferr == nil && !ok {
				ferr = fmt.Errorf("the log of %s does not say why its answers changed", server.Name)
			}
			mu.Lock()
			defer mu.Unlock()
			if ferr != nil {
				err = ferr
			} else if at.After(answered) {
				noticed, answered = saw, at
			}
		})
	}
	all.Wait()
	return noticed, answered, err
}

// firstAnswer waits until a DNS server's first edge for a region is its own one, or another one.
func (w *world) firstAnswer(ctx context.Context, server host, region int, own bool) (at time.Time, err error) {
	err = wait.Within(ctx, noticeLimit, server.Name+" answers", func(ctx context.Context) error {
		got, err := w.best(ctx, server, dns.TypeHTTPS, network(region, 0))
		if err != nil {
			return err
		}
		if slices.Contains(got[:min(1, len(got))], address(region, edgeHost)) != own {
			return fmt.Errorf("with %s", regionsOf(got))
		}
		at = time.Now()
		return nil
	})
	return at, err
}

// newcomer is a viewer who has not watched before.
func (w *world) newcomer(region int) *seat {
	return &seat{region: region, player: &player{name: "newcomer in " + places[region].city, host: w.viewers[region],
		resolver: address(region, resolverHost), byHTTPS: true, video: w.public}}
}

// opens lets somebody open a video during a fault.
func (w *world) opens(ctx context.Context, f loss) error {
	s := w.newcomer(f.region)
	if err := w.sit(ctx, s); err != nil {
		return err
	}
	defer s.leave()
	t, err := s.await(ctx, setupBound, func(t tally) bool { return t.segments > 0 })
	if err == nil {
		w.check(t.at != places[f.region].region, "%s was sent to the edge that is %s", s.name, f.name)
	}
	return err
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// returns waits until the first networks of a region get their edge again, and reports the share of
// them: a returning edge has an empty cache and must not get all viewers at once.
func (w *world) returns(ctx context.Context, region int) (string, error) {
	share := 0
	err := wait.Within(ctx, setupBound, edgeName(region)+" returns", func(ctx context.Context) (err error) {
		share, err = w.share(ctx, region)
		if err == nil && share == 0 {
			err = fmt.Errorf("no network gets it")
		}
		return err
	})
	return fmt.Sprintf("%d %%", share), err
}

// share returns the percentage of a region's networks whose first edge is their own.
func (w *world) share(ctx context.Context, region int) (int, error) {
	const sample = 100
	own := 0
	for n := range sample {
		got, err := w.best(ctx, w.dns[0], dns.TypeHTTPS, network(region, n))
		if err != nil {
			return 0, err
		}
		if slices.Equal(got[:min(1, len(got))], []netip.Addr{address(region, edgeHost)}) {
			own++
		}
	}
	return own, nil
}

// loggedLoss returns when a node's log first said since a time that an edge gets no viewers.
func loggedLoss(n *harness.Node, edge string, since time.Time) (time.Time, bool) {
	log, err := os.ReadFile(n.Log)
	if err != nil {
		return time.Time{}, false
	}
	for line := range bytes.Lines(log) {
		var l struct {
			Time             time.Time
			Msg, Edge, State string
		}
		if json.Unmarshal(line, &l) != nil || l.Time.Before(since) {
			continue
		}
		if l.Msg == "edge changed" && l.Edge == edge && l.State != "up" && l.State != "recovering" {
			return l.Time, true
		}
	}
	return time.Time{}, false
}
