package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

type options struct {
	viewers, wallets int
	join, run, pause time.Duration
	idle             time.Duration
	bitrate          bitrate
	segment, video   int // seconds
	push             int // percent
	public           bool
	profile          string
	bin, logs        string
}

// memoryShare delays this program's garbage collection until it uses one part in this many of the
// machine's memory, to leave the CPUs to the edge.
const memoryShare = 2

// sessionsPerDevice is how many sessions a wallet must be allowed for each of its viewers to get keys at full pace
// (edge/playback/keylimit).
const sessionsPerDevice = 4

// loginTogether is the number of wallets that sign in at once.
const loginTogether = 8

func main() {
	var o options
	flag.IntVar(&o.viewers, "n", 10_000, "viewers who try to get in")
	flag.IntVar(&o.wallets, "wallets", 500, "wallets shared by the viewers, each with a pass")
	flag.DurationVar(&o.join, "join", 80*time.Second, "time over which the viewers arrive")
	flag.DurationVar(&o.run, "run", time.Minute, "length of a measurement with viewers; whole minutes cover whole periods of lease renewals and statistics")
	flag.DurationVar(&o.idle, "idle", 15*time.Second, "length of the measurement without viewers")
	flag.Var(&o.bitrate, "bitrate", "bit rate of the video, such as 3M or 800k; without it, segments have about 2 KB")
	flag.DurationVar(&o.pause, "pause", 0, "stop the edge for this long, 10 s after all viewers have arrived, to see how it catches up")
	flag.IntVar(&o.segment, "segment", conf.Default().Origin.Segment, "length of a segment in seconds, 1 to 6")
	flag.IntVar(&o.video, "video", 0, "length of the video in seconds (default 120, with -bitrate 40)")
	flag.IntVar(&o.push, "push", 0, "percentage of viewers with an event stream")
	flag.BoolVar(&o.public, "public", false, "use a public video: viewers without a login, all from one address, with the edge's default limits")
	flag.StringVar(&o.profile, "profile", "", "directory for CPU and heap profiles; profiling affects the results")
	flag.StringVar(&o.bin, "bin", "bin", "directory of the binaries")
	flag.StringVar(&o.logs, "logs", "test/artifacts/viewers", "directory for the logs of all processes")
	flag.Parse()
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(int64(machine.Memory() / memoryShare))
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "viewers:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) (err error) {
	if err := netlab.Isolated(); err != nil {
		return err
	}
	o.fitBitrate()
	if o.run <= 0 || o.idle <= 0 || o.join < 0 {
		return errors.New("-run and -idle must be positive, and -join must not be negative")
	}
	if o.viewers < 1 || o.wallets < 1 || o.segment < 1 || o.video < o.segment || o.push < 0 || o.push > 100 {
		return errors.New("need at least one viewer and one wallet, segments of at least one second, and a percentage for push")
	}
	if o.pause < 0 || o.pause > 0 && pauseAfter+o.pause >= o.run {
		return fmt.Errorf("a pause of %v after %v does not fit into a run of %v", o.pause, pauseAfter, o.run)
	}
	o.wallets = min(o.wallets, o.viewers)
	if o.public {
		o.wallets = 1
	}
	wallets, err := fleet.NewWallets(o.wallets)
	if err != nil {
		return err
	}
	sample, rendition, err := o.sample()
	if err != nil {
		return err
	}
	say("starting the cluster and publishing a video of %d s", o.video)
	f, err := fleet.Start(ctx, fleet.Config{Edges: 1, SeparateWatcher: true, PerWallet: sessionsPerDevice * (o.viewers/o.wallets + 1), Bin: o.bin, Logs: o.logs,
		MemoryBytes: conf.Default().Edge.MemoryBytes, Sample: sample, Public: o.public}, wallets)
	defer func() { err = errors.Join(err, f.Close()) }()
	if err != nil {
		return err
	}
	lines, err := newLines(f, o)
	defer lines.close()
	if err != nil {
		return err
	}
	a := &audience{o: o, fleet: f, edge: f.Edges()[0], rendition: rendition + "/index.m3u8", tokens: []string{""}, lines: lines, report: newReport()}
	if err := a.watch(ctx, wallets); err != nil {
		return err
	}
	return a.report.print(os.Stdout, o)
}

// logins signs all wallets in.
func logins(ctx context.Context, f *fleet.Fleet, wallets []viewer.Wallet) ([]string, error) {
	say("%d wallets sign in", len(wallets))
	tokens := make([]string, len(wallets))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(loginTogether)
	for i, w := range wallets {
		group.Go(func() (err error) {
			c := f.Client(i)
			defer c.HTTP.CloseIdleConnections()
			tokens[i], err = c.Login(ctx, f.Edges()[0].Base, w)
			return err
		})
	}
	return tokens, group.Wait()
}

func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "viewers: "+format+"\n", args...) }
