package harness

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// readyBound is how long the demo may take to start on a busy machine.
const readyBound = 3 * time.Minute

// Start runs `streamgate demo --json` on a reserved block of ports, without episodes in the background. The caller
// ends it with Stop. Without files or flags, it continues from a copy of the prepared demo.
func Start(files ...string) (*Cluster, error) { return startWith(nil, files) }

// StartDistant is Start with a provider that is ProviderDelay away from the nodes. Cluster.RPC has no delay.
func StartDistant(files ...string) (*Cluster, error) {
	return startWith([]string{"STREAMGATE_DEVCHAIN_PROVIDER_DELAY=" + ProviderDelay.String()}, files)
}

func startWith(variables, files []string) (*Cluster, error) {
	if len(files) > 0 {
		return startDemo(Binary(), variables, append([]string{"--episodes=1"}, files...)...)
	}

	folder, err := os.MkdirTemp("", "streamgate-demo-")
	if err != nil {
		return nil, err
	}
	if err := copyDemo(folder); err != nil {
		return nil, errors.Join(err, os.RemoveAll(folder))
	}

	c, err := startDemo(Binary(), variables, "--episodes=1", "--data", folder)
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(folder))
	}
	c.copied = folder
	return c, nil
}

// copyDemo fills a folder with the data of a demo that has published one episode.
func copyDemo(folder string) error {
	root, err := Root()
	if err != nil {
		return err
	}
	block, err := ports.Reserve()
	if err != nil {
		return err
	}
	defer block.Release()

	script := Program{Path: filepath.Join(root, "test/harness/copy_demo.sh")}
	_, _, err = script.Run(context.Background(), Binary(), "1", strconv.Itoa(block.Base), folder)
	return err
}

// Demo is StartDistant in a test. When the test ends, the demo must stop cleanly.
func Demo(t testing.TB, files ...string) *Cluster {
	t.Helper()
	c, err := StartDistant(files...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Stop(); err != nil {
			t.Error(err)
		}
	})
	return c
}

// StartBinary runs the demo of the given streamgate binary.
func StartBinary(bin string, files ...string) (*Cluster, error) { return startDemo(bin, nil, files...) }

// startDemo runs a demo with variables, which the environment can override.
func startDemo(bin string, variables []string, files ...string) (*Cluster, error) {
	block, err := ports.Reserve()
	if err != nil {
		return nil, err
	}
	c := &Cluster{Bin: bin, ports: block}
	args := append([]string{"demo", "--json", "--no-browser", "--log-level", "info", "--ports", strconv.Itoa(block.Base)}, files...)
	c.cmd = exec.Command(c.Bin, args...)
	c.cmd.Env = append(variables, os.Environ()...)
	c.cmd.Stderr = os.Stderr
	c.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	out, err := c.cmd.StdoutPipe()
	if err == nil {
		err = c.cmd.Start()
	}
	if err != nil {
		block.Release()
		return nil, fmt.Errorf("%w (run 'make build' first)", err)
	}
	if err := c.awaitReady(bufio.NewReader(out)); err != nil {
		return nil, errors.Join(err, c.Stop())
	}
	return c, nil
}

func (c *Cluster) awaitReady(out *bufio.Reader) error {
	line := make(chan error, 1)
	go func() { // ends with the line or with the process
		b, err := out.ReadBytes('\n')
		if err == nil {
			err = json.Unmarshal(b, c)
		}
		line <- err
	}()
	select {
	case err := <-line:
		if err != nil {
			return fmt.Errorf("demo: %w", err)
		}
	case <-time.After(readyBound):
		return fmt.Errorf("demo was not ready within %v", readyBound)
	}
	return c.Trust(c.CA)
}

// Stop sends SIGTERM and waits until the demo has ended.
func (c *Cluster) Stop() error {
	defer c.ports.Release()
	defer os.RemoveAll(c.copied)
	_ = c.cmd.Process.Signal(syscall.SIGTERM)
	done := make(chan error, 1)
	go func() { done <- c.cmd.Wait() }() // ends with the process
	select {
	case err := <-done:
		return err
	case <-time.After(wait.HangBound):
		_ = c.cmd.Process.Kill()
		return errors.Join(errors.New("demo did not stop"), <-done)
	}
}

// PID returns the process ID of a node ("edge-1") or of the "devchain".
func (c *Cluster) PID(t testing.TB, name string) int {
	t.Helper()
	children, err := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", c.cmd.Process.Pid))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range children {
		b, _ := os.ReadFile(file) // the thread may have ended
		for _, f := range strings.Fields(string(b)) {
			cmdline, _ := os.ReadFile("/proc/" + f + "/cmdline")
			if strings.Contains(string(cmdline), "/"+name+".yaml") || name == "devchain" && strings.Contains(string(cmdline), "devchain\x00--addr") {
				pid, err := strconv.Atoi(f)
				if err != nil {
					t.Fatal(err)
				}
				return pid
			}
		}
	}
	t.Fatalf("no process for %s", name)
	return 0
}

// Signal sends a signal to one process of the demo.
func (c *Cluster) Signal(t testing.TB, name string, sig syscall.Signal) {
	t.Helper()
	if err := syscall.Kill(c.PID(t, name), sig); err != nil {
		t.Fatalf("signal %v to %s: %v", sig, name, err)
	}
}
