package main

import (
	"errors"
	"fmt"
	"io"
	"runtime"
	"slices"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/test/bench/stats"
)

// The project's aims.
const (
	aimP50    = 10 * time.Millisecond
	aimP99    = 50 * time.Millisecond
	aimStorm  = time.Second
	aimWeight = 4096.0
)

// weight is the memory that sessions added to the edges, in bytes.
type weight struct{ live, stack, rss float64 }

// each returns the heap and stack memory per session.
func (w weight) each(n int) float64 { return (w.live + w.stack) / float64(max(n, 1)) }

type report struct {
	o       options
	begun   time.Time
	opened  int
	opening time.Duration
	again   int64 // requests for a session that an edge could not decide in time
	weighed int
	weight  weight
	parts   []part
	load    func() stats.Load // stops the sampling
}

func quantile(sorted []time.Duration, q float64) time.Duration {
	if len(sorted) == 0 {
		return 0
	}
	return sorted[min(len(sorted)-1, int(q*float64(len(sorted))))]
}

// print prints the tables. It returns an error if a session was missed or affected without cause.
func (r *report) print(w io.Writer) error {
	fmt.Fprintf(w, "%d edges, %d sessions of %d wallets and %d of one more; ms after this program's newHeads subscription delivered the block\n\n",
		r.o.edges, r.opened, r.o.sessions/r.o.edges, r.o.sessions)
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "UDP loss\tloss of a wallet with\tn\tp50\tp95\tp99\tmax")
	var refusals, seen []time.Duration
	for _, p := range r.parts {
		for _, kind := range []struct {
			name   string
			losses []loss
		}{{fmt.Sprintf("%d sessions on one edge", r.o.edges), p.home}, {fmt.Sprintf("a session on each of %d edges", r.o.edges), p.every}} {
			decided := series(kind.losses, func(l loss) time.Duration { return l.decided })
			refused := series(kind.losses, func(l loss) time.Duration { return l.refused })
			row(t, fmt.Sprintf("%d %%\t%s: refusal (last grant ended)", p.share, kind.name), decided)
			row(t, "\tlast revocation event", series(kind.losses, func(l loss) time.Duration { return l.notified }))
			row(t, "\tlast 403 to a request sent after it", refused)
			refusals, seen = append(refusals, decided...), append(seen, refused...)
		}
	}
	if err := t.Flush(); err != nil {
		return err
	}
	for _, p := range r.parts {
		for _, s := range p.storms {
			fmt.Fprintf(w, "%d %%  one event revokes %d sessions: last decision %.0f, last of %d event streams %.0f, all counted %.0f, load %.1f\n",
				p.share, s.sessions, stats.Millis(s.decided), r.o.edges, stats.Millis(s.notified), stats.Millis(s.counted), s.load)
		}
	}
	fmt.Fprintln(w)
	return r.sum(w, refusals, seen)
}

func series(losses []loss, of func(loss) time.Duration) (out []time.Duration) {
	for _, l := range losses {
		out = append(out, of(l))
	}
	slices.Sort(out)
	return out
}

func row(w io.Writer, name string, sorted []time.Duration) {
	if len(sorted) > 0 {
		fmt.Fprintf(w, "%s\t%d\t%.1f\t%.1f\t%.1f\t%.1f\n", name, len(sorted),
			stats.Millis(quantile(sorted, .5)), stats.Millis(quantile(sorted, .95)), stats.Millis(quantile(sorted, .99)), stats.Millis(sorted[len(sorted)-1]))
	}
}

// sum adds up all parts and compares them with the aims.
func (r *report) sum(w io.Writer, refusals, seen []time.Duration) error {
	revoked, missed, touched, doubted, extra, failed, shared := 0, 0, 0, 0, 0.0, 0.0, 0.0
	var worst time.Duration
	for _, p := range r.parts {
		revoked, touched = revoked+p.revoked, touched+p.touched
		extra, failed, shared = extra+p.answers-float64(p.expected), failed+p.failed, shared+p.shared
		for _, l := range slices.Concat(p.home, p.every) {
			missed, doubted = missed+l.missed, doubted+l.doubted
		}
		for _, s := range p.storms {
			missed, worst = missed+s.missed, max(worst, s.decided)
		}
	}
	slices.Sort(refusals)
	slices.Sort(seen)
	fmt.Fprintf(w, "%d revocations: %d missed; %d events at bystanders; %+.0f decisions more than the affected sessions need\n", revoked, missed, touched, extra)
	fmt.Fprintf(w, "%.0f decisions were shared; %.0f entitlement queries failed and were retried; %d sessions were suspended before they were refused\n", shared, failed, doubted)
	fmt.Fprintf(w, "per session: %.0f bytes (heap %.0f, stacks %.0f) over %d; resident set of the edges +%.1f MB in all; %d opened in %v, %d requests retried\n", r.weight.each(r.weighed),
		r.weight.live/float64(max(r.weighed, 1)), r.weight.stack/float64(max(r.weighed, 1)), r.weighed, r.weight.rss/1e6, r.opened, r.opening.Round(time.Second), r.again)
	fmt.Fprintf(w, "%d CPUs shared by all processes; load average %.1f (highest %.1f); %v\n", runtime.NumCPU(), r.load().Mean, r.load().Max, time.Since(r.begun).Round(time.Second))
	aim := func(name string, met bool, got, want string) {
		word := "met"
		if !met {
			word = "NOT met"
		}
		fmt.Fprintf(w, "aim: %s <= %s: %s, %s\n", name, want, got, word)
	}
	if len(refusals) > 0 {
		p50, p99 := quantile(refusals, .5), quantile(refusals, .99)
		aim("refusal p50", p50 <= aimP50, fmt.Sprintf("%.1f ms", stats.Millis(p50)), "10 ms")
		aim("refusal p99", p99 <= aimP99, fmt.Sprintf("%.1f ms", stats.Millis(p99)), "50 ms")
		p50, p99 = quantile(seen, .5), quantile(seen, .99)
		aim("refusal p50 as seen by viewers on the same two cores", p50 <= aimP50, fmt.Sprintf("%.1f ms", stats.Millis(p50)), "10 ms")
		aim("refusal p99 as seen by viewers", p99 <= aimP99, fmt.Sprintf("%.1f ms", stats.Millis(p99)), "50 ms")
	}
	if worst > 0 {
		aim(fmt.Sprintf("one event, %d sessions", r.o.sessions), worst <= aimStorm, fmt.Sprintf("%.0f ms", stats.Millis(worst)), "1000 ms")
	}
	aim("memory per session", r.weight.each(r.weighed) <= aimWeight, fmt.Sprintf("%.0f bytes", r.weight.each(r.weighed)), "4096 bytes")
	if missed > 0 || touched > 0 || extra > 0 {
		return errors.New("sessions were missed or affected without cause")
	}
	return nil
}
