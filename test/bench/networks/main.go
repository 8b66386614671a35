// Command networks measures delivery over real connections: a cold edge's first segment and the cut-off behind an
// intercontinental link, and the goodput of each protocol towards a viewer. Start it with test/bench/run.sh.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/distant"
)

type bench struct {
	*distant.Cluster
	film   model.VideoID
	rounds int
	each   time.Duration
	lines  string
	missed []error // aims
}

func main() {
	var b bench
	only := flag.String("only", "cold,cutoff,goodput", "parts to run")
	seed := flag.Uint64("seed", 1, "of the losses")
	flag.IntVar(&b.rounds, "rounds", 7, "cold starts, and a third of the sales")
	flag.DurationVar(&b.each, "each", 10*time.Second, "time of each measurement of goodput")
	flag.StringVar(&b.lines, "lines", "", "measure goodput only on connections whose names contain this")
	flag.Parse()

	if err := b.run(context.Background(), strings.Split(*only, ","), *seed); err != nil {
		fmt.Fprintln(os.Stderr, "networks:", err)
		os.Exit(1)
	}
}

func (b *bench) run(ctx context.Context, only []string, seed uint64) (err error) {
	parts := map[string]func(context.Context) error{"cold": b.coldStart, "cutoff": b.cutOff, "goodput": b.goodput}
	for _, name := range only {
		if parts[name] == nil {
			return fmt.Errorf("-only %q: want cold, cutoff or goodput", name)
		}
	}

	if b.Cluster, err = distant.Start(ctx, "test/artifacts/bench-networks", seed); err != nil {
		return err
	}
	for _, n := range b.Nodes {
		n.Config.Edge.PerSession = 1 << 20 // one session stands for an audience
	}
	file, err := b.NoisyFilm(ctx, "1920x1080", 24)
	if err != nil {
		return err
	}
	if b.film, err = b.PublishWhole(ctx, file); err != nil {
		return err
	}

	for _, name := range only {
		if err := parts[name](ctx); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return errors.Join(b.missed...)
}

func mbits(bytes int64, took time.Duration) float64 { return float64(8*bytes) / 1e6 / took.Seconds() }
