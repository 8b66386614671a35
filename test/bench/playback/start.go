package main

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness/netlab"
)

var (
	slow        = netlab.Profile{Name: "1.6 Mbit/s, 150 ms", Mbits: 1.6, RoundTrip: 150 * time.Millisecond, Queue: 300 * time.Millisecond}
	connections = append(slices.Clone(netlab.Profiles), slow)
)

// start measures the time from the navigation to the first frame. The two pages take turns.
func (b *bench) start(ctx context.Context) error {
	w := table("first frame, ms", "watch page", "nginx", "ratio", "all of the watch page", "heights")
	defer w.Flush()

	return b.withBoth(ctx, func(ours, peer *device) error {
		for _, line := range b.chosen(connections...) {
			times := map[*device][]float64{}
			last := map[*device]picture{}
			for _, d := range slices.Repeat([]*device{ours, peer}, b.rounds) {
				d.LastMile(line)
				first, err := d.open("")
				if err != nil {
					return err
				}
				if err := d.leave(); err != nil {
					return err
				}

				times[d] = append(times[d], first.MS)
				last[d] = first
				if d == ours {
					b.aim(len(first.Unplayed) == 0 && first.Protocol == "h3", "%s: %+v, want one rendition over h3", line.Name, first)
				}
			}

			we, they := stats.Quantile(times[ours], 0.5), stats.Quantile(times[peer], 0.5)
			fmt.Fprintf(w, "%s\t%.0f\t%.0f\t%.2f\t%.0f\t%d, %d\n", line.Name, we, they, we/they, times[ours], last[ours].Height, last[peer].Height)
			b.aim(we <= 0.8*they, "%s: the first frame takes %.2f of nginx's time, want 0.8", line.Name, we/they)
			b.aim(line != slow || we <= 3000, "%s: the first frame takes %.0f ms, want 3000", line.Name, we)
		}
		return nil
	})
}
