package main

import (
	"errors"
	"fmt"
	"io"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/test/bench/stats"
)

// Aims of the benchmark.
const (
	aimGrowth   = 1.2 // of the origin's work, from a tenth of the audience to all of it
	aimKey      = 5 * time.Millisecond
	aimPlaylist = 50 * time.Millisecond
	aimRSS      = 2 << 30
)

// print prints the results. It returns an error if an aim was missed.
func (r *report) print(w io.Writer, o options) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	t := tabwriter.NewWriter(w, 0, 8, 2, ' ', 0)
	defer t.Flush()
	r.printAudience(t, o)
	r.printRequests(t)
	r.printWindows(t)
	r.printCosts(t, o)
	return r.printAims(t, o)
}

func (r *report) printAudience(w io.Writer, o options) {
	failed := 0
	for _, n := range r.errors {
		failed += n
	}
	fmt.Fprintf(w, "One edge over HTTP/3, an origin and a watcher; segments of %d s, %d%% of the viewers with an event stream\n", o.segment, o.push)
	if o.public {
		fmt.Fprintln(w, "The video is public: no viewer is signed in, and all share one address.")
	}
	fmt.Fprintf(w, "%d viewers tried to get in, %d were admitted, and %d were measured, with %.0f active sessions and %.0f connections\n",
		r.offered, r.admitted, r.all.viewers, r.all.active, r.all.connections)
	fmt.Fprintf(w, "%d requests, %d rejected at capacity, %d other errors, %d retried because the edge had closed their connection; load average at most %.1f\n",
		r.asked, r.full, failed, r.repeated, r.load)
	fmt.Fprintf(w, "Full sockets dropped %d datagrams at the edge, and %d at the viewers\n", r.drops.edge, r.drops.viewers)
}

func (r *report) printRequests(w io.Writer) {
	fmt.Fprintln(w, "\nVIEWERS\tOBJECT\tREQUESTS\tMEAN BYTES\tP50\tP95\tP99\tMAX")
	rows := func(who any, q *requests, objects ...string) {
		for _, object := range objects {
			if n := len(q.took[object]); n > 0 {
				fmt.Fprintf(w, "%v\t%s\t%d\t%d\t%v\t%v\t%v\t%v\n", who, object, n, q.bytes[object]/int64(n),
					q.quantile(object, 0.5), q.quantile(object, 0.95), q.quantile(object, 0.99), q.quantile(object, 1))
			}
		}
	}
	rows("arriving", r.whole, "connection", "session", "refusal")
	for _, m := range r.windows()[1:] {
		rows(m.viewers, m.requests, "manifest", "init", "key", keyHandler, "segment")
	}
}

func (q *requests) quantile(object string, p float64) time.Duration {
	return stats.Quantile(q.took[object], p).Round(10 * time.Microsecond)
}

// windows returns the measurements by the size of their audience.
func (r *report) windows() []*window {
	if r.tenth == nil {
		return []*window{r.idle, r.all}
	}
	return []*window{r.idle, r.tenth, r.all}
}

// figure is a row of the table of windows.
type figure struct {
	name string
	of   func(*window) float64
}

// originWork are the figures that must not grow with the audience.
var originWork = []figure{
	{"origin: CPU ms/s", func(m *window) float64 { return 1000 * m.cores(atOrigin) }},
	{"origin: database bytes/min", func(m *window) float64 { return m.perMinute(m.appended) }},
	{"origin: synced commits/min", func(m *window) float64 { return m.perMinute(m.commits) }},
}

func (m *window) requestCount() float64 {
	return float64(len(m.took["manifest"]) + len(m.took["init"]) + len(m.took["key"]) + len(m.took["segment"]))
}

func (m *window) megabits() float64 {
	return float64(m.bytes["segment"]) * 8 / 1e6 / m.length.Seconds()
}

func (r *report) printWindows(w io.Writer) {
	fmt.Fprint(w, "\nVIEWERS")
	for _, m := range r.windows() {
		fmt.Fprintf(w, "\t%d", m.viewers)
	}
	if r.tenth != nil {
		fmt.Fprint(w, "\tALL / TENTH")
	}
	fmt.Fprintln(w)
	figures := append([]figure{{"seconds measured", func(m *window) float64 { return m.length.Seconds() }}}, originWork...)
	figures = append(figures,
		figure{"origin: KiB/min of pages written", func(m *window) float64 { return m.perMinute(m.written) / 1024 }},
		figure{"origin: leases and renewals", func(m *window) float64 { return m.leases }},
		figure{"origin: single keys", func(m *window) float64 { return m.singleKeys }})
	for _, p := range []int{atEdge, atWatcher, atChain, atViewers} {
		figures = append(figures, figure{processNames[p] + ": CPU ms/s", func(m *window) float64 { return 1000 * m.cores(p) }})
	}
	figures = append(figures,
		figure{"edge: reported load, %", func(m *window) float64 { return 100 * m.busy }},
		figure{"edge: requests/s", func(m *window) float64 { return m.requestCount() / m.length.Seconds() }},
		figure{"edge: Mbit/s of segments", (*window).megabits},
		figure{"edge: datagrams/s, both ways", func(m *window) float64 { return float64(m.datagrams) / m.length.Seconds() }},
		figure{"edge: keys held for their turn", func(m *window) float64 { return m.held }},
		figure{"segments slower than playback", func(m *window) float64 { return float64(m.slow) }},
		figure{"stalls", func(m *window) float64 { return float64(m.stalls) }})
	for _, f := range figures {
		fmt.Fprint(w, f.name)
		for _, m := range r.windows() {
			fmt.Fprintf(w, "\t%.1f", f.of(m))
		}
		switch {
		case r.tenth == nil:
		case f.of(r.tenth) > 0:
			fmt.Fprintf(w, "\t%.2f", f.of(r.all)/f.of(r.tenth))
		default:
			fmt.Fprint(w, "\t-")
		}
		fmt.Fprintln(w)
	}
}

