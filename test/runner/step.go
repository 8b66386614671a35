package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"
)

// step is one run of an entry's script.
type step struct {
	*entry
	item  string // the value of EACH
	timed bool

	outcome
	resumed bool // the outcome is that of an earlier run
}

// outcome sums up the attempts of a step.
type outcome struct {
	Result   result
	Wall     time.Duration
	CPU      time.Duration
	Tests    []testTime // that passed in the first attempt
	Failures []string   // the tests that failed in the last attempt that failed
	DataRace bool
}

type result string

const (
	notRun result = ""
	passed result = "passed"
	flaky  result = "FLAKE" // failed, and passed on retry
	failed result = "FAILED"
)

func (r result) passed() bool { return r == passed || r == flaky }

func (s *step) String() string { return strings.TrimSpace(s.Name + " " + s.item) }

func (s *step) isSuite() bool { return s.Tier != "" }

// canRetry reports whether a second attempt could excuse the step's failure.
func (s *step) canRetry() bool { return s.Result == failed && s.isSuite() && !s.Once && !s.DataRace }

// slots returns how many of a run's slots the step takes.
func (s *step) slots(all int) int {
	switch {
	case s.Machine == own || s.timed:
		return all
	case s.AllCores:
		return max(1, all-1)
	default:
		return 1
	}
}

// attempt runs the script, and updates the outcome. The log gets all of its output, the others what a reader needs.
func (s *step) attempt(ctx context.Context, log, stdout, stderr io.Writer) {
	out := newOutput(log)
	lines, errLines := out.stream(stdout), out.stream(stderr)
	cmd := s.command(ctx)
	cmd.Stdout, cmd.Stderr = lines, errLines

	began := time.Now()
	err := cmd.Run()
	lines.flush()
	errLines.flush()

	s.Wall += time.Since(began)
	if state := cmd.ProcessState; state != nil {
		s.CPU += state.UserTime() + state.SystemTime()
	}
	if s.Result == notRun { // in a retry, most results come from Go's cache
		s.Tests = out.passed
	}
	s.DataRace = out.dataRace

	switch {
	case err == nil && s.Result == failed:
		s.Result = flaky
	case err == nil:
		s.Result = passed
	case ctx.Err() == nil: // an interrupted attempt has no result
		fmt.Fprintf(errLines, "%s: %v\n", s, err)
		s.Result = failed
		s.Failures = out.failed
	}
}

func (s *step) command(ctx context.Context) *exec.Cmd {
	// These two are pasted in, so that their words can have quotes.
	script := strings.NewReplacer("$FLAGS", os.Getenv("FLAGS"), "$FILES", os.Getenv("FILES")).Replace(s.Run)
	timed := "no"
	if s.timed {
		timed = "yes"
	}

	cmd := exec.CommandContext(ctx, "/proc/self/exe", reapFlag, "bash", "-eo", "pipefail", "-c", script)
	cmd.Env = append(os.Environ(), "EACH="+s.item, "TIMED="+timed)
	// In a group of its own, the step hears of Ctrl-C only after the runner, which then knows that it did not fail.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGTERM}
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	return cmd
}
