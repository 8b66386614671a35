package main

import (
	"fmt"
	"io"
	"runtime"
	"slices"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/internal/process/machine"
)

// report holds the results.
type report struct {
	o      options
	names  []string
	begun  time.Time
	order  []place
	cells  map[place]*cell
	idle   map[place]float64 // CPU seconds per second
	idlers []place           // in the order of the run
	load   float64
}

func newReport(o options, b *bench) *report {
	r := &report{o: o, begun: time.Now(), cells: map[place]*cell{}, idle: map[place]float64{}, load: machine.Load()}
	for _, c := range b.all {
		r.names = append(r.names, c.name)
	}
	return r
}

func (r *report) at(p place) *cell {
	if r.cells[p] == nil {
		r.cells[p] = &cell{}
		r.order = append(r.order, p)
	}
	return r.cells[p]
}

// cost returns the cost of a place over all rounds, 0 if it was not measured.
func (r *report) cost(p place) float64 {
	c := r.cells[p]
	if c == nil || c.requests == 0 {
		return 0
	}
	return cost(p.size, c.used, c.bytes, c.requests)
}

// ratio returns the cost ratio of two contenders for each round. A disturbance of the machine
// affects both.
func (r *report) ratio(p place, other string) spread {
	ours, theirs := r.cells[p], r.cells[place{p.size, p.conns, p.line, other}]
	if ours == nil || theirs == nil {
		return spread{}
	}
	var all []float64
	for i := range min(len(ours.costs), len(theirs.costs)) {
		all = append(all, ours.costs[i]/theirs.costs[i])
	}
	return spreadOf(all)
}

// peers are the contenders that a contender is compared with.
var peers = map[string][]string{"gated": {"other", "nginx", "ngtcp2", "bare", "caddy", "ungated"}, "gated-h2": {"other-h2", "nginx-h2", "nginx-open-h2"}}

// noWorse is the highest ratio to another build that counts as equal. Smaller differences are within the noise of a run.
const noWorse = 1.05

// aims are the highest allowed ratios of our cost to another contender's.
var aims = []struct {
	ours, of   string
	line, loop float64 // with viewers behind internet connections, with connections on loopback
	small      float64 // with small objects
	upTo       int     // connections
}{
	{"gated", "other", noWorse, noWorse, noWorse, 2000},
	{"gated-h2", "other-h2", 0, noWorse, noWorse, 2000},
	{"gated", "nginx", 1, 1.1, 0.9, 200},
	{"gated-h2", "nginx-open-h2", 0, 1.05, 0, 200},
	{"gated", "ungated", 0, 1.03, 1.03, 2000},
}

func (r *report) print(w io.Writer) {
	r.printLines(w)
	r.printLoops(w)
	for _, p := range r.order {
		if c := r.cells[p]; c.errors > 0 {
			fmt.Fprintf(w, "%v, %s: %d errors, such as %s\n", p, r.o.label(p.name), c.errors, c.failure)
		}
	}
	fmt.Fprintf(w, "\n%d rounds; on loopback, %v each with at most %d concurrent requests; %d CPUs shared by all processes; load average up to %.1f; %v\n",
		r.o.rounds, r.o.each, r.o.inflight, runtime.NumCPU(), r.load, time.Since(r.begun).Round(time.Second))
	r.printIdle(w)
	r.printAims(w)
}

func (p place) String() string {
	if p.line {
		return fmt.Sprintf("%s for %d viewers behind internet connections", p.size, p.conns)
	}
	return fmt.Sprintf("%s over %d connections", p.size, p.conns)
}

// ratios compares a contender with its peers.
func (r *report) ratios(p place) (out string) {
	for _, peer := range peers[p.name] {
		if s := r.ratio(p, peer); s.median > 0 {
			out += fmt.Sprintf("%.2f (%.2f–%.2f) × %s  ", s.median, s.low, s.high, r.o.label(peer))
		}
	}
	return out
}

