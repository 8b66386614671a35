// Command files processes recordings like an origin does: probing, planning, transcoding in
// chunks, all in the sandbox. It decodes the result and compares it with the source: length, sync,
// frame rate, orientation, aspect ratio and colours.
//
// It generates the recordings itself (recipes.go): a grey picture with a red, a green, a blue and
// a yellow corner and a white flash in the middle when a beep sounds. Files named on the command
// line are measured too; properties that their picture does not show are skipped.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

func main() {
	sandbox.Enter() // the sandbox starts this binary again
	short := flag.Bool("short", false, "only the most telling recordings")
	only := flag.String("only", "", "only recordings whose name matches this regular expression")
	dir := flag.String("dir", "test/artifacts/files", "directory for the recordings and results")
	keep := flag.Bool("keep", false, "keep the results")
	av1 := flag.Bool("av1", false, "measure the picture in AV1")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, *dir, *only, *short, *keep, *av1, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "files:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, dir, only string, short, keep, av1 bool, given []string) error {
	match, err := regexp.Compile(only)
	if err != nil {
		return err
	}
	if dir, err = filepath.Abs(dir); err != nil {
		return err
	}
	box, err := sandbox.New(ctx, sandbox.NewMetrics(nil))
	if err != nil {
		return err
	}
	c, err := newChain(box, filepath.Join(dir, "made"), keep)
	if err == nil && av1 {
		c.av1, err = encode.AV1Encoder(ctx, box)
	}
	if err != nil {
		return err
	}
	g := &generator{dir: filepath.Join(dir, "sources"), recipes: recipes()}
	fmt.Println(heading)
	start, wrong, all := time.Now(), 0, 0
	tell := func(r result) {
		all++
		if len(r.faults) > 0 {
			wrong++
		}
		fmt.Println(r)
		if len(given) > 0 && r.seen.notes != "" {
			fmt.Printf("  tones %q, peak %.2f. %s\n", r.seen.voices, r.seen.peak, r.seen.notes)
		}
	}
	for _, path := range given {
		tell(c.check(ctx, filepath.Base(path), path, anything()))
	}
	for _, r := range g.recipes {
		if len(given) > 0 || r.part || short && !r.telling || !match.MatchString(r.name) || ctx.Err() != nil {
			continue
		}
		path, err := g.make(ctx, r.name)
		if err != nil {
			return err
		}
		tell(c.check(ctx, r.name, path, r.want))
	}
	fmt.Printf("%d files in %v, %d wrong\n", all, time.Since(start).Round(time.Second), wrong)
	if wrong > 0 {
		return errors.New("some results are wrong")
	}
	return ctx.Err()
}
