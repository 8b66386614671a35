// Command home measures how long the home page takes to show which videos a wallet unlocks, and how
// many RPC requests that costs. 100 videos with different gates are listed. Ten dev chains hold the
// passes, each behind a provider with simulated latency. Each viewer also has a library of three memberships.
//
// Each viewer is a wallet that no node has seen before, because edges cache an answer for a few
// seconds. Half of the viewers call the edge as the page does; the others open the page in Chromium.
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
	"time"

	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness/fleet"
)

// aim is the p95 of the time until the page shows which videos the wallet unlocks.
const aim = time.Second

type options struct {
	videos, chains, viewers int
	delay                   time.Duration
	bin, logs               string
}

func main() {
	var o options
	flag.IntVar(&o.videos, "videos", 100, "listed videos")
	flag.IntVar(&o.chains, "chains", 10, "chains that have the passes")
	flag.IntVar(&o.viewers, "viewers", 40, "wallets that ask, half of them in Chromium")
	flag.DurationVar(&o.delay, "delay", 50*time.Millisecond, "latency of the RPC providers")
	flag.StringVar(&o.bin, "bin", "bin", "directory of the binaries")
	flag.StringVar(&o.logs, "logs", "test/artifacts/home", "directory for the logs of all processes")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "home:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) (err error) {
	if o.videos < 1 || o.videos > 500 || o.chains < 1 || o.chains > 50 || o.viewers < 3 || o.viewers > 1000 {
		return errors.New("want 1 to 500 videos, 1 to 50 chains and 3 to 1000 viewers")
	}
	viewers, err := fleet.NewWallets(o.viewers)
	if err != nil {
		return err
	}
	say("starting %d chains, and minting passes", o.chains)
	holder, err := evm.ParseAddress(viewers[0].Address)
	if err != nil {
		return err
	}
	chains, err := startChains(ctx, o, holder)
	defer func() { err = errors.Join(err, chains.close()) }()
	if err != nil {
		return err
	}
	cfg := fleet.Config{Edges: 1, Bin: o.bin, Logs: o.logs, Chains: chains.settings(), Configure: chains.sponsor, Prepare: chains.list(o.videos)}
	f, err := fleet.Start(ctx, cfg, viewers)
	defer func() { err = errors.Join(err, f.Close()) }()
	if err != nil {
		return err
	}
	b := &bench{o: o, fleet: f, chains: chains}
	if err := b.signIn(ctx, viewers); err != nil {
		return err
	}
	if err := b.enrol(ctx, viewers); err != nil {
		return err
	}
	if err := b.ask(ctx); err != nil {
		return err
	}
	if err := b.browse(ctx); err != nil {
		return err
	}
	b.print()
	return nil
}

// say prints progress to stderr. The table goes to stdout.
func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "home: "+format+"\n", args...) }
