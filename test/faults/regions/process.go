package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"time"
)

// setupBound limits how long each part takes to start on a busy machine.
const setupBound = time.Minute

// process is a running program on a host.
type process struct {
	host host
	log  string // file with its output
	cmd  *exec.Cmd
	done chan struct{}
}

// start runs a program on a host until it is killed or this process ends.
func (h host) start(log string, env []string, args ...string) (*process, error) {
	out, err := os.OpenFile(log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	defer out.Close()
	p := &process{host: h, log: log, cmd: h.command(context.Background(), args...), done: make(chan struct{})}
	p.cmd.Stdout, p.cmd.Stderr = out, out
	p.cmd.Env = append(os.Environ(), env...)
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := p.cmd.Start(); err != nil {
		return nil, fmt.Errorf("%s: %w", h.name, err)
	}
	go func() { // ends with the process
		_ = p.cmd.Wait() // running reports the end
		close(p.done)
	}()
	return p, nil
}

// kill ends the process as a crash would, and waits for its end.
func (p *process) kill() {
	_ = syscall.Kill(-p.cmd.Process.Pid, syscall.SIGKILL) // it may have ended already
	<-p.done
}

// errEnded means that there is no point in waiting.
var errEnded = errors.New("ended by itself")

// ended reports an unexpected end.
func (p *process) ended() error {
	select {
	case <-p.done:
		return fmt.Errorf("%s %w: %v; its log ends:\n%s", p.host.name, errEnded, p.cmd.ProcessState, tail(p.log))
	default:
		return nil
	}
}

func writeFile(path, text string) error { return os.WriteFile(path, []byte(text), 0o600) }

// tail returns the end of a log.
func tail(file string) string {
	b, err := os.ReadFile(file)
	if err != nil {
		return err.Error()
	}
	return string(b[max(0, len(b)-3000):])
}

// eventually calls ask until it returns nil or errEnded. After the limit it returns the last error.
func eventually(ctx context.Context, what string, limit time.Duration, ask func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	for {
		err := ask(ctx)
		if err == nil || errors.Is(err, errEnded) {
			return err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s: not within %v: %w", what, limit, errors.Join(err, context.Cause(ctx)))
		case <-time.After(20 * time.Millisecond):
		}
	}
}

// noticed returns when the node's log first said since a time that an edge gets no viewers.
func (p *process) noticed(edge string, since time.Time) (time.Time, bool) {
	log, err := os.ReadFile(p.log)
	if err != nil {
		return time.Time{}, false
	}
	for line := range bytes.Lines(log) {
		var l struct {
			Time             time.Time
			Msg, Edge, State string
		}
		if json.Unmarshal(line, &l) != nil || l.Time.Before(since) {
			continue
		}
		if l.Msg == "edge changed" && l.Edge == edge && l.State != "up" && l.State != "recovering" {
			return l.Time, true
		}
	}
	return time.Time{}, false
}