const ratioTitle = "cost ratio, median of the rounds (95 % confidence interval)"

func (r *report) printLines(w io.Writer) {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	for _, p := range r.order {
		if !p.line {
			continue
		}
		if r.order[0] == p {
			fmt.Fprintf(t, "behind internet connections of %d Mbit/s and %v, one object each %v\n", lineRate/1_000_000, lineRoundTrip, lineEvery)
			fmt.Fprintln(t, "object\tviewers\tcontender\tCPU s/GB\trounds\tms per object\tp95\tlost\tpackets per answer\tlate\terrors\t"+ratioTitle)
		}
		c := r.cells[p]
		fmt.Fprintf(t, "%s\t%d\t%s\t%.2f\t%.2f–%.2f\t%.0f\t%.0f\t%.2f %%\t%.1f\t%v\t%d\t%s\n", p.size, p.conns, r.o.label(p.name), r.cost(p), slices.Min(c.costs), slices.Max(c.costs),
			quantile(c.waits, 0.5), quantile(c.waits, 0.95), 100*float64(c.lost)/float64(max(c.packets, 1)), float64(c.packets)/float64(max(c.answers, 1)),
			c.late.Round(time.Millisecond), c.errors, r.ratios(p))
	}
	_ = t.Flush() // stdout
}

func (r *report) printLoops(w io.Writer) {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	title := "\non loopback\nobject\tconnections\tcontender\tCPU s/GB (2k: s/1000)\trounds\tMB/s\trequests/s\terrors\t" + ratioTitle + "\n"
	for _, p := range r.order {
		if p.line {
			continue
		}
		c := r.cells[p]
		fmt.Fprintf(t, "%s%s\t%d\t%s\t%.3f\t%.3f–%.3f\t%.0f\t%.0f\t%d\t%s\n", title, p.size, p.conns, r.o.label(p.name), r.cost(p), slices.Min(c.costs), slices.Max(c.costs),
			float64(c.bytes)/1e6/c.took.Seconds(), float64(c.requests)/c.took.Seconds(), c.errors, r.ratios(p))
		title = ""
	}
	_ = t.Flush() // stdout
}

func (r *report) printIdle(w io.Writer) {
	fmt.Fprint(w, "idle with open connections, CPU ms per second:")
	for _, p := range r.idlers {
		fmt.Fprintf(w, "  %s over %d %.1f", r.o.label(p.name), p.conns, 1000*r.idle[p])
	}
	fmt.Fprintln(w)
}

func (r *report) printAims(w io.Writer) {
	for _, a := range aims {
		for _, p := range r.order {
			most := a.loop
			switch {
			case p.line:
				most = a.line
			case sizes[p.size] < small:
				most = a.small
			}
			s := r.ratio(p, a.of)
			if p.name != a.ours || most == 0 || s.median == 0 || p.conns > a.upTo && !p.line {
				continue
			}
			fmt.Fprintf(w, "aim: %s at most %.2f × %s, %v: %.2f (%.2f–%.2f), %s%s\n", a.ours, most, r.o.label(a.of), p, s.median, s.low, s.high, s.verdict(most), r.speeds(p, a.of))
		}
	}
}

// sameSpeed is how far the median times of two contenders may be apart for a fair comparison.
const sameSpeed = 0.05

// speeds warns if one of two contenders served viewers faster, which can cost more.
func (r *report) speeds(p place, other string) string {
	if !p.line {
		return ""
	}
	ours, theirs := quantile(r.cells[p].waits, 0.5), quantile(r.cells[place{p.size, p.conns, p.line, other}].waits, 0.5)
	if ours <= theirs*(1+sameSpeed) && theirs <= ours*(1+sameSpeed) {
		return fmt.Sprintf(", at equal speed (%.0f and %.0f ms)", ours, theirs)
	}
	return fmt.Sprintf(", but NOT at equal speed: %.0f and %.0f ms", ours, theirs)
}
