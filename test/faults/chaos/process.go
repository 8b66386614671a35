package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"time"
)

// setupBound limits how long each part of the cluster takes to start.
const setupBound = time.Minute

// stopWithin limits a node's shutdown on a busy machine.
const stopWithin = 20 * time.Second

// process is a program in a namespace of the lab. It is safe for concurrent use.
type process struct {
	name string
	ns   string
	args []string
	log  string // log file, to which output is appended

	mu     sync.Mutex // guards the fields below
	cmd    *exec.Cmd
	ended  chan struct{}
	killed bool // by us
	fell   bool // by itself
}

// start runs the program, which must not be running.
func (p *process) start() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	log, err := os.OpenFile(p.log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	// ip executes the program, so both have the same pid.
	cmd := exec.Command("ip", append([]string{"netns", "exec", p.ns}, p.args...)...)
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("%s: %w", p.name, err)
	}
	p.cmd, p.ended, p.killed = cmd, make(chan struct{}), false
	ended := p.ended
	go func() { // ends with the process
		_ = cmd.Wait()
		p.mu.Lock()
		p.fell = p.fell || !p.killed
		p.mu.Unlock()
		close(ended)
	}()
	return nil
}

// kill sends SIGKILL and waits until the process has ended.
func (p *process) kill() {
	p.mu.Lock()
	p.killed = true
	cmd, ended := p.cmd, p.ended
	p.mu.Unlock()
	if cmd == nil {
		return
	}
	_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // it may have ended already
	<-ended
}

// stop sends SIGTERM and waits until the process has ended.
func (p *process) stop() error {
	p.mu.Lock()
	p.killed = true
	cmd, ended := p.cmd, p.ended
	p.mu.Unlock()
	_ = cmd.Process.Signal(syscall.SIGTERM) // detected below
	select {
	case <-ended:
		return nil
	case <-time.After(stopWithin):
		return fmt.Errorf("%s did not end within %v of SIGTERM", p.name, stopWithin)
	}
}

func (p *process) signal(sig syscall.Signal) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.killed || p.fell {
		return nil // nothing to stop or release
	}
	return syscall.Kill(p.cmd.Process.Pid, sig)
}

// died reports whether the process has ended by itself since the last call.
func (p *process) died() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	fell := p.fell
	p.fell = false
	return fell
}

// eventually calls ask until it returns nil. After setupBound it returns the last error.
func eventually(ctx context.Context, what string, ask func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, setupBound)
	defer cancel()
	for {
		err := ask(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s: timed out: %w", what, errors.Join(err, context.Cause(ctx)))
		case <-time.After(5 * time.Millisecond):
		}
	}
}
