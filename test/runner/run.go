package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
)

// maxRetries is how many failed steps are tried again. If more fail, they have a common cause.
const maxRetries = 5

// run carries out a plan.
type run struct {
	folder   string // of the logs and the progress
	slots    int    // how many steps may run at a time
	retry    bool
	resume   bool
	progress *progress
	quiet    bool // several steps run, so their output is shown only after a failure
}

// execute leaves the outcomes in the plan's steps. An error is the runner's own.
func (r *run) execute(ctx context.Context, p *plan) error {
	for _, task := range p.preparation {
		if ctx.Err() == nil {
			r.attempt(ctx, task)
		}
	}

	// This follows the preparation, which may have renewed web/dist.
	r.progress = openProgress(filepath.Join(r.folder, "progress.json"), r.resume)
	var due []*step
	for _, s := range p.steps {
		if r.progress.restore(s) {
			fmt.Fprintf(os.Stderr, "%s passed earlier; RESUME=no repeats it\n", s)
		} else if p.isPrepared(s) {
			due = append(due, s)
		}
	}

	r.quiet = len(due) > 1
	r.schedule(ctx, due)

	again := slices.DeleteFunc(due, func(s *step) bool { return !s.canRetry() })
	if r.retry && len(again) <= maxRetries {
		for _, s := range again {
			r.schedule(ctx, []*step{s})
		}
	}

	if p.passed() {
		return r.progress.remove()
	}
	return nil
}

// schedule runs steps, always starting the first for which enough slots are free.
func (r *run) schedule(ctx context.Context, steps []*step) {
	waiting := slices.Clone(steps)
	ended := make(chan *step)
	free := r.slots

	// A browser that lacks a core plays for longer, which costs yet more CPU time.
	running := map[string]int{} // by entry
	fits := func(s *step) bool { return s.slots(r.slots) <= free && running[s.Name] < runtime.GOMAXPROCS(0) }

	for {
		next := slices.IndexFunc(waiting, fits)
		if next >= 0 && ctx.Err() == nil {
			s := waiting[next]
			waiting = slices.Delete(waiting, next, next+1)
			free -= s.slots(r.slots)
			running[s.Name]++
			go func() {
				r.attempt(ctx, s)
				ended <- s
			}()
			continue
		}
		if free == r.slots {
			return
		}

		s := <-ended
		free += s.slots(r.slots)
		running[s.Name]--
		if err := r.progress.record(s); err != nil {
			fmt.Fprintf(os.Stderr, "the next run will repeat %s: %v\n", s, err)
		}
	}
}

var (
	notInFileNames = regexp.MustCompile(`[^\w.]+`)
	passedPackage  = regexp.MustCompile(`(?m)^ok  \t.*\n`)
)

func (r *run) attempt(ctx context.Context, s *step) {
	verb, ending := "started", ".log"
	if s.Result == failed {
		verb, ending = "retrying", ".retry.log"
	}
	fmt.Fprintf(os.Stderr, "%-9s %s\n", verb, s)

	log, err := os.Create(filepath.Join(r.folder, notInFileNames.ReplaceAllString(s.String(), "-")+ending))
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		s.Result = failed
		return
	}
	defer log.Close()

	if !r.quiet {
		s.attempt(ctx, log, os.Stdout, os.Stderr)
		return
	}

	var text bytes.Buffer
	s.attempt(ctx, log, &text, &text)

	var failure string
	if s.Result == failed {
		failure = passedPackage.ReplaceAllString(text.String(), "")
	}
	fmt.Printf("%s%-9s %s after %s\n", failure, s.verdict(), s, clock(s.Wall))
}
