package main

import (
	"flag"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"testing"
	"time"
)

const (
	// databaseRoundTrip is the distance to PostgreSQL.
	databaseRoundTrip = 2 * time.Millisecond
	// memoryLimit is the heap at which the edges collect garbage even during a measurement.
	memoryLimit = 18 << 30
)

type options struct {
	edges, sessions int
	wallets, videos int
	recheck, stay   time.Duration
	window          time.Duration
	only, proxy     string
	bin, logs       string
	profile         bool
	premiere, show  bool
	closed          int
}

// perWallet returns the number of sessions that a wallet opens while the cluster fills.
func (o options) perWallet() int {
	if o.wallets == 0 {
		return 5
	}
	return max(o.sessions/o.wallets, 1)
}

func main() {
	var o options
	flag.IntVar(&o.edges, "edges", 100, "simulated edges, at least 2")
	flag.IntVar(&o.sessions, "sessions", 100_000, "sessions on all edges together")
	flag.IntVar(&o.wallets, "wallets", 0, "distinct wallets, each on one edge; 0 for a fifth of the sessions, to leave two cores time for 100 edges")
	flag.IntVar(&o.videos, "videos", 20, "videos of 10 minutes, which viewers choose by Zipf's law")
	flag.DurationVar(&o.recheck, "recheck", 2*time.Minute, "recheck interval of the videos' gates; with a gate's default of 30s, 100 edges need more than two cores")
	flag.DurationVar(&o.stay, "stay", 2*time.Hour, "how long a viewer stays, which sets the rate of arrivals; with 30m, 100,000 sessions need more than two cores")
	flag.DurationVar(&o.window, "window", time.Minute, "length of each measurement; the default spans one renewal of each lease and one read of each right")
	flag.StringVar(&o.only, "only", "", "embedded or postgresql, instead of both")
	flag.StringVar(&o.bin, "bin", "bin", "directory of the binaries")
	flag.StringVar(&o.logs, "logs", "test/artifacts/scale", "directory for the logs of origin, watcher and chain")
	flag.BoolVar(&o.profile, "profile", false, "save CPU profiles of the last measurement next to the logs")
	flag.BoolVar(&o.premiere, "premiere", false, "instead let all sessions wait for one announced video, and publish it")
	flag.BoolVar(&o.show, "show", false, "instead send a show to the edges in five regions, and fail its relays")
	flag.IntVar(&o.closed, "closed", 0, "instead close this many sessions, and measure sign-outs and the edges' memory")
	flag.StringVar(&o.proxy, "proxy", "", "only delay the queries to this database; the benchmark starts that itself")
	// The edges share two cores with what is measured, so they trade memory for fewer garbage collections.
	debug.SetGCPercent(300)
	debug.SetMemoryLimit(memoryLimit)
	// The harness starts PostgreSQL only for a test. Main also parses the flags.
	all := func(string, string) (bool, error) { return true, nil }
	testing.Main(all, []testing.InternalTest{{Name: "scale", F: func(t *testing.T) { run(t, o) }}}, nil, nil)
}

func run(t *testing.T, o options) {
	if o.proxy != "" {
		runProxy(t, o.proxy)
		return
	}
	if o.edges < 2 || o.sessions < 10*o.edges || o.videos < 1 || o.wallets < 0 || o.window <= maxLate || o.stay < o.window || o.recheck < time.Second {
		t.Fatal("need at least 2 edges, 10 sessions for each, a video, a -recheck of 1s, a -window above 2s, and a -stay of one window")
	}
	if o.only != "" && o.only != embedded && o.only != postgresql {
		t.Fatalf("-only %q: want %s or %s", o.only, embedded, postgresql)
	}
	switch {
	case o.show:
		measureShow(t, o)
		return
	case o.closed > 0:
		measureClosed(t, o)
		return
	}

	measureWith := measurePremiere
	if !o.premiere {
		printSetup(os.Stdout, o)
		measureWith = func(t *testing.T, o options, database string) { measure(t, o, database).print(os.Stdout) }
	}
	for _, database := range []string{embedded, postgresql} {
		if o.only == "" || o.only == database {
			t.Run(database, func(t *testing.T) { measureWith(t, o, database) })
		}
	}
}

// measure grows a new cluster in three steps, and measures after each.
func measure(t *testing.T, o options, database string) *result {
	c := startCluster(t, o, database)
	r := &result{database: database, perWallet: o.perWallet()}
	c.addEdges(max(o.edges/10, 1))
	r.tenth.filled = c.fill(o.sessions / 10)
	withoutCollections(func() { r.tenth.watching, r.tenth.arriving = c.watch(), c.arrive(false) })
	c.addEdges(o.edges)
	withoutCollections(func() { r.moreEdges = c.watch() })
	r.full.filled = c.fill(o.sessions)
	withoutCollections(func() { r.full.watching, r.full.arriving = c.watch(), c.arrive(o.profile) })
	c.check(c.allStillWatch())
	c.stopEdges()
	c.countRows()
	return r
}

// withoutCollections collects this process's garbage, and then none until measure returns. A collection of the heap that
// 100 edges share stalls them all for seconds, which would not happen to separate edges.
func withoutCollections(measure func()) {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	runtime.GC()
	measure()
}

// say prints progress to stderr. The tables go to stdout.
func say(format string, args ...any) {
	fmt.Fprintf(os.Stderr, time.Now().Format(time.TimeOnly)+" scale: "+format+"\n", args...)
}
