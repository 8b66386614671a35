package harness

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/wait"
)

// tailBytes is how much of a log a failure shows.
const tailBytes = 4000

// Process is a program that runs in the background, in a process group of its own. It can be started again after it
// has ended; changes to the fields apply then. Its methods are safe for concurrent use.
type Process struct {
	Program Program
	Args    []string
	Log     string // file to which stdout and stderr are appended

	mu  sync.Mutex // guards run and its field expected
	run *run       // the latest; nil before the first start
}

// run is one life of a process.
type run struct {
	process  *os.Process
	expected bool          // Stop or Kill was called while it ran
	ended    chan struct{} // closed after err is set
	err      error
}

func (r *run) running() bool {
	if r == nil {
		return false
	}
	select {
	case <-r.ended:
		return false
	default:
		return true
	}
}

func (p *Process) name() string { return strings.TrimSuffix(filepath.Base(p.Log), ".log") }

// Start starts the process unless it is running.
func (p *Process) Start() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.run.running() {
		return nil
	}
	log, err := os.OpenFile(p.Log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	defer log.Close()
	cmd := p.Program.command(context.Background(), p.Args)
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	r, started := &run{ended: make(chan struct{})}, make(chan error)
	go func() { // ends with the process
		runtime.LockOSThread() // the kernel sends Pdeathsig when the thread that started the child ends
		defer runtime.UnlockOSThread()
		err := cmd.Start()
		if started <- err; err == nil {
			r.err = cmd.Wait()
			close(r.ended)
		}
	}()
	if err := <-started; err != nil {
		return fmt.Errorf("%s: %w (run 'make build' first)", p.name(), err)
	}
	r.process, p.run = cmd.Process, r
	return nil
}

// PID returns the ID of the process that was started last.
func (p *Process) PID() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.run.process.Pid
}

// Descendants returns the IDs of the processes that it has started, and of theirs.
func (p *Process) Descendants() []int { return descendants(p.PID()) }

// Signal sends a signal. It does nothing after Stop or Kill, so that faults can overlap.
func (p *Process) Signal(sig syscall.Signal) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.run == nil || p.run.expected {
		return nil
	}
	if err := p.run.process.Signal(sig); err != nil {
		return fmt.Errorf("signal %v to %s: %w", sig, p.name(), err)
	}
	return nil
}

// Freeze suspends the process until Thaw. Its connections stay open.
func (p *Process) Freeze() error { return p.Signal(syscall.SIGSTOP) }

// Thaw ends Freeze.
func (p *Process) Thaw() error { return p.Signal(syscall.SIGCONT) }

// expectEnd returns the current run, or nil if the process is not running.
func (p *Process) expectEnd() *run {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.run.running() {
		return nil
	}
	p.run.expected = true
	return p.run
}

// Kill ends the process and its children as a crash would, and waits for its end.
func (p *Process) Kill() {
	if r := p.expectEnd(); r != nil {
		_ = syscall.Kill(-r.process.Pid, syscall.SIGKILL) // it may have just ended
		<-r.ended
	}
}

// Stop sends SIGTERM and waits for the end. It returns an error unless the process exits with status 0, or was
// stopped or killed before.
func (p *Process) Stop() error {
	r := p.expectEnd()
	if r == nil {
		return p.Crashed()
	}
	_ = r.process.Signal(syscall.SIGTERM) // it may have just ended
	_ = r.process.Signal(syscall.SIGCONT) // it may be frozen
	select {
	case <-r.ended:
	case <-time.After(wait.HangBound):
		p.Kill()
		return fmt.Errorf("%s did not end within %v of SIGTERM", p.name(), wait.HangBound)
	}
	if r.err != nil {
		return fmt.Errorf("%s after SIGTERM: %w", p.name(), r.err)
	}
	return nil
}

// Crashed returns an error if the process has ended without Stop or Kill. The error ends a wait at once.
func (p *Process) Crashed() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.run == nil || p.run.running() || p.run.expected {
		return nil
	}
	return fmt.Errorf("%w: %s ended by itself (%v); its log ends:\n%s", wait.ErrPermanent, p.name(), p.run.err, p.Tail())
}

// Await calls ask until it returns nil. It fails at once if the process crashes.
func (p *Process) Await(ctx context.Context, ask func(context.Context) error) error {
	err := wait.For(ctx, p.name(), func(ctx context.Context) error {
		if err := p.Crashed(); err != nil {
			return err
		}
		return ask(ctx)
	})
	if err != nil && p.Crashed() == nil {
		return fmt.Errorf("%w; its log ends:\n%s", err, p.Tail())
	}
	return err
}

// Tail returns the end of the log.
func (p *Process) Tail() string {
	b, err := os.ReadFile(p.Log)
	if err != nil {
		return err.Error()
	}
	return string(b[max(0, len(b)-tailBytes):])
}

// StopAtEnd stops the process when the test ends. The test fails if Stop does, and a failed test shows the log.
func (p *Process) StopAtEnd(t testing.TB) {
	t.Cleanup(func() {
		if err := p.Stop(); err != nil {
			t.Error(err)
		}
		if t.Failed() {
			t.Logf("the log of %s ends:\n%s", p.name(), p.Tail())
		}
	})
}
