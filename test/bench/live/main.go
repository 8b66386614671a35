// Command live measures a gated show of 720p30 at 3 Mbit/s, with a key frame every 2 s and parts of 0.5 s.
//
//   - delay: one encoder feeds the origin and mediamtx, and paints the time into each picture. Chromium reads it off
//     the screen. Visits to the watch page at a near edge, at one 150 ms from the origin, and to mediamtx's own page
//     take turns. One more viewer stays throughout, which shows drift.
//   - sale: what a seller still gets, with blocked requests for parts and a stream of requests for the newest key.
//   - crowd: CPU time of origin and edge, with more and more viewers over HTTP/3 until their parts come late
//     or the edge is full.
//
// It prints whether each aim was met, and fails if a seller is served or the delay misses its aim.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"text/tabwriter"
	"time"
)

type options struct {
	length, visit, step time.Duration
	sales               int
	only, mediamtx      string
	profiles            bool
}

func main() {
	var o options
	flag.DurationVar(&o.length, "length", 10*time.Minute, "how long the delay is measured")
	flag.DurationVar(&o.visit, "visit", 20*time.Second, "how long each visitor watches")
	flag.DurationVar(&o.step, "step", 20*time.Second, "how long each size of the crowd is measured")
	flag.IntVar(&o.sales, "sales", 15, "sales at each edge")
	flag.StringVar(&o.only, "only", "delay,sale,crowd", "what to measure")
	flag.StringVar(&o.mediamtx, "mediamtx", "mediamtx", "path of the peer")
	flag.BoolVar(&o.profiles, "profiles", false, "write the nodes' CPU profiles under each crowd to "+logs)
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintf(os.Stderr, "live: %v (logs are in %s)\n", err, logs)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) (err error) {
	s := &stage{options: o}
	parts := map[string]func(context.Context) error{"delay": s.delay, "sale": s.sell, "crowd": s.crowd}
	only := strings.Split(o.only, ",")
	if slices.ContainsFunc(only, func(name string) bool { return parts[name] == nil }) {
		return fmt.Errorf("-only %q: want delay, sale or crowd", o.only)
	}
	if err := s.start(ctx); err != nil {
		return err
	}
	for _, name := range only {
		fmt.Fprintln(os.Stderr, "live: measuring", name)
		if failed := parts[name](ctx); failed != nil {
			err = errors.Join(err, fmt.Errorf("%s: %w", name, failed))
		}
	}
	return err
}

// table starts a table. The caller flushes it.
func table(columns ...string) *tabwriter.Writer {
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "\n%s\n", strings.Join(columns, "\t"))
	return w
}

// aim prints and returns whether an aim was met.
func aim(met bool, format string, args ...any) bool {
	fmt.Println(map[bool]string{true: "met:", false: "MISSED:"}[met], fmt.Sprintf(format, args...))
	return met
}

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err()
}
