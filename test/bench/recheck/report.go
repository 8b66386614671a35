package main

import (
	"fmt"
	"io"
	"runtime"
	"slices"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/test/bench/stats"
)

// print prints the results with and without rechecks side by side.
func print(w io.Writer, o options, with, without []part) error {
	fmt.Fprintf(w, "%d live rights, recheck %v; %d edges, one watcher, %d CPUs shared with the chain\n\n", o.rights, o.recheck, o.edges, runtime.NumCPU())
	tw := tabwriter.NewWriter(w, 0, 8, 2, ' ', 0)
	fmt.Fprintln(tw, "\trights rechecked per second\trequests to the provider per second\tCPU of the watcher\tCPU of the edges\trefusal p50\trefusal p99\tload average")
	for _, row := range []struct {
		name  string
		parts []part
	}{{"without rechecks", without}, {"with rechecks", with}} {
		all := part{}
		for _, p := range row.parts {
			all.took, all.calls, all.rereads, all.failed = all.took+p.took, all.calls+p.calls, all.rereads+p.rereads, all.failed+p.failed
			all.watcher, all.edges, all.refusals = all.watcher+p.watcher, all.edges+p.edges, append(all.refusals, p.refusals...)
			all.load = max(all.load, p.load)
		}
		s := all.took.Seconds()
		fmt.Fprintf(tw, "%s\t%.0f\t%.1f\t%.1f %%\t%.1f %%\t%.1f ms\t%.1f ms\t%.1f\n", row.name, all.rereads/s, all.calls/s,
			100*all.watcher.Seconds()/s, 100*all.edges.Seconds()/s, stats.Millis(quantile(all.refusals, .5)), stats.Millis(quantile(all.refusals, .99)), all.load)
		if all.failed > 0 {
			fmt.Fprintf(tw, "  failed rechecks\t%.0f in all\n", all.failed)
		}
	}
	return tw.Flush()
}

func quantile(all []time.Duration, q float64) time.Duration {
	all = slices.Sorted(slices.Values(all))
	return all[min(int(q*float64(len(all))), len(all)-1)]
}
