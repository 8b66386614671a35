package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/test/harness/netlab"
)

type options struct {
	bin, other, logs     string
	otherName            string
	caddy, nginx, ngtcp2 string
	contenders, sizes    string
	conns, lines         string
	rounds, inflight     int
	each                 time.Duration
	profile              string
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-") {
		exit(helper(ctx, os.Args[1], os.Args[2:]))
	}
	var o options
	flag.StringVar(&o.bin, "bin", "bin", "directory of the binaries")
	flag.StringVar(&o.other, "other", "", "directory with another build of streamgate, to compare with")
	flag.StringVar(&o.otherName, "other-name", "other", "name of that build in the tables; -only also accepts \"other\"")
	flag.StringVar(&o.logs, "logs", "test/artifacts/bench-edge", "directory for the logs of all processes")
	flag.StringVar(&o.caddy, "caddy", "caddy", "path of caddy")
	flag.StringVar(&o.nginx, "nginx", "nginx", "path of nginx; 1.25 or newer for HTTP/3")
	flag.StringVar(&o.ngtcp2, "ngtcp2", "", "path of ngtcp2's example server, in case nginx has no HTTP/3")
	flag.StringVar(&o.contenders, "only", "", "contenders, separated by commas; empty for all")
	flag.StringVar(&o.sizes, "sizes", "1m,200k,2k", "objects that connections on loopback request, one after the other")
	flag.StringVar(&o.conns, "conns", "8,200,2000", "numbers of these connections; empty for none")
	flag.StringVar(&o.lines, "lines", "1m:200,200k:1000", "objects and numbers of viewers behind internet connections (20 Mbit/s, 50 ms) who request one every 4 s; empty for none")
	flag.IntVar(&o.rounds, "rounds", 9, "rounds")
	flag.IntVar(&o.inflight, "inflight", 200, "maximum number of concurrent requests, one per connection")
	flag.DurationVar(&o.each, "each", 800*time.Millisecond, "duration per contender and round")
	flag.StringVar(&o.profile, "profile", "", "directory for CPU profiles of the gated edge, one per size and number of connections")
	flag.Parse()
	exit(run(ctx, o))
}

func exit(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench-edge:", err)
		os.Exit(1)
	}
	os.Exit(0)
}

// helper starts another process of the benchmark's own binary.
func helper(ctx context.Context, role string, args []string) error {
	switch role {
	case "load":
		return generate(ctx, os.Stdin, os.Stdout)
	case "auth":
		return serveAuth(ctx, args)
	case "bare":
		return serveBare(ctx, args)
	case "ungated":
		return serveUngated(ctx, args)
	}
	return fmt.Errorf("unknown role %q", role)
}

func run(ctx context.Context, o options) (err error) {
	if err := netlab.Isolated(); err != nil {
		return err
	}
	patterns, err := parsePatterns(o)
	if err != nil {
		return err
	}
	if len(patterns) == 0 || o.rounds < 1 || o.inflight < 1 {
		return errors.New("need -conns or -lines, and at least one round and one request")
	}
	if o.profile != "" {
		if err := os.MkdirAll(o.profile, 0o755); err != nil {
			return err
		}
	}
	b, err := setUp(ctx, o)
	defer func() { err = errors.Join(err, b.close()) }()
	if err != nil {
		return err
	}
	r := newReport(o, b)
	for _, p := range patterns {
		if err := b.measure(ctx, r, p); err != nil {
			return err
		}
	}
	r.print(os.Stdout)
	return nil
}

// say prints progress to stderr. Tables go to stdout.
func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "bench-edge: "+format+"\n", args...) }
