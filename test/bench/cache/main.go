// Command cache measures what a gate costs an edge's cache. The aim is no cost, because segments
// are the same ciphertext for all viewers.
//
//   - A Zipf trace: viewers choose titles by popularity, from a catalog ten times the
//     size of the edge's memory. It runs through an edge with a gate and through another
//     one for a public video, each in its own region. The hit ratios are compared.
//   - A live event: all viewers request the newest segment.
//   - A thousand viewers miss one segment together, at one edge and at all edges of a
//     region: the number of requests to the origin, and the spread of the first bytes in
//     the edge's cache and at the viewers.
//
// It needs its own network namespace: start it with test/bench/run.sh.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/streamgate/streamgate/test/harness/fleet"
)

type options struct {
	edges, viewers, together   int
	titles, segments, bytes    int
	requests, audience, rounds int
	skew                       float64
	bin, logs                  string
}

func main() {
	var o options
	flag.IntVar(&o.edges, "edges", 3, "edges of the region whose viewers miss together; two more replay the traces")
	flag.IntVar(&o.viewers, "viewers", 16, "sessions that replay each trace")
	flag.IntVar(&o.together, "together", 1000, "viewers that miss a segment at the same moment")
	flag.IntVar(&o.titles, "titles", 200, "titles in the catalog")
	flag.IntVar(&o.segments, "segments", 20, "segments per title")
	flag.IntVar(&o.bytes, "bytes", 64<<10, "mean segment size")
	flag.IntVar(&o.requests, "requests", 20_000, "requests in the Zipf trace")
	flag.IntVar(&o.audience, "audience", 300, "requests per segment of the live event")
	flag.IntVar(&o.rounds, "rounds", 10, "segments that all viewers miss together")
	flag.Float64Var(&o.skew, "skew", 1.1, "exponent of Zipf's law")
	flag.StringVar(&o.bin, "bin", "bin", "directory of the binaries")
	flag.StringVar(&o.logs, "logs", "test/artifacts/bench-cache", "directory for the logs of all processes")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "bench-cache:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) (err error) {
	if o.edges < 1 || o.viewers < 1 || o.titles < 8 || o.segments < o.rounds || o.skew <= 1 {
		return errors.New("need at least one edge, one viewer, eight titles, a segment per round and a skew above 1")
	}
	wallets, err := fleet.NewWallets(1)
	if err != nil {
		return err
	}
	l := &library{}
	memory := int64(o.titles*o.segments*o.bytes) / 10
	say("starting %d edges, writing a catalog of %d MiB", 2+o.edges, 10*memory>>20)
	f, err := fleet.Start(ctx, fleet.Config{Edges: 2 + o.edges, Region: func(edge int) string { return [...]string{"gated", "open", "crowd"}[min(edge, 2)] }, PerWallet: o.together, Bin: o.bin, Logs: o.logs,
		MemoryBytes: memory, DiskBytes: 1 << 20, Prepare: l.prepare(o)}, wallets)
	defer func() { err = errors.Join(err, f.Close()) }()
	if err != nil {
		return err
	}
	b := &bench{o: o, fleet: f, library: l, wallet: wallets[0], memory: memory}
	for _, part := range []func(context.Context) error{b.traces, b.together} {
		if err := part(ctx); err != nil {
			return err
		}
	}
	if gone := f.Died(); len(gone) > 0 {
		return fmt.Errorf("nodes exited unexpectedly: %v", gone)
	}
	return b.verdict()
}

// say prints progress to stderr. The table goes to stdout.
func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "bench-cache: "+format+"\n", args...) }
