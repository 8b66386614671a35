package main

import (
	"context"
	"fmt"

	"github.com/streamgate/streamgate/test/harness/netlab"
)

// bottlenecks lose packets only when they are full.
var bottlenecks = []netlab.Profile{
	{Name: "shallow", Mbits: 10, RoundTrip: 60 * ms, Queue: 20 * ms},
	{Name: "medium", Mbits: 10, RoundTrip: 60 * ms, Queue: 100 * ms},
	{Name: "deep", Mbits: 10, RoundTrip: 60 * ms, Queue: 500 * ms},
	{Name: "policer", Mbits: 10, RoundTrip: 60 * ms, Policer: 100e3},
}

// manners are the trials on one bottleneck.
type manners struct{ alone, tcpAlone, withCubic, tcpWithCubic, withItself, withTCP *trial }

// sharing measures what a flow does to a queue and to other flows, beside what TCP BBR does.
func (b *bench) sharing(ctx context.Context) error {
	var trials []*trial
	var rows []manners
	for _, p := range b.chosen(bottlenecks) {
		plan := func(senders ...sender) *trial {
			trials = append(trials, &trial{line: p, senders: senders, habit: withoutPause, length: b.shareFor})
			return trials[len(trials)-1]
		}
		rows = append(rows, manners{plan(ours), plan(tcpBBR), plan(tcpCubic, ours), plan(tcpCubic, tcpBBR), plan(ours, ours), plan(ours, tcpBBR)})
	}
	if err := b.runTrials(ctx, trials); err != nil {
		return err
	}

	fmt.Printf("\nOur flow, and in brackets TCP BBR in its place, for %v each:\n\n", b.shareFor)
	fmt.Println("| queue | Mbit/s alone | queueing delay, ms | lost, % | cubic keeps, Mbit/s | beside itself | beside TCP BBR |")
	fmt.Println("|---|---|---|---|---|---|---|")
	for _, m := range rows {
		b.reportManners(m)
	}
	return nil
}

func (b *bench) reportManners(m manners) {
	name := m.alone.line.Name
	wait, tcpWait := m.alone.traffic.MeanWait(), m.tcpAlone.traffic.MeanWait()
	lost, tcpLost := 100*m.alone.traffic.LossShare(), 100*m.tcpAlone.traffic.LossShare()
	left, tcpLeft := m.withCubic.mbits[0], m.tcpWithCubic.mbits[0]
	own, mixed := m.withItself.firstPercent(), m.withTCP.firstPercent()

	fmt.Printf("| %s | %.1f (%.1f) | %d (%d) | %.1f (%.1f) | %.1f (%.1f) | %.0f:%.0f | %.0f:%.0f |\n", name,
		m.alone.mbits[0], m.tcpAlone.mbits[0], wait/ms, tcpWait/ms, lost, tcpLost, left, tcpLeft, own, 100-own, mixed, 100-mixed)

	b.aim(wait <= tcpWait*5/4+10*ms, "%s: packets queue for %v, and with TCP BBR for %v", name, wait, tcpWait)
	b.aim(lost <= tcpLost+1, "%s: %.1f %% are lost, and with TCP BBR %.1f %%", name, lost, tcpLost)
	b.aim(left >= 0.9*tcpLeft, "%s: cubic keeps %.2f of what it keeps beside TCP BBR, want 0.9", name, left/tcpLeft)
	b.aim(own >= 40 && own <= 60, "%s: one of our two flows gets %.0f %%, want 40 to 60", name, own)
}

func (t *trial) firstPercent() float64 { return 100 * t.mbits[0] / (t.mbits[0] + t.mbits[1]) }
