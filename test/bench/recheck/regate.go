package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/test/harness"
)

// lookEvery is how often the states of the edges' sessions are read.
const lookEvery = 50 * time.Millisecond

// change describes the effect of a new gate on the sessions of the crowd's videos.
type change struct {
	settled   time.Duration // until all sessions were decided by it
	unserved  time.Duration // until no session was active, if it takes the right
	suspended float64       // highest number of sessions waiting for an answer
}

// gates measures three new gates: one that changes nothing, one that nobody satisfies, and the
// first one again.
func (b *bench) gates(ctx context.Context) error {
	tw := tabwriter.NewWriter(os.Stdout, 0, 8, 2, ' ', 0)
	fmt.Fprintf(tw, "new gate for %d sessions of %d videos on %d edges\tall decided\tnone served\tsuspended meanwhile\tload average\n", b.o.rights, b.o.videos, b.o.edges)
	for range b.o.gates {
		for _, g := range []struct {
			name, state string
			gate        json.RawMessage
		}{
			{"everybody keeps the right", "active", b.fleet.Chain.CrowdGate(never - time.Hour)},
			{"everybody loses it", "revoked", b.fleet.Chain.PassGate()},
			{"everybody has it again", "active", b.fleet.Chain.CrowdGate(never)},
		} {
			c, err := b.change(ctx, g.gate, g.state)
			if err != nil {
				return fmt.Errorf("%s: %w", g.name, err)
			}
			none := "-"
			if g.state != "active" {
				none = c.unserved.Round(time.Millisecond).String()
			}
			say("%s: all decided after %v", g.name, c.settled.Round(time.Millisecond))
			fmt.Fprintf(tw, "%s\t%v\t%s\t%.0f\t%.1f\n", g.name, c.settled.Round(time.Millisecond), none, c.suspended, machine.Load())
		}
	}
	return tw.Flush()
}

// change sets a gate and waits until all sessions of the crowd were decided by it and have the
// expected state.
func (b *bench) change(ctx context.Context, gate json.RawMessage, state string) (c change, err error) {
	ctx, cancel := context.WithTimeout(ctx, settleWithin)
	defer cancel()
	before, err := b.answers(ctx)
	if err != nil {
		return c, err
	}
	begun := time.Now()
	for _, video := range b.fleet.Crowds {
		if err := b.fleet.SetGate(ctx, video, gate); err != nil {
			return c, err
		}
	}
	for {
		answered, in, err := b.stand(ctx)
		took := time.Since(begun)
		if err == nil { // or an edge is too busy to answer
			c.suspended = max(c.suspended, in["suspended"])
			if c.unserved == 0 && in["active"] <= float64(len(b.losers)) {
				c.unserved = took
			}
			if answered-before >= float64(b.o.rights) && in[state] >= float64(b.o.rights) {
				c.settled = took
				return c, nil
			}
		}
		select {
		case <-time.After(lookEvery):
		case <-ctx.Done():
			return c, fmt.Errorf("%.0f of %d sessions were decided, %v: %w", answered-before, b.o.rights, in, errors.Join(err, context.Cause(ctx)))
		}
	}
}

// stand returns the number of answered questions and the number of sessions by state.
func (b *bench) stand(ctx context.Context) (answered float64, in map[string]float64, err error) {
	if answered, err = b.answers(ctx); err != nil {
		return 0, nil, err
	}
	in = map[string]float64{}
	for _, s := range []string{"active", "suspended", "revoked"} {
		if in[s], err = harness.Sum(ctx, b.fleet.Edges(), `streamgate_session_open{state="`+s+`"}`); err != nil {
			return 0, nil, err
		}
	}
	return answered, in, nil
}

// answers returns the number of answered questions of the edges' sessions.
func (b *bench) answers(ctx context.Context) (sum float64, err error) {
	for _, outcome := range []string{"allowed", "refused"} {
		n, err := harness.Sum(ctx, b.fleet.Edges(), `streamgate_session_decisions_total{outcome="`+outcome+`"}`)
		if err != nil {
			return 0, err
		}
		sum += n
	}
	return sum, nil
}
