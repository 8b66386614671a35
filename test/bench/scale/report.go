package main

import (
	"fmt"
	"io"
	"time"

	"github.com/streamgate/streamgate/internal/process/machine"
)

// size has the measurements at one size of the cluster.
type size struct {
	filled             float64 // sessions opened a second
	watching, arriving *window
}

// result has the measurements with one database.
type result struct {
	database    string
	perWallet   int // sessions
	tenth, full size
	moreEdges   *window // all edges, with a tenth of the sessions
}

// row is a line of a table.
type row struct {
	name string
	of   func(*window) float64
}

func printSetup(out io.Writer, o options) {
	fmt.Fprintf(out, `%s, load average %.1f. %d videos, %d sessions for each wallet, recheck %v, viewers stay %v, windows of %v.
Simulated with the edge's own code: gossip, feeds, logins, decisions, rechecks, key leases, events, statistics, closings.
Not simulated: viewers' connections and media (so no cache fills), distance to the edges and to the provider, seats,
contract accounts, lost rights, webhooks, health probes, certificate renewals. Session renewals send no request.
`, time.Now().UTC().Format("2006-01-02 15:04"), machine.Load(), o.videos, o.perWallet(), o.recheck, o.stay, o.window)
}

// measured lists the processes whose cost is wanted, by name.
func (r *result) measured() []string {
	if r.database == postgresql {
		return []string{origin: "origin", watcher: "watcher", database: "PostgreSQL"}
	}
	return []string{origin: "origin", watcher: "watcher"}
}

func (r *result) print(out io.Writer) {
	r.printSizes(out)
	r.printUnitCosts(out)
}

func rate(of func(counters) float64) func(*window) float64 {
	return func(w *window) float64 { return w.rate(of) }
}

func providerCalls(w *window) float64 {
	return w.rate(func(n counters) float64 { return n.providerCalls })
}

func (r *result) printSizes(out io.Writer) {
	var rows []row
	for i, name := range r.measured() {
		p := process(i)
		rows = append(rows, row{name + ": CPU, % of a core", func(w *window) float64 { return 100 * w.cores(p) }},
			row{name + ": memory, MiB", func(w *window) float64 { return w.memory[p] / (1 << 20) }})
		if p != database {
			rows = append(rows, row{name + ": stored, MB an hour", func(w *window) float64 { return w.stored(p) * 3600 / 1e6 }})
		}
	}
	rows = append(rows,
		row{"arrivals/s", func(w *window) float64 { return float64(w.arrivals) / w.seconds() }},
		row{"HTTP requests/s at the origin", rate(func(n counters) float64 { return n.requests })},
		row{"… for leases", rate(func(n counters) float64 { return n.leases })},
		row{"… for single keys", rate(func(n counters) float64 { return n.singleKeys })},
		row{"sessions rechecked/s", rate(func(n counters) float64 { return n.rechecks })},
		row{"provider calls/s", providerCalls},
		row{"simulated edges and chain: CPU, % of a core", func(w *window) float64 { return 100 * (w.cores(edges) + w.cores(chain)) }})
	small, large := r.tenth.watching, r.full.watching
	fmt.Fprintf(out, "\n| %s | watching: %d edges, %d sessions | %d, %d | growth | with arrivals: %[2]d, %[3]d | %[4]d, %[5]d | growth |\n|---|---|---|---|---|---|---|\n",
		r.database, small.edges, small.sessions, large.edges, large.sessions)
	for _, row := range rows {
		fmt.Fprintf(out, "| %s | %s | %s |\n", row.name, compare(row.of(small), row.of(large)), compare(row.of(r.tenth.arriving), row.of(r.full.arriving)))
	}
	fmt.Fprintf(out, "\nThe cluster filled with %.0f, then %.0f sessions a second.\n", r.tenth.filled, r.full.filled)
}

func compare(small, large float64) string {
	if small < 0.05 {
		return fmt.Sprintf("%.1f | %.1f | –", small, large)
	}
	return fmt.Sprintf("%.1f | %.1f | %.1f ×", small, large, large/small)
}

// printUnitCosts prints the figures of docs/capacity.md. Each is the difference between two windows that differ in one thing.
// What depends on wallets is scaled to one wallet for each viewer.
func (r *result) printUnitCosts(out io.Writer) {
	tenth, more, full, arriving := r.tenth.watching, r.moreEdges, r.full.watching, r.full.arriving
	fmt.Fprintf(out, "\n| %s: cost of | an edge without viewers, per second | 1,000 viewers on an edge, each with a wallet, per second | an arrival and departure | 1,000,000 viewers on 1,000 edges, per second |\n|---|---|---|---|---|\n", r.database)
	line := func(name string, scale int, of func(*window) float64) {
		edge := (of(more) - of(tenth)) / float64(more.edges-tenth.edges)
		thousand := (of(full) - of(more)) / float64(full.sessions-more.sessions) * 1000 * float64(scale)
		arrival := (of(arriving) - of(full)) * arriving.seconds() / float64(arriving.arrivals)
		arrivals := float64(arriving.arrivals) / arriving.seconds() / float64(full.sessions) * 1e6
		fmt.Fprintf(out, "| %s | %.2f | %.2f | %.2f | %.0f |\n", name, edge, thousand, arrival, 1000*(edge+thousand)+arrivals*arrival)
	}
	for i, name := range r.measured() {
		scale := 1
		if process(i) == watcher {
			scale = r.perWallet
		}
		line(name+": CPU, ms", scale, func(w *window) float64 { return 1000 * w.cores(process(i)) })
	}
	line("origin: stored, bytes", 1, func(w *window) float64 { return w.stored(origin) })
	line("provider calls", r.perWallet, providerCalls)
}
