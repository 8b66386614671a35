// Command studio measures the latency of the studio's pages and audience counts: `make bench-studio`.
//
// It starts a demo cluster whose origin has 10,000 videos and a million events (seed.go), opens each page in
// Chromium to learn which calls it makes (pages.mjs), and repeats these calls for other videos (pages.go). It also queries
// the analytics of a year (analytics.go). Another origin gets ten thousand customers to list (customers.go), and a third
// has 100,000 payments to sum up (overview.go).
//
// Storing so many events takes some minutes; -data keeps them for the next run.
//
// Then it starts a dev chain with a collection that ten thousand wallets hold and that is not indexed yet, and counts
// who would pass a gate (counts.go). Each count must equal the decisions that a watcher makes about all holders at the
// same block.
//
// Of the videos, 1 % last two hours and 20 % last 20 minutes. 300,000 of the events are from the last day. Half of the
// plays go to a few favourites and the rest to any video, so nearly all videos are watched each month.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/process/machine"
)

type options struct {
	videos, events, plays, visits, holders, customers, payments, rounds int
	only, data                                                          string
}

func main() {
	var o options
	flag.IntVar(&o.videos, "videos", 10_000, "videos of the origin")
	flag.IntVar(&o.events, "events", 1_000_000, "events of the origin")
	flag.IntVar(&o.plays, "plays", 1_000_000, "plays of the last year")
	flag.IntVar(&o.visits, "visits", 100, "how often each page is opened")
	flag.IntVar(&o.holders, "holders", 10_000, "wallets that hold a pass")
	flag.IntVar(&o.customers, "customers", 10_000, "customers of the origin")
	flag.IntVar(&o.payments, "payments", 100_000, "payments by card")
	flag.IntVar(&o.rounds, "rounds", 10, "repetitions of each count")
	flag.StringVar(&o.only, "only", "", "pages, customers, overview or counts; empty for all")
	flag.StringVar(&o.data, "data", "", "folder for the videos and events, which stay there for the next run; empty for a temporary one")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	fmt.Printf("%s, %d cores, load average %.1f\n", time.Now().UTC().Format("2006-01-02 15:04"), runtime.NumCPU(), machine.Load())
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "bench-studio:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) error {
	if o.videos < 100 || o.events < 1000 || o.visits < 1 || o.holders < 1 || o.customers < 10 || o.rounds < 1 {
		return fmt.Errorf("want at least 100 videos, 1,000 events, 10 customers, and a positive number of visits, holders and rounds")
	}
	var err error
	if o.only == "" || o.only == "pages" {
		err = pages(ctx, o)
	}
	if o.only == "" || o.only == "customers" {
		err = errors.Join(err, customers(ctx, o))
	}
	if o.only == "" || o.only == "overview" {
		err = errors.Join(err, overview(ctx, o))
	}
	if o.only == "" || o.only == "counts" {
		err = errors.Join(err, counts(ctx, int64(o.holders), o.rounds))
	}
	return err
}

// say prints progress to stderr. The tables go to stdout.
func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "studio: "+format+"\n", args...) }
