package main

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/test/bench/stats"
)

// erraticRuns is how often an erratic trial runs.
const erraticRuns = 5

// runTrials fills in the results. Those of an erratic trial are from several runs.
func (b *bench) runTrials(ctx context.Context, trials []*trial) error {
	runs := make([][]*trial, len(trials))
	for i, t := range trials {
		count := 1
		if t.isErratic() {
			count = erraticRuns
		}
		for range count {
			runs[i] = append(runs[i], new(*t))
		}
	}
	if err := b.runEach(ctx, slices.Concat(runs...)); err != nil {
		return err
	}

	for i, t := range trials {
		t.summarize(runs[i])
	}
	return nil
}

// isErratic reports whether a trial has a target that a single run can miss by chance. Results vary that much with
// long bursts of loss, and behind a policer.
func (t *trial) isErratic() bool {
	hasTarget := slices.Contains(t.senders, ours) || slices.Contains(t.senders, tcpBBR)
	return hasTarget && (t.line.Burst >= 5 || t.line.Policer > 0)
}

// summarize gives each sender its median rate, and adds up the traffic.
func (t *trial) summarize(runs []*trial) {
	for flow := range t.senders {
		var rates []float64
		for _, run := range runs {
			rates = append(rates, run.mbits[flow])
		}
		t.mbits = append(t.mbits, stats.Quantile(rates, 0.5))
	}

	for _, run := range runs {
		t.traffic.Packets += run.traffic.Packets
		t.traffic.Lost += run.traffic.Lost
		t.traffic.Waited += run.traffic.Waited
	}
}
