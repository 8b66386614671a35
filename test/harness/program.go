package harness

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/test/harness/netlab"
)

// Root returns the repository's root, searched upwards from the working directory.
func Root() (string, error) {
	dir, err := os.Getwd()
	for err == nil && dir != "/" {
		if _, serr := os.Stat(filepath.Join(dir, "go.mod")); serr == nil {
			return dir, nil
		}
		dir = filepath.Dir(dir)
	}
	return "", errors.Join(err, errors.New("no go.mod above the working directory"))
}

// Binary returns the path of the streamgate under test: STREAMGATE_BIN, or what `make build` builds.
func Binary() string {
	root, _ := Root() // outside the repository, bin/ is relative to the working directory
	return cmp.Or(os.Getenv("STREAMGATE_BIN"), filepath.Join(root, "bin", "streamgate"))
}

// Program is an executable on a host.
type Program struct {
	Path string      // empty for Binary
	Host netlab.Host // zero for the test's own
	Env  []string    // NAME=VALUE, in addition to the test's environment
}

// With returns the program with more environment variables.
func (p Program) With(env ...string) Program {
	p.Env = slices.Concat(p.Env, env)
	return p
}

func (p Program) command(ctx context.Context, args []string) *exec.Cmd {
	cmd := p.Host.Command(ctx, cmp.Or(p.Path, Binary()), args...)
	cmd.Env = append(os.Environ(), p.Env...)
	return cmd
}

// Run runs the program to its end. An error includes the arguments and stderr.
func (p Program) Run(ctx context.Context, args ...string) (stdout, stderr string, err error) {
	var out, errs bytes.Buffer
	cmd := p.command(ctx, args)
	cmd.Stdout, cmd.Stderr = &out, &errs
	if err = cmd.Run(); err != nil {
		err = fmt.Errorf("%s: %w: %s", strings.Join(cmd.Args, " "), err, bytes.TrimSpace(errs.Bytes()))
	}
	return out.String(), errs.String(), err
}

// JSON is Run for a command that prints JSON, which is decoded unless out is nil.
func (p Program) JSON(ctx context.Context, out any, args ...string) error {
	stdout, _, err := p.Run(ctx, args...)
	if err != nil || out == nil {
		return err
	}
	if err := json.Unmarshal([]byte(stdout), out); err != nil {
		return fmt.Errorf("%s: %w in %s", strings.Join(args, " "), err, stdout)
	}
	return nil
}

// Start starts the program in the background and appends its output to a log file. Messages name the process after
// this file. The caller ends it with Stop, Kill or StopAtEnd.
func (p Program) Start(log string, args ...string) (*Process, error) {
	proc := &Process{Program: p, Args: args, Log: log}
	return proc, proc.Start()
}

// FFmpeg runs ffmpeg quietly, and lets it overwrite its output.
func FFmpeg(ctx context.Context, args ...string) error {
	_, _, err := Program{Path: "ffmpeg"}.Run(ctx, append([]string{"-hide_banner", "-nostdin", "-v", "error", "-y"}, args...)...)
	return err
}
