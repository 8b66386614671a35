// Command networks measures delivery over real connections: a cold edge's first segment and the cut-off behind an
// intercontinental link, and each protocol's goodput and fairness towards a viewer. Start it with make bench-networks.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/distant"
)

type bench struct {
	*distant.Cluster
	film     model.VideoID
	rounds   int
	each     time.Duration
	lines    regexp.Regexp
	shareFor time.Duration
	nginx    string
	missed   []error // aims
}

func main() {
	var b bench
	only := flag.String("only", "cold,cutoff,goodput,player,sharing,page", "parts to run")
	seed := flag.Uint64("seed", 1, "of the losses")
	flag.IntVar(&b.rounds, "rounds", 7, "cold starts, and a third of the sales")
	flag.DurationVar(&b.each, "each", 20*time.Second, "time of each measurement of goodput")
	flag.DurationVar(&b.shareFor, "share", 40*time.Second, "time for which two flows share a connection")
	flag.StringVar(&b.nginx, "nginx", "", "an nginx with HTTP/3")
	flag.TextVar(&b.lines, "lines", regexp.MustCompile(""), "measure only the viewers' connections whose names match this regular expression")
	flag.Parse()

	if err := b.run(context.Background(), strings.Split(*only, ","), *seed); err != nil {
		fmt.Fprintln(os.Stderr, "networks:", err)
		os.Exit(1)
	}
}

func (b *bench) run(ctx context.Context, only []string, seed uint64) (err error) {
	parts := map[string]func(context.Context) error{
		"cold": b.coldStart, "cutoff": b.cutOff, "goodput": b.goodput, "player": b.playersPace, "sharing": b.sharing, "page": b.page,
	}
	for _, name := range only {
		if parts[name] == nil {
			return fmt.Errorf("-only %q: want cold, cutoff, goodput, player, sharing or page", name)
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

// aim notes a figure that misses its target.
func (b *bench) aim(met bool, format string, args ...any) {
	if !met {
		b.missed = append(b.missed, fmt.Errorf(format, args...))
	}
}

func mbits(bytes int64, took time.Duration) float64 { return float64(8*bytes) / 1e6 / took.Seconds() }
