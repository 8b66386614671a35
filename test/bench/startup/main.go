// Command startup measures the time to the first frame for a signed-in viewer: from the navigation
// to the watch page until Chromium shows a frame, over HTTP/3 and HTTP/2, at an edge that has
// cached the video (warm) and at one that has not (cold; each cold load uses another video made
// from the same file).
//
// The peer is a minimal page that plays the same playlists, segments and keys from Debian's nginx
// over HTTP/2, with the same hls.js and settings, but without gate and login. Each load has a new
// browser context without cache or connections. -again loads each page a second time in the same
// context and tab, where the browser may reuse its process and compiled code, or with -tab in a
// new tab. Contenders take turns. It fails if the watch page's median first frame at a warm edge
// is later than nginx's. Whether the other aims were met is printed.
//
// The video has 6 s of 720p with sound and four renditions. On the other site, the viewer has signed in before, and the
// page is small and comes over HTTP/1.1. A short run: FLAGS="-loads 4 -trace".
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness"
)

// maxLoads leaves at least four seconds for the shortest video.
const maxLoads = 60

type options struct {
	loads int
	again bool
	tab   bool
	cold  bool
	json  bool
	trace bool
	nginx string
}

func main() {
	var o options
	flag.IntVar(&o.loads, "loads", 30, "loads per contender")
	flag.BoolVar(&o.again, "again", false, "load each page a second time with the browser's caches")
	flag.BoolVar(&o.tab, "tab", false, "with -again: load the page the second time in a new tab and process")
	flag.BoolVar(&o.cold, "cold", true, "also measure edges that have not cached the video; each load needs another video")
	flag.BoolVar(&o.json, "json", false, "print one JSON object with all loads")
	flag.BoolVar(&o.trace, "trace", false, "print the requests of each contender's median load")
	flag.StringVar(&o.nginx, "nginx", "nginx", "path of nginx")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "startup:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) (err error) {
	if o.loads < 1 || o.loads > maxLoads {
		return fmt.Errorf("-loads must be 1 to %d", maxLoads)
	}
	dir, err := os.MkdirTemp("", "startup-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	sample, err := makeSample(ctx, dir)
	if err != nil {
		return err
	}
	say("starting the demo")
	demo, err := harness.Start(sample)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, demo.Stop()) }()
	b := &bench{o: o, demo: demo, dir: dir}
	defer b.close()
	if err := b.setUp(ctx, sample); err != nil {
		return err
	}
	say("%d loads of each of %d contenders", o.loads, len(b.contenders))
	busy := stats.WatchLoad()
	defer busy()
	begun := time.Now()
	for i := range o.loads {
		if err := b.round(ctx, i); err != nil {
			return fmt.Errorf("round %d: %w", i+1, err)
		}
		if (i+1)%10 == 0 {
			say("%d rounds, %v", i+1, time.Since(begun).Round(time.Second))
		}
	}
	r := newReport(b.contenders, busy())
	if o.json {
		return errors.Join(json.NewEncoder(os.Stdout).Encode(r), r.guard())
	}
	return errors.Join(r.print(os.Stdout, o), r.guard())
}

// say prints progress to stderr. Results go to stdout.
func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "startup: "+format+"\n", args...) }
