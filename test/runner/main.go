// Command runner runs a name from test/suites.yaml: a suite, a group of suites, a benchmark or a task. The Makefile
// passes it every target that it does not know itself. docs/testing.md says how to use it.
//
// A run first installs and builds what its suites need. It then runs their steps in parallel, except steps that assert
// on timing or need the machine to themselves. The number of parallel steps (JOBS) is the number of cores plus one, but
// a suite runs at most one file per core.
//
// If a step fails, its output is shown, and the others continue. At the end, it runs again alone, unless RETRY=no. If
// it passes then, so does the run, and the report names the step and its tests as a FLAKE. A retry never excuses a data
// race, or a failure of a suite that is marked once. If more than five steps fail, none is retried.
//
// If a command that failed or was interrupted is repeated, steps that have passed are left out, provided that the
// commit, the uncommitted changes and the steps' variables are the same. RESUME=no turns that off.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"strconv"
	"syscall"
	"time"
)

const (
	tableFile  = "test/suites.yaml"
	runsFolder = "test/artifacts/runs"
)

func main() {
	if len(os.Args) > 2 && os.Args[1] == reapFlag {
		os.Exit(reap(os.Args[2:]))
	}

	if err := runCommand(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func runCommand(args []string) error {
	if len(args) != 1 {
		return errors.New("usage: runner NAME, or runner --list")
	}
	goal := args[0]

	suites, err := readTable(tableFile)
	if err != nil {
		return fmt.Errorf("%s: %w", tableFile, err)
	}
	if goal == "--list" {
		suites.print(os.Stdout)
		return nil
	}

	p, err := suites.plan(goal, os.Getenv("TIMED") != "no")
	if err != nil {
		return err
	}
	r, err := newRun(goal)
	if err != nil {
		return err
	}

	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	began := time.Now()
	if err := r.execute(ctx, p); err != nil {
		return err
	}

	if p.hasSuites() {
		report(os.Stdout, p, time.Since(began))
	}
	if !p.passed() {
		return fmt.Errorf("%s did not pass; its logs are in %s", goal, r.folder)
	}
	return nil
}

// newRun reads the settings of a run from the environment, where make puts the variables of its command line.
func newRun(goal string) (*run, error) {
	r := &run{
		folder: filepath.Join(runsFolder, goal),
		slots:  runtime.GOMAXPROCS(0) + 1, // most steps wait for a part of their time
		retry:  os.Getenv("RETRY") != "no",
		resume: os.Getenv("RESUME") != "no",
	}

	if jobs := os.Getenv("JOBS"); jobs != "" {
		slots, err := strconv.Atoi(jobs)
		if err != nil || slots < 1 {
			return nil, fmt.Errorf("JOBS is %q: want a number from 1", jobs)
		}
		r.slots = slots
	}
	return r, os.MkdirAll(r.folder, 0o755)
}
