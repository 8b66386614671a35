// Command playback plays the watch page in Chromium on viewers' connections. The peer is hls.js with its defaults, which
// gets the same film unencrypted from nginx, over HTTP/2 with BBR. Start it with make bench-playback.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/distant"
	"github.com/streamgate/streamgate/test/harness/netlab"
)

const filmSeconds = 132

type bench struct {
	*distant.Cluster
	rounds int
	length time.Duration
	lines  regexp.Regexp
	nginx  string

	film    model.VideoID
	mbits   map[int]float64 // of its renditions, by height
	login   string
	peerURL string
	missed  []error // aims
}

func main() {
	var b bench
	only := flag.String("only", "start,play,skip,tunnel,show", "parts to run")
	seed := flag.Uint64("seed", 1, "of the losses")
	flag.IntVar(&b.rounds, "rounds", 5, "starts on each connection")
	flag.DurationVar(&b.length, "length", 2*time.Minute, "time of playback on each connection, at most 2m; a show plays half as long")
	flag.StringVar(&b.nginx, "nginx", "", "an nginx, 1.25 or later")
	flag.TextVar(&b.lines, "lines", regexp.MustCompile(""), "measure only the connections whose names match this regular expression")
	flag.Parse()

	if err := b.run(context.Background(), strings.Split(*only, ","), *seed); err != nil {
		fmt.Fprintln(os.Stderr, "playback:", err)
		os.Exit(1)
	}
}

func (b *bench) run(ctx context.Context, only []string, seed uint64) (err error) {
	parts := map[string]func(context.Context) error{
		"start": b.start, "play": b.play, "skip": b.skip, "tunnel": b.tunnel, "show": b.show,
	}
	for _, name := range only {
		if parts[name] == nil {
			return fmt.Errorf("-only %q: want start, play, skip, tunnel or show", name)
		}
	}

	if b.Cluster, err = distant.Start(ctx, "test/artifacts/bench-playback", seed); err != nil {
		return err
	}
	if err := b.ColdStart(ctx, netlab.BBR, b.Edge); err != nil {
		return err
	}
	if b.login, err = b.ViewerAt(b.Neighbour).Patient().Login(ctx, b.Edge.Base, b.Holders[0]); err != nil {
		return err
	}

	for _, name := range only {
		if name != "show" && b.film == "" {
			if err := b.prepareFilm(ctx); err != nil {
				return err
			}
		}
		if err := parts[name](ctx); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return errors.Join(b.missed...)
}

// chosen returns the connections that -lines selects.
func (b *bench) chosen(all ...netlab.Profile) (some []netlab.Profile) {
	for _, p := range all {
		if b.lines.MatchString(p.Name) {
			some = append(some, p)
		}
	}
	return some
}

// aim notes a figure that misses its target.
func (b *bench) aim(met bool, format string, args ...any) {
	if !met {
		b.missed = append(b.missed, fmt.Errorf(format, args...))
	}
}

func table(columns ...string) *tabwriter.Writer {
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "\n%s\n", strings.Join(columns, "\t"))
	return w
}
