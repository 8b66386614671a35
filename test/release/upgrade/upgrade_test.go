package upgrade

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// slack is how much longer than the restart a viewer may wait for a new segment.
const slack = 15 * time.Second

func TestUpgradeWithEdgesFirstDoesNotInterruptViewers(t *testing.T) {
	upgrade(t, []string{"edge-1", "edge-2", watcherName, "origin-1"}, "origin-1")
}

func TestUpgradeWithTheOriginFirstDoesNotInterruptViewers(t *testing.T) {
	upgrade(t, []string{"origin-1", watcherName, "edge-2", "edge-1"}, "edge-1")
}

// upgrade takes a cluster from the previous release to the new build, node by node in the given
// order, then moves one node back and forth. Everything is checked after each step.
func upgrade(t *testing.T, order []string, back string) {
	was, now := builds(t)
	s := start(t, was, now)
	stored := s.store(t)
	kept := s.proofs(t, s.Edges[0], s.season)
	audience := s.audience(t)
	s.check(t, kept)
	step := func(node string, to build) {
		what := node + " to " + to.name
		t.Log(what)
		away := s.run(t, node, to)
		s.settle(t)
		s.check(t, kept)
		audience.check(t, what, away)
		stored.check(t, s)
	}
	for _, node := range order {
		step(node, now)
	}
	step(back, was)
	step(back, now)
}

// audience are the viewers that watch, or try to, all the time.
type audience struct {
	leave     func()
	viewers   []*player
	intruders []*intruder
}

func (s *site) audience(t *testing.T) *audience {
	t.Helper()
	a := &audience{}
	for i, edge := range s.Edges {
		gated, err := s.Open(t, edge, s.Login(t, edge, s.season), s.gated)
		must(t, err)
		public, err := s.Open(t, edge, "", s.public)
		must(t, err)
		for name, session := range map[string]harness.Session{"gated": gated, "public": public} {
			a.viewers = append(a.viewers, &player{site: s, name: fmt.Sprintf("%s-%d", name, i+1), session: session, edge: i, seen: time.Now()})
		}
		a.intruders = append(a.intruders, &intruder{site: s, edge: edge, token: s.Login(t, edge, s.nobody), ticket: gated.HLS})
	}
	ctx, stop := context.WithCancel(t.Context())
	var all sync.WaitGroup
	for _, v := range a.viewers {
		all.Go(func() { v.run(ctx) })
	}
	for _, i := range a.intruders {
		all.Go(func() { i.run(ctx) })
	}
	a.leave = func() { stop(); all.Wait() }
	t.Cleanup(a.leave)
	return a
}

// check judges what the audience saw during a step in which a node was restarted.
func (a *audience) check(t *testing.T, step string, away time.Duration) {
	t.Helper()
	over := time.Now()
	for _, v := range a.viewers {
		wait.Eventually(t, step+": "+v.name+" plays", func(context.Context) error {
			if !v.playedSince(over) {
				return errors.New("no new segment")
			}
			return nil
		})
		played, gap, refused, trouble := v.look()
		t.Logf("%s: %s played %d segments, longest gap %v (%v); the node was down for %v", step, v.name, played, gap.Round(time.Millisecond), trouble, away.Round(time.Millisecond))
		tier.Within(t, step+": the longest gap of "+v.name, gap, away+slack)
		for _, r := range refused {
			t.Errorf("%s: %s was refused: %s", step, v.name, r)
		}
	}
	for _, i := range a.intruders {
		wait.Eventually(t, step+": the viewer without a pass tries "+i.edge, func(context.Context) error {
			tried, got := i.look()
			if len(got) > 0 {
				t.Errorf("%s: the viewer without a pass got %q at %s", step, got, i.edge)
			}
			if tried == 0 {
				return errors.New("no attempt")
			}
			return nil
		})
	}
}
