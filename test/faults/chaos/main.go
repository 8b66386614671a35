package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/process/machine"
)

type options struct {
	rounds    int
	seed      int64
	fresh     int
	bin       string
	out       string
	staleness time.Duration
	bounds    bounds
	bite      bool
	show      bool
	live      bool
	logLevel  string
	outage    time.Duration
}

func (o options) program() string { return filepath.Join(o.bin, "streamgate") }

func main() {
	var o options
	flag.IntVar(&o.rounds, "n", 10, "number of schedules, with seeds counting up from -seed")
	flag.Int64Var(&o.seed, "seed", 1, "seed of the first schedule")
	flag.IntVar(&o.fresh, "fresh", 25, "number of schedules before the cluster is replaced by a new one")
	flag.StringVar(&o.bin, "bin", "bin", "directory of the binaries")
	flag.StringVar(&o.out, "artifacts", "test/artifacts/chaos", "directory for the logs of failures")
	flag.DurationVar(&o.staleness, "staleness", 4*time.Second, "max_staleness of the gate, T")
	flag.DurationVar(&o.bounds.Allowance, "allowance", time.Second, "allowed time for propagating a loss")
	flag.DurationVar(&o.bounds.Latency, "latency", 500*time.Millisecond, "allowed time from an edge's write to this program")
	flag.BoolVar(&o.bite, "bite", false, "also check against a bound of zero, which must find violations: this tests the checker")
	flag.BoolVar(&o.show, "show", false, "print the schedules and exit")
	flag.BoolVar(&o.live, "live", false, "viewers follow a running show, whose encoder reconnects, in place of a video")
	flag.StringVar(&o.logLevel, "log-level", "info", "log level of the nodes")
	flag.DurationVar(&o.outage, "outage", 0, "run the scenario of a lost origin in place of schedules, with the origin away for this long")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "chaos:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) error {
	o.bounds.Staleness = o.staleness
	if o.show {
		for i := range o.rounds {
			fmt.Println(plan(o.seed + int64(i)))
		}
		return nil
	}
	if o.live && o.outage > 0 {
		return errors.New("-live and -outage exclude each other: a show needs its origin")
	}
	lab, err := newLab()
	if err != nil {
		return fmt.Errorf("lab: %w", err)
	}
	if o.outage > 0 {
		return loseOrigin(ctx, o, lab)
	}
	r := &report{begun: time.Now(), count: map[kind]int{}}
	for done := 0; done < o.rounds && err == nil; done += o.fresh {
		err = rounds(ctx, o, lab, o.seed+int64(done), min(o.fresh, o.rounds-done), r)
	}
	r.print(os.Stdout, o.bounds)
	switch {
	case err != nil:
		return err
	case r.violations > 0:
		return fmt.Errorf("%d violations", r.violations)
	case o.bite && r.unbounded == 0:
		return errors.New("the checker found no violation of a bound of zero, so it does not work")
	}
	return nil
}

// rounds runs schedules one after another on one cluster.
func rounds(ctx context.Context, o options, lab lab, seed int64, n int, r *report) (err error) {
	dir, err := os.MkdirTemp("", "streamgate-chaos-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	w, err := newWorld(ctx, o, lab, dir)
	defer w.close()
	if err != nil {
		return errors.Join(err, keep(o, dir, seed, err.Error()))
	}
	for i := range n {
		sch := plan(seed + int64(i))
		if o.live {
			sch = sch.withFaultOf(w.nodes.relay())
		}
		out, err := w.round(ctx, sch)
		if err != nil {
			return errors.Join(fmt.Errorf("seed %d: %w", out.schedule.Seed, err), keep(o, dir, out.schedule.Seed, out.story()+err.Error()))
		}
		r.add(out)
		say("seed %d: %d faults, %d transfers, healed in %v, last byte after a loss %v, load %.1f", out.schedule.Seed, faults(out), out.count[transfer]+out.moved,
			out.healed.Round(time.Millisecond), worst(out.hard).Round(time.Millisecond), machine.Load())
		if len(out.violations) > 0 {
			say("VIOLATIONS\n%s", out.story())
			if err := keep(o, dir, out.schedule.Seed, out.story()); err != nil {
				return err
			}
		}
	}
	return nil
}

// newWorld starts everything. The caller closes the result, also after an error.
func newWorld(ctx context.Context, o options, l lab, dir string) (w world, err error) {
	w = world{o: o, lab: l}
	begun := time.Now()
	logs := filepath.Join(dir, "logs")
	if err := os.Mkdir(logs, 0o700); err != nil {
		return w, err
	}
	if w.chain, err = startChain(ctx, o.program(), l[chainHost], logs); err != nil {
		return w, err
	}
	if w.nodes, err = startNodes(ctx, o, l, logs, w.chain); err != nil {
		return w, err
	}
	publish := w.nodes.publish
	if o.live {
		publish = w.nodes.goLive
	}
	if err := publish(ctx); err != nil {
		return w, err
	}
	w.titles = &titles{nodes: w.nodes}
	trust := w.nodes.TLS()
	if w.liar, err = newLiar(ctx, w.nodes, &http.Client{Timeout: answerWithin, CheckRedirect: stay, Transport: &http.Transport{TLSClientConfig: trust, ForceAttemptHTTP2: true}}); err != nil {
		return w, err
	}
	w.crowd, err = newCrowd(ctx, w.nodes, trust)
	say("%d nodes are ready after %v", len(nodeNames()), time.Since(begun).Round(time.Millisecond))
	return w, err
}

func (w world) close() {
	if w.crowd != nil {
		w.crowd.close()
	}
	if w.liar != nil {
		w.liar.close()
	}
	if w.nodes != nil && w.nodes.show != nil {
		w.nodes.show.close()
	}
	if w.nodes != nil {
		_ = w.nodes.Close() // run.sh deletes what is left
	}
	if w.chain != nil {
		w.chain.close()
	}
}

func faults(o outcome) (n int) {
	for k, c := range o.count {
		if k != transfer && k != rename {
			n += c
		}
	}
	return n
}

func worst(all []time.Duration) (d time.Duration) {
	for _, a := range all {
		d = max(d, a)
	}
	return d
}

func artifacts(seed int64) string { return fmt.Sprintf("test/artifacts/chaos/%d", seed) }

// keep copies the logs and the report of a round to the directory of failures.
func keep(o options, dir string, seed int64, story string) error {
	to := filepath.Join(o.out, fmt.Sprint(seed))
	if err := os.RemoveAll(to); err != nil {
		return err
	}
	if err := os.CopyFS(to, os.DirFS(filepath.Join(dir, "logs"))); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(to, "story.txt"), []byte(story), 0o644)
}

// say prints progress to stderr. The table goes to stdout.
func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "chaos: "+format+"\n", args...) }
