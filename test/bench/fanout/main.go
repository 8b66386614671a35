// Command fanout measures how fast the loss of a right reaches many edges, and whether it affects
// other sessions. It runs real edge processes with thousands of sessions, opened through the
// public API by hundreds of wallets, and takes passes away and returns them.
//
//   - Single losses. Half of the wallets have all sessions at one edge, the others have one
//     at every edge. The refusal time runs from the block, as delivered to this program's
//     own newHeads subscription, until the wallet's last grant has ended (the decided_at of
//     its receipt). The table also shows the last revocation event and the last 403 to a
//     request sent after it.
//   - Storms. One more wallet has as many sessions as all others together. A single transfer
//     revokes them all.
//   - Both again with UDP packet loss.
//
// No session may be missed, and no other session may be affected: the edges' counters must show
// decisions for the affected sessions only.
//
// It needs its own network namespace: start it with test/bench/run.sh.
//
// A short run: FLAGS="-edges 4 -sessions 200 -losses 20 -storms 1".
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/netlab"
)

type options struct {
	edges, sessions int
	singles, storms int
	percent         string
	bin, logs       string
	spans           bool
}

func main() {
	var o options
	flag.IntVar(&o.edges, "edges", 20, "number of edge processes")
	flag.IntVar(&o.sessions, "sessions", 10_000, "sessions of ordinary wallets, and the same number for the wallet of the storms")
	flag.IntVar(&o.singles, "losses", 200, "single losses per packet loss rate")
	flag.IntVar(&o.storms, "storms", 3, "storms per packet loss rate")
	flag.StringVar(&o.percent, "udp-loss", "0,5,20", "UDP packet loss rates in percent, separated by commas")
	flag.StringVar(&o.bin, "bin", "bin", "directory of the binaries")
	flag.StringVar(&o.logs, "logs", "test/artifacts/fanout", "directory for the logs of all processes")
	flag.BoolVar(&o.spans, "spans", false, "write the nodes' spans next to the logs")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "fanout:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) (err error) {
	perEdge := o.sessions / max(o.edges, 1)
	if o.edges < 1 || perEdge < 2 || o.singles < 0 || o.storms < 0 {
		return errors.New("need at least one edge, and two sessions per edge")
	}
	var shares []int
	for s := range strings.SplitSeq(o.percent, ",") {
		n, err := strconv.Atoi(s)
		if err != nil || n < 0 || n > 99 {
			return fmt.Errorf("-udp-loss %q: numbers must be from 0 to 99", o.percent)
		}
		shares = append(shares, n)
	}
	wallets, err := fleet.NewWallets(perEdge + 1)
	if err != nil {
		return err
	}
	say("starting %d edges, minting %d passes", o.edges, len(wallets))
	f, err := fleet.Start(ctx, fleet.Config{Edges: o.edges, PerWallet: 2 * perEdge, Bin: o.bin, Logs: o.logs, Spans: o.spans}, wallets)
	defer func() { err = errors.Join(err, f.Close()) }()
	if err != nil {
		return err
	}
	b := &bench{fleet: f, singles: wallets[:perEdge], storm: wallets[perEdge], sessions: map[string][]*fleet.Session{}}
	r := &report{o: o, begun: time.Now(), load: stats.WatchLoad()}
	defer r.load()
	if err := b.open(ctx, r, perEdge); err != nil {
		return err
	}
	for _, share := range shares {
		p, err := b.withPacketLoss(ctx, o, share)
		r.parts = append(r.parts, p)
		if err != nil {
			r.print(os.Stdout)
			return fmt.Errorf("with %d %% packet loss: %w", share, err)
		}
	}
	if gone := f.Died(); len(gone) > 0 {
		return fmt.Errorf("nodes exited unexpectedly: %v", gone)
	}
	return r.print(os.Stdout)
}

// withPacketLoss measures a part while the given percentage of UDP datagrams is dropped.
func (b *bench) withPacketLoss(ctx context.Context, o options, percent int) (part, error) {
	if percent == 0 {
		return b.part(ctx, o, percent)
	}
	undo, err := netlab.Drop(netlab.Loopback.UDP(percent))
	if err != nil {
		return part{share: percent}, err
	}
	p, err := b.part(ctx, o, percent)
	return p, errors.Join(err, undo())
}

// say prints progress to stderr. The table goes to stdout.
func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "fanout: "+format+"\n", args...) }
