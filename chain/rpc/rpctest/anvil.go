package rpctest

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"testing"
)

// anvilProgram returns the path of the anvil that contracts/install.sh installs. The test fails without it.
func anvilProgram(t testing.TB) string {
	t.Helper()
	const installed = "contracts/node_modules/@foundry-rs/anvil-" + runtime.GOOS + "-" + runtime.GOARCH + "/bin/anvil"

	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		program := filepath.Join(dir, installed)
		if _, err := os.Stat(program); err == nil {
			return program
		}
	}

	t.Fatal("anvil is not installed: run contracts/install.sh")
	return ""
}

// Anvil starts anvil, and returns its URL. It has the chain id 31337, mines
// only on request and in the order of arrival, and stops with the test.
func Anvil(t testing.TB) string {
	t.Helper()
	cmd := exec.Command(anvilProgram(t), "--port", "0", "--chain-id", "31337", "--no-mining", "--order", "fifo")
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	var draining sync.WaitGroup
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		draining.Wait()
		_ = cmd.Wait() // it was killed
	})
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if addr, found := strings.CutPrefix(lines.Text(), "Listening on "); found {
			draining.Go(func() { _, _ = io.Copy(io.Discard, out) })
			return "http://" + strings.TrimSpace(addr)
		}
	}
	t.Fatal("anvil ended before it listened")
	return ""
}
