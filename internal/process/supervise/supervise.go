// Package supervise runs child processes for the demo and the tests. Each child has its own process
// group and log file, and is restarted if it dies. It is killed when its parent ends, even if the
// parent crashes.
package supervise

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"time"

	"github.com/cenkalti/backoff/v7"
	"go.uber.org/zap"
)

const (
	termGrace    = 3 * time.Second // from SIGTERM to SIGKILL
	restartFirst = 200 * time.Millisecond
	restartMax   = 5 * time.Second
	steadyAfter  = 3 * time.Second // a child that ran this long did not fail while it started, so the delay does not grow
)

// Config of a child.
type Config struct {
	Name    string
	Path    string   // executable
	Args    []string // without the program's name
	Env     []string // the whole environment; nil for that of this process
	LogFile string   // stdout and stderr are appended here
	Stdout  *os.File // if not nil, replaces LogFile for stdout; it is closed after the start, so do not use it with Restart
	Restart bool     // restart the child when it ends
	Log     *zap.Logger
}

// Run runs the child until ctx ends, then stops it with its whole process group. Started, if not
// nil, is called with the pid after each start. Without Restart, Run returns an error when the
// child ends.
func Run(ctx context.Context, cfg Config, started func(pid int)) error {
	delays := backoff.ExponentialBackOff{InitialInterval: restartFirst, Multiplier: 2, MaxInterval: restartMax}
	for {
		begin := time.Now()
		err := once(ctx, cfg, started)
		if ctx.Err() != nil {
			return nil
		}
		if !cfg.Restart {
			return fmt.Errorf("%s ended: %w (see %s)", cfg.Name, err, cfg.LogFile)
		}
		if time.Since(begin) > steadyAfter {
			delays.Reset()
		}
		delay := delays.NextBackOff()
		cfg.Log.Warn("process ended, restarting it",
			zap.String("process", cfg.Name), zap.Error(err), zap.Duration("in", delay), zap.String("log", cfg.LogFile))
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(delay):
		}
	}
}

// once runs the child until it or ctx ends.
func once(ctx context.Context, cfg Config, started func(int)) error {
	// The kernel sends Pdeathsig when the thread that started the child ends, so this goroutine
	// keeps its thread as long as the child runs.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	log, err := os.OpenFile(cfg.LogFile, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return fmt.Errorf("log file: %w", err)
	}
	defer log.Close()
	cmd := exec.Command(cfg.Path, cfg.Args...)
	cmd.Env, cmd.Stdout, cmd.Stderr = cfg.Env, log, log
	if cfg.Stdout != nil {
		cmd.Stdout = cfg.Stdout
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGTERM}
	err = cmd.Start()
	if cfg.Stdout != nil {
		cfg.Stdout.Close() // the child has its own copy; a pipe then ends with the child
	}
	if err != nil {
		return err
	}
	if started != nil {
		started(cmd.Process.Pid)
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }() // ends with the child
	select {
	case err := <-ended:
		killGroup(cmd.Process.Pid, syscall.SIGKILL) // its remaining descendants
		return orExit(err)
	case <-ctx.Done():
	}
	_ = cmd.Process.Signal(syscall.SIGTERM)
	timeout := time.After(termGrace)
	select {
	case <-ended:
		killGroup(cmd.Process.Pid, syscall.SIGKILL)
	case <-timeout:
		killGroup(cmd.Process.Pid, syscall.SIGKILL)
		<-ended
	}
	return ctx.Err()
}

func orExit(err error) error {
	if err == nil {
		return errors.New("exit status 0")
	}
	return err
}

// killGroup signals a process group. It ignores the error if the group has ended.
func killGroup(pid int, sig syscall.Signal) { _ = syscall.Kill(-pid, sig) }
