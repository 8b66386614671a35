package rpctest

import (
	"bufio"
	"io"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"testing"
)

// Anvil starts the anvil that contracts/install.sh installs, and returns its URL. It has the chain id 31337, mines
// only on request and in the order of arrival, and stops with the test.
func Anvil(t testing.TB) string {
	t.Helper()
	_, thisFile, _, _ := runtime.Caller(0)
	binary := filepath.Join(filepath.Dir(thisFile), "../../../contracts/node_modules/@foundry-rs",
		"anvil-"+runtime.GOOS+"-"+runtime.GOARCH, "bin/anvil")
	cmd := exec.Command(binary, "--port", "0", "--chain-id", "31337", "--no-mining", "--order", "fifo")
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatalf("%v (run contracts/install.sh first)", err)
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
