// Command recheck measures the cost of rechecking rights, which can end without an event. The
// edges recheck the rights of a crowd of wallets, each with its own session, every 30 s. The
// report shows the requests to the chain's provider per second, and the CPU time of the watcher
// and the edges.
//
// Meanwhile other wallets lose their passes. The refusal time runs from the block, as delivered to
// this program's own newHeads subscription, until the grant has ended (the decided_at of its
// receipt). Each round measures it once without rechecks, twice with them and once more without, so
// that both cases see the same load.
//
// With -gates, the crowd's videos get new gates at the end: one that changes nothing, one that
// takes everybody's right, and one that returns it. All sessions are decided again at once and are
// suspended if that takes too long. "-rounds 0 -videos 1 -gates 1" measures only this.
//
// It needs its own network namespace: start it with test/bench/run.sh.
//
// A short run: FLAGS="-rights 1000 -losses 10 -recheck 6s".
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

	"github.com/streamgate/streamgate/test/harness/fleet"
)

type options struct {
	rights, edges  int
	losses, rounds int
	videos, gates  int
	recheck        time.Duration
	bin, logs      string
}

// never is longer than a session, so nothing is rechecked.
const never = 24 * time.Hour

func main() {
	var o options
	flag.IntVar(&o.rights, "rights", 10_000, "wallets of the crowd, with a session each")
	flag.IntVar(&o.edges, "edges", 2, "number of edge processes")
	flag.IntVar(&o.losses, "losses", 50, "losses per quarter of a round")
	flag.IntVar(&o.rounds, "rounds", 1, "rounds, half of each with rechecks; 0 for new gates alone")
	flag.IntVar(&o.videos, "videos", 50, "videos that the crowd watches")
	flag.IntVar(&o.gates, "gates", 0, "how often new gates take the crowd's rights and return them at the end")
	flag.DurationVar(&o.recheck, "recheck", 30*time.Second, "recheck interval of the crowd's rights")
	flag.StringVar(&o.bin, "bin", "bin", "directory of the binaries")
	flag.StringVar(&o.logs, "logs", "test/artifacts/recheck", "directory for the logs of all processes")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "recheck:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) (err error) {
	if o.rights < 1 || o.edges < 1 || o.losses < 1 || o.rounds+o.gates < 1 || o.videos < 1 {
		return errors.New("need at least one right, edge, loss, video and round")
	}
	losers, err := fleet.NewWallets(losersAtOnce)
	if err != nil {
		return err
	}
	say("starting %d edges", o.edges)
	f, err := fleet.Start(ctx, fleet.Config{Edges: o.edges, Bin: o.bin, Logs: o.logs, Crowds: o.videos,
		Segments: map[string][]byte{"360p": make([]byte, 1024)}}, losers)
	defer func() { err = errors.Join(err, f.Close()) }()
	if err != nil {
		return err
	}
	b := &bench{o: o, fleet: f}
	if err := b.open(ctx, losers); err != nil {
		return err
	}
	var with, without []part
	for round := range o.rounds {
		for _, recheck := range []time.Duration{never, o.recheck, o.recheck, never} {
			h, err := b.part(ctx, recheck)
			if err != nil {
				return fmt.Errorf("round %d, recheck %v: %w", round+1, recheck, err)
			}
			if recheck == never {
				without = append(without, h)
			} else {
				with = append(with, h)
			}
		}
	}
	if o.rounds > 0 {
		if err := print(os.Stdout, o, with, without); err != nil {
			return err
		}
	}
	if o.gates > 0 {
		if err := b.gates(ctx); err != nil {
			return err
		}
	}
	if gone := f.Died(); len(gone) > 0 {
		return fmt.Errorf("nodes exited unexpectedly: %v", gone)
	}
	return nil
}

// say prints progress to stderr. The table goes to stdout.
func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "recheck: "+format+"\n", args...) }
