package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// calmPause follows each transfer without faults, so that its loss can be measured.
const calmPause = 350 * time.Millisecond

// healBound is how soon after the last fault every edge must serve every valid right.
func healBound() time.Duration {
	if tier.Timed() {
		return 10 * time.Second
	}
	return wait.HangBound
}

// world holds what is kept from round to round: cluster, chain and viewers.
type world struct {
	o      options
	lab    lab
	chain  *chain
	nodes  *nodes
	crowd  *crowd
	titles *titles
	liar   *liar
}

func (w world) wallet(i int) string { return fmt.Sprintf("wallet-%d", i+1) }
func (w world) edge(i int) string   { return edgeNames()[i] }

// outcome is the result of a round.
type outcome struct {
	schedule   schedule
	violations []violation
	unbounded  int      // violations of a bound of zero, which are normal
	lines      []string // log of actions with their times
	count      map[kind]int
	moved      int
	rests      int
	lies       int // requests of the compromised edge
	given      int // keys that it got for its own viewer
	tally      tally
	calm, hard []time.Duration // from each loss to the last byte, per edge
	healed     time.Duration   // from the last fault until the last wallet was served at the last edge
	whole      time.Duration   // from the last fault until the origin saw all nodes, checked afterwards
}

// round runs a schedule.
func (w world) round(ctx context.Context, sch schedule) (outcome, error) {
	out := outcome{schedule: sch}
	if err := w.failed(); err != nil {
		return out, err
	}
	began := time.Now()
	var err error
	if out.moved, err = w.chain.assign(ctx, sch.Owners, calmPause); err != nil {
		return out, fmt.Errorf("test failure: transfers without faults: %w", err)
	}
	calm, _ := w.settle(ctx, time.Now())
	for _, v := range calm {
		out.violations = append(out.violations, violation{v.at, "before any fault: " + v.text})
	}
	s := &storm{lab: w.lab, chain: w.chain, nodes: w.nodes, titles: w.titles}
	stormed := time.Now()
	err = s.run(ctx, sch.Actions)
	healed := time.Now()
	s.note("healed")
	out.lines, out.count = s.lines, s.count
	if err != nil {
		return out, err
	}
	late, took := w.settle(ctx, healed)
	out.violations, out.healed = append(out.violations, late...), took
	if !tier.Timed() { // on a busy machine, a restarted origin may still be starting
		if err := w.nodes.AwaitReady(ctx); err != nil {
			out.violations = append(out.violations, violation{time.Now(), err.Error()})
		}
	}
	wrong, whole := w.titles.check(ctx, healed)
	out.violations, out.whole = append(out.violations, wrong...), whole
	if w.o.live {
		out.violations = append(out.violations, w.replay(ctx)...)
	}
	h, _ := w.chain.truth.head()
	lies, tries, given := w.liar.try(ctx, h)
	out.violations, out.lies, out.given = append(out.violations, lies...), tries, given
	for _, name := range w.nodes.Died() {
		out.violations = append(out.violations, violation{time.Now(), name + " ended by itself"})
	}
	var got []received
	got, out.tally = w.crowd.take()
	end := time.Now()
	out.violations = append(out.violations, judge(w.chain.truth, got, w.o.bounds, w)...)
	out.unbounded = len(judge(w.chain.truth, got, bounds{}, w))
	out.calm = overruns(w.chain.truth.losses(began, stormed), got, len(edgeNames()))
	out.hard = overruns(w.chain.truth.losses(stormed, end), got, len(edgeNames()))
	if d := worst(out.calm); tier.Timed() && d > w.o.bounds.spread() {
		out.violations = append(out.violations, violation{stormed, fmt.Sprintf("without faults, the last byte came %v after a loss, bound %v", ago(d), w.o.bounds.spread())})
	}

	afterRest, err := w.rest(ctx, uint64(sch.Seed))
	out.violations = append(out.violations, afterRest...)
	if err != nil {
		return out, err
	}
	out.rests++
	return out, ctx.Err()
}

// failed returns errors of the test itself.
func (w world) failed() error {
	select {
	case err := <-w.chain.failed:
		return fmt.Errorf("test failure: %w", err)
	default:
		return nil
	}
}

// settle waits until every edge serves or refuses every wallet correctly, according to requests
// sent after since.
func (w world) settle(ctx context.Context, since time.Time) ([]violation, time.Duration) {
	for {
		h, _ := w.chain.truth.head()
		var late []violation
		for _, v := range w.crowd.viewers {
			served, refused, last := v.since(since)
			switch stands := h.has(v.wallet); {
			case stands && !served:
				late = append(late, violation{time.Now(), fmt.Sprintf("%s holds a pass but is not served by %s %v after the faults: %s", w.wallet(v.wallet), w.edge(v.edge), healBound(), last)})
			case !stands && !refused:
				late = append(late, violation{time.Now(), fmt.Sprintf("%s holds no pass and was not refused by %s within %v: %s", w.wallet(v.wallet), w.edge(v.edge), healBound(), last)})
			}
		}
		took := time.Since(since)
		if len(late) == 0 || took > healBound() || ctx.Err() != nil {
			return late, took
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// story formats a round for people: schedule, actions and violations.
func (o outcome) story() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n\nactions:\n%s\n\nviolations:\n", o.schedule, strings.Join(o.lines, "\n"))
	for _, v := range o.violations {
		fmt.Fprintf(&b, "%s %s\n", v.at.Format("15:04:05.000"), v.text)
	}
	return b.String()
}
