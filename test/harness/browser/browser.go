// Package browser lets a test or benchmark control Chromium through a Node script. The script reads one
// JSON command per line and answers each with a line, which has an "error" member on failure.
package browser

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
)

// stopWithin limits how long the browser takes to exit.
const stopWithin = 30 * time.Second

// Script is a running script. It is not safe for concurrent use.
type Script struct {
	cmd *exec.Cmd
	in  io.WriteCloser
	out *bufio.Reader
}

// Start runs a script, given by its path in the repository, with arg as its JSON argument. The
// caller closes the result.
func Start(ctx context.Context, script string, arg any) (*Script, error) {
	return StartOn(ctx, netlab.Loopback, script, arg)
}

// StartOn is Start on a host, whose resolver the browser uses.
func StartOn(ctx context.Context, h netlab.Host, script string, arg any) (*Script, error) {
	root, err := harness.Root()
	if err != nil {
		return nil, err
	}
	text, err := json.Marshal(arg)
	if err != nil {
		return nil, err
	}
	script = filepath.Join(root, script)
	s := &Script{cmd: h.Command(ctx, "node", script, string(text))}
	s.cmd.Dir, s.cmd.Stderr = filepath.Dir(script), os.Stderr
	s.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	out, err := s.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	s.out = bufio.NewReader(out)
	if s.in, err = s.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	if err := s.cmd.Start(); err != nil {
		return nil, err
	}
	return s, nil
}

// Do sends a command, whose verb is the member "do", and decodes the reply. The script enforces the
// timeout.
func (s *Script) Do(command map[string]any, reply any) error {
	if err := s.exchange(command, reply); err != nil {
		return fmt.Errorf("browser, %s: %w", command["do"], err)
	}
	return nil
}

func (s *Script) exchange(command, reply any) error {
	if err := json.NewEncoder(s.in).Encode(command); err != nil {
		return err
	}
	line, err := s.out.ReadBytes('\n')
	if err != nil {
		return err
	}
	var failed struct {
		Error string `json:"error"`
	}
	if err := json.Unmarshal(line, &failed); err != nil {
		return err
	}
	if failed.Error != "" {
		return errors.New(failed.Error)
	}
	return json.Unmarshal(line, reply)
}

// Close lets the browser exit normally, so that it deletes its profile.
func (s *Script) Close() {
	_ = s.in.Close()
	t := time.AfterFunc(stopWithin, func() { _ = s.cmd.Process.Kill() })
	defer t.Stop()
	_ = s.cmd.Wait() // the exit status does not matter
}
