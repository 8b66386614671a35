package main

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/streamgate/streamgate/test/harness/netlab"
)

const ms = time.Millisecond

// lines are the viewers' connections.
var lines = slices.Concat([]netlab.Profile{
	line(40, 0, 0), line(200, 0, 0), line(40, 0.5, 0), line(100, 0.1, 0), line(100, 1, 0), line(100, 1, 5), line(200, 2, 0), line(100, 3, 0),
}, netlab.Profiles, []netlab.Profile{
	{Name: "DSL", Mbits: 6, RoundTrip: 25 * ms, Queue: 800 * ms, Loss: 0.002},
	{Name: "hotel", Mbits: 8, RoundTrip: 15 * ms, Queue: 40 * ms, Jitter: 60 * ms, Loss: 0.02, Burst: 2},
	{Name: "satellite", Mbits: 12, RoundTrip: 600 * ms, Queue: 600 * ms, Loss: 0.003},
	{Name: "policed", Mbits: 4, RoundTrip: 60 * ms, Policer: 100e3},
})

// line has 20 Mbit/s, and a queue of one round trip, but at least 100 ms.
func line(milliseconds int, lossPercent, burst float64) netlab.Profile {
	name := fmt.Sprintf("%d ms, %g %%", milliseconds, lossPercent)
	if burst > 0 {
		name += fmt.Sprintf(" in bursts of %g", burst)
	}

	roundTrip := time.Duration(milliseconds) * ms
	return netlab.Profile{Name: name, Mbits: 20, RoundTrip: roundTrip, Queue: max(roundTrip, 100*ms), Loss: lossPercent / 100, Burst: burst}
}

// goodput measures how fast a viewer gets cached segments of the best rendition, one after the other.
func (b *bench) goodput(ctx context.Context) error {
	fmt.Printf("\nGoodput back to back in Mbit/s, for %v each:\n\n", b.each)
	return b.compare(ctx, trial{habit: backToBack}, ours, tcpBBR, reno, nginx, tcpCubic)
}

// playersPace measures how fast the segments arrive of a rendition that suits the connection.
func (b *bench) playersPace(ctx context.Context) error {
	fmt.Printf("\nGoodput at a player's pace in Mbit/s, for %v each:\n\n", b.each)
	return b.compare(ctx, trial{habit: likeAPlayer, adapts: true}, ours, tcpBBR, reno, nginx)
}

func (b *bench) compare(ctx context.Context, how trial, senders ...sender) error {
	var trials []*trial
	for _, p := range b.chosen(lines) {
		for _, s := range senders {
			t := how
			t.line, t.senders, t.length = p, []sender{s}, b.each
			trials = append(trials, &t)
		}
	}
	if err := b.runTrials(ctx, trials); err != nil {
		return err
	}

	head, rule := "| connection |", "|---|---|"
	for _, s := range senders {
		head, rule = fmt.Sprintf("%s %s |", head, s), rule+"---|"
	}
	fmt.Printf("%s ours ÷ TCP BBR |\n%s\n", head, rule)

	product := 1.0
	for row := range slices.Chunk(trials, len(senders)) {
		product *= b.reportGoodput(row)
	}
	fmt.Printf("\nGeometric mean: %.2f\n", math.Pow(product, float64(len(senders))/float64(len(trials))))
	return nil
}

// reportGoodput prints the row of one connection, and returns its ratio.
func (b *bench) reportGoodput(row []*trial) float64 {
	p, rates := row[0].line, map[sender]float64{}
	fmt.Printf("| %s |", p.Name)
	for _, t := range row {
		rates[t.senders[0]] = t.mbits[0]
		fmt.Printf(" %.1f |", t.mbits[0])
	}
	ratio := rates[ours] / rates[tcpBBR]
	fmt.Printf(" %.2f |\n", ratio)

	b.aim(ratio >= 0.9, "%s: %.2f of TCP BBR's goodput, want 0.9", p.Name, ratio)
	if p.Loss == 0 && p.Policer == 0 {
		b.aim(rates[ours] >= 0.95*rates[reno], "%s: %.2f of Reno's goodput, want 0.95", p.Name, rates[ours]/rates[reno])
	}
	return ratio
}

func (b *bench) chosen(all []netlab.Profile) []netlab.Profile {
	return slices.DeleteFunc(slices.Clone(all), func(p netlab.Profile) bool { return !b.lines.MatchString(p.Name) })
}
