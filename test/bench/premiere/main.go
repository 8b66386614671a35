// Command premiere measures how a crowd starts at one edge. Each viewer is on an allow list, has an HTTP/3 connection
// of its own, and plays a tiny show, so that requests count and bytes do not.
//
//   - waiting: the viewers wait with sessions, and the show starts. It compares the time from the first viewer's media
//     to the last one's with the time in which all fetch one cached file, and the edge's CPU time while they wait with
//     that of idle connections.
//   - unannounced: they all come to a running show at once. It compares the time until the last has media with the
//     time that all processes together needed the processors. Others watch meanwhile, from a process of their own.
//
// It prints whether each aim was met, and fails if a viewer gets no media. Start it with test/bench/run.sh.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"
)

const logs = "test/artifacts/premiere"

// The parts of the benchmark.
const waiting, unannounced = "waiting", "unannounced"

type options struct {
	viewers, rounds int
	window          time.Duration
	only            string
	erc721, profile bool
}

func main() {
	var o options
	flag.IntVar(&o.viewers, "viewers", 500, "size of the crowd, at most 1024")
	flag.IntVar(&o.rounds, "rounds", 2, "how often each start is measured")
	flag.DurationVar(&o.window, "window", 20*time.Second, "how long idle connections and waiting viewers are measured")
	flag.StringVar(&o.only, "only", "", "waiting or unannounced, instead of both")
	flag.BoolVar(&o.erc721, "erc721", false, "gate the show by an ERC-721 contract instead of an allow list")
	flag.BoolVar(&o.profile, "profile", false, "write the edge's CPU profile of each start to "+logs)
	regulars := flag.Bool("regulars", false, "only play the sessions on standard input; the benchmark starts that itself")
	flag.Parse()
	// Real viewers do not share a heap, so they do not all pause for one collection.
	debug.SetGCPercent(800)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	var err error
	if *regulars {
		err = playAsRegulars(ctx)
	} else {
		err = run(ctx, o)
	}
	if err != nil {
		fmt.Fprintf(os.Stderr, "premiere: %v (logs are in %s)\n", err, logs)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) error {
	if o.only != "" && o.only != waiting && o.only != unannounced {
		return fmt.Errorf("-only %q: want %s or %s", o.only, waiting, unannounced)
	}
	s := &stage{options: o}
	if err := s.start(ctx); err != nil {
		return err
	}
	if o.only != unannounced {
		if err := s.measureWaiting(ctx); err != nil {
			return fmt.Errorf("%s: %w", waiting, err)
		}
	}
	if o.only != waiting {
		if err := s.measureUnannounced(ctx); err != nil {
			return fmt.Errorf("%s: %w", unannounced, err)
		}
	}
	return nil
}

// aim prints whether an aim was met.
func aim(met bool, format string, args ...any) {
	verdict := "MISSED:"
	if met {
		verdict = "met:"
	}
	fmt.Println(verdict, fmt.Sprintf(format, args...))
}

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err()
}