// viewerCores returns the cores that a role needs for each viewer who watches.
func (r *report) viewerCores(role int) float64 {
	return (r.all.cores(role) - r.idle.cores(role)) / float64(r.all.viewers)
}

// millisEach returns the CPU time of each sign-in or arrival at a role, without that for idling and watching meanwhile.
func (r *report) millisEach(b batch, role int) float64 {
	return 1000 * (b.cpu[role].Seconds() - r.idle.cores(role)*b.length.Seconds() - max(0, r.viewerCores(role))*b.watched.Seconds()) / float64(b.count)
}

func (r *report) printCosts(w io.Writer, o options) {
	fmt.Fprintln(w, "\nCOST\tEDGE\tORIGIN\tWATCHER")
	row := func(name string, of func(role int) float64) {
		fmt.Fprintf(w, "%s\t%.2f\t%.2f\t%.2f\n", name, of(atEdge), of(atOrigin), of(atWatcher))
	}
	viewers := float64(r.all.viewers)
	row("idle: CPU ms/s", func(i int) float64 { return 1000 * r.idle.cores(i) })
	row("idle: MiB of RSS", func(i int) float64 { return r.before[i].RSS / (1 << 20) })
	if r.signIns.count > 0 {
		row(fmt.Sprintf("a sign-in (of %d): CPU ms", r.signIns.count), func(i int) float64 { return r.millisEach(r.signIns, i) })
	}
	if r.arrivals.count > 0 {
		row(fmt.Sprintf("an arrival (of %d): CPU ms", r.arrivals.count), func(i int) float64 { return r.millisEach(r.arrivals, i) })
		fmt.Fprintf(w, "an arrival: database bytes\t\t%d\t\n", r.arrivals.appended/int64(r.arrivals.count))
	}
	row("a viewer: CPU µs/s", func(i int) float64 { return 1e6 * r.viewerCores(i) })
	row("a viewer: KiB of heap and stacks", func(i int) float64 {
		return (r.after[i].Live + r.after[i].Stack - r.before[i].Live - r.before[i].Stack) / viewers / 1024
	})
	fmt.Fprintf(w, "a viewer: KiB of the highest RSS\t%.2f\t\t\n", (r.rss-r.before[atEdge].RSS)/float64(r.admitted)/1024)
	if wallets := min(o.wallets, r.all.viewers); !o.public {
		fmt.Fprintf(w, "a wallet that watches (of %d): CPU µs/s\t\t\t%.2f\n", wallets, 1e6*r.viewerCores(atWatcher)*viewers/float64(wallets))
	}
	fmt.Fprintf(w, "\nThe edge served %d viewers at %.3f Mbit/s each with %.2f cores and at most %.0f MiB: %.0f viewers per core\n",
		r.all.viewers, r.all.megabits()/viewers, r.all.cores(atEdge), r.rss/(1<<20), viewers/r.all.cores(atEdge))
}

// printAims returns the aims that were missed, and the viewers' errors.
func (r *report) printAims(w io.Writer, o options) error {
	var missed []error
	for what, n := range r.errors {
		missed = append(missed, fmt.Errorf("%d times %s", n, what))
	}
	for _, m := range r.windows() {
		if int(m.active) < m.viewers {
			missed = append(missed, fmt.Errorf("%d viewers are watching, but %.0f sessions are active", m.viewers, m.active))
		}
		if !m.whole {
			missed = append(missed, errors.New("the origin replaced a write-ahead log during a measurement, so some writes were not counted: run again"))
		}
	}
	aim := func(met bool, format string, args ...any) {
		text, verdict := fmt.Sprintf(format, args...), "met"
		if !met {
			missed, verdict = append(missed, errors.New("missed: "+text)), "NOT met"
		}
		fmt.Fprintf(w, "aim: %s, %s\n", text, verdict)
	}
	aim(r.all.smooth(), "no stall, and at most %d%% of the segments slower than playback: %d stalls, %d of %d slower", maxSlowPercent, r.all.stalls, r.all.slow, r.all.segments)
	aim(r.rss <= aimRSS, "RSS of the edge at most %d GiB: %.2f", aimRSS>>30, r.rss/(1<<30))
	if o.bitrate > 0 {
		return errors.Join(missed...)
	}
	for _, f := range originWork {
		all, tenth := f.of(r.all), f.of(r.tenth)
		aim(all <= aimGrowth*tenth, "%s with all viewers at most %.1f times that with a tenth: %.1f and %.1f", f.name, aimGrowth, all, tenth)
	}
	keys, playlists := r.all.quantile("key", 0.95), r.all.quantile("manifest", 0.95)
	aim(keys <= aimKey, "p95 of keys at most %v: %v (%v in the edge's handler; %v with a tenth of the viewers)", aimKey, keys, r.all.quantile(keyHandler, 0.95), r.tenth.quantile("key", 0.95))
	aim(playlists <= aimPlaylist, "p95 of playlists at most %v: %v", aimPlaylist, playlists)
	return errors.Join(missed...)
}
