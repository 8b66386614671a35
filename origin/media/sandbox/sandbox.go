package sandbox

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// startWithin is the time limit for the test run in New, enough for a busy machine.
const startWithin = 30 * time.Second

// killAfter is how long a killed run's pipes may stay open.
const killAfter = 3 * time.Second

// Isolation is the way in which runs are isolated from the system.
type Isolation string

// The kinds of isolation, best first. docs/security.md compares them.
const (
	Bubblewrap Isolation = "bubblewrap"
	Landlock   Isolation = "Landlock and a system call filter"
)

// Box runs jobs. It is safe for concurrent use.
type Box struct {
	how      Isolation
	why      error // why there is no better isolation, nil for the best
	landlock int   // Landlock version to use
	tools    map[Tool]string
	metrics  *Metrics
}

// New finds the best isolation that this machine allows, and tests it with a run. It fails with Unavailable if there is none
// or if ffmpeg or ffprobe is missing.
func New(ctx context.Context, m *Metrics) (*Box, error) {
	const op = "origin/media/sandbox.New"
	if m == nil {
		return nil, fault.New(op, fault.Invalid, "metrics are missing")
	}
	b := &Box{metrics: m, tools: map[Tool]string{}}
	for _, t := range []Tool{FFmpeg, FFprobe} {
		path, err := exec.LookPath(string(t))
		if err != nil {
			return nil, fault.As(op, fault.Unavailable, err)
		}
		b.tools[t] = path
	}
	var tried []error
	for _, how := range []Isolation{Bubblewrap, Landlock} {
		err := b.try(ctx, how)
		if err == nil {
			b.why = errors.Join(tried...)
			return b, nil
		}
		tried = append(tried, fmt.Errorf("%s: %w", how, err))
	}
	return nil, fault.As(op, fault.Unavailable, fmt.Errorf("this machine cannot isolate ffmpeg: %s\n%w", Remedy, errors.Join(tried...)))
}

// Remedy tells the operator what to do if New finds no isolation.
const Remedy = "install bubblewrap and allow user namespaces, or use Linux 5.13 or newer with Landlock (lsm=landlock,… on the kernel's command line; Docker 23 or newer lets containers use it)"

// With returns the same box with other metrics.
func (b *Box) With(m *Metrics) *Box {
	other := *b
	other.metrics = m
	return &other
}

func (b *Box) try(ctx context.Context, how Isolation) (err error) {
	b.how = how
	if how == Landlock {
		if b.landlock, err = landlockVersion(); err != nil {
			return err
		}
	}
	_, err = b.run(ctx, Job{Tool: FFprobe, Args: []string{"-v", "error", "-version"}, Limits: Limits{Wall: startWithin}})
	return err
}

// Isolation returns how this box isolates runs.
func (b *Box) Isolation() Isolation { return b.how }

// Why returns the reason if a better isolation is not available, else nil.
func (b *Box) Why() error { return b.why }

// Run runs a job to its end. Only exit code 0 is a success. Otherwise the error wraps a Failure and has the Kind TooLarge if a
// limit was exceeded, or Internal if the tool failed. Callers may choose a better Kind from the tool's output. If ctx ends, the
// run is killed and the error is Unavailable; the output is then incomplete.
func (b *Box) Run(ctx context.Context, j Job) error {
	start := time.Now()
	cpu, err := b.run(ctx, j)
	b.metrics.ran(j.Tool, cpu, time.Since(start), err)
	return fault.Wrap("origin/media/sandbox.Run", err)
}

// Causes with which a run's context is cancelled.
var (
	errWall  = errors.New("wall")
	errCPU   = errors.New("cpu")
	errTotal = errors.New("total")
)

func (b *Box) run(ctx context.Context, j Job) (cpu time.Duration, err error) {
	if err := j.check(); err != nil {
		return 0, err
	}
	j.Limits = j.Limits.withDefaults()
	inner, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	wall := time.AfterFunc(j.Limits.Wall, func() { cancel(errWall) })
	defer wall.Stop()
	cmd, err := b.command(inner, j)
	if err != nil {
		return 0, fault.Wrap("origin/media/sandbox.command", err)
	}
	said := &tail{}
	cmd.Stdin, cmd.Stdout, cmd.Stderr = j.Stdin, j.Stdout, said
	var beforeKill time.Duration // Wait returns after Cancel
	cmd.Cancel = func() error {
		beforeKill = cpuOfTree(cmd.Process.Pid) // a killed process does not collect the times of its children
		return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
	}
	cmd.WaitDelay = killAfter
	if err := cmd.Start(); err != nil {
		return 0, fault.As("origin/media/sandbox.run", fault.Unavailable, err)
	}
	watched := make(chan struct{})
	go func() {
		defer close(watched)
		watch(inner, cmd.Process.Pid, j, cancel)
	}()
	err = cmd.Wait()
	// With bubblewrap the process group has more than one process.
	_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
	tidy(j.Out)
	why := context.Cause(inner)
	cancel(nil)
	<-watched
	if ps := cmd.ProcessState; ps != nil {
		cpu = max(ps.UserTime()+ps.SystemTime(), beforeKill)
	}
	text := said.String()
	if j.Source != "" {
		text = strings.ReplaceAll(text, j.Source, SourcePath) // creators see this text, but must not see the path
	}
	if j.Stderr != nil {
		_, _ = io.WriteString(j.Stderr, text) // the run's own result matters more
	}
	return cpu, verdict(ctx, why, err, j, cpu, text)
}

// verdict returns the error for the way in which a run ended, nil for a success.
func verdict(ctx context.Context, why, err error, j Job, cpu time.Duration, said string) error {
	const op = "origin/media/sandbox.run"
	if err == nil {
		return nil
	}
	if ctx.Err() != nil {
		return fault.As(op, fault.Unavailable, context.Cause(ctx))
	}
	f := &Failure{Tool: j.Tool, Code: -1, Stderr: said}
	if exit, ok := errors.AsType[*exec.ExitError](err); !ok {
		if why == nil {
			return fault.Wrap(op, err) // the writer of Job.Stdout failed
		}
	} else {
		f.Code = exit.ExitCode()
		f.Limit = limitOf(exit)
		if f.Limit == "" && cpu >= j.Limits.CPU {
			f.Limit = "cpu" // the kernel killed it between two measurements
		}
	}
	if strings.Contains(said, "File too large") {
		f.Limit = "file" // the first process of a pid namespace gets EFBIG instead of SIGXFSZ
	}
	if why != nil {
		f.Limit = why.Error()
	}
	if f.Limit != "" {
		return fault.As(op, fault.TooLarge, f)
	}
	return fault.As(op, fault.Internal, f)
}

// limitOf returns the resource limit that ended a process. Like a shell, bubblewrap reports its child's signal as 128 plus the
// signal's number.
func limitOf(exit *exec.ExitError) string {
	sig := syscall.Signal(exit.ExitCode() - 128)
	if ws, ok := exit.Sys().(syscall.WaitStatus); ok && ws.Signaled() {
		sig = ws.Signal()
	}
	switch sig {
	case syscall.SIGXCPU:
		return "cpu"
	case syscall.SIGXFSZ:
		return "file"
	}
	return ""
}
