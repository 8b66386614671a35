package harness

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/test/harness/wait"
)

// HoldTranscoding stops the origin's encoders where they are, so that a test can look at a video that is
// not complete yet, however fast the machine is. They continue after release, or when the test ends.
func (c *Cluster) HoldTranscoding(t testing.TB) (release func()) {
	t.Helper()
	return c.HoldEncoder(t, c.PID(t, "origin-1"), "libx264")
}

// HoldEncoder does the same for the encoders of a process whose command line has a text.
func (*Cluster) HoldEncoder(t testing.TB, origin int, text string) (release func()) {
	t.Helper()
	var held []int
	release = func() {
		for _, pid := range held {
			_ = syscall.Kill(pid, syscall.SIGCONT) // has ended if the origin gave up on it
		}
		held = nil
	}
	t.Cleanup(release)
	wait.Eventually(t, "an encoder runs", func(context.Context) error {
		for _, pid := range descendants(origin) {
			line, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
			if program, args, _ := bytes.Cut(line, []byte{0}); filepath.Base(string(program)) == "ffmpeg" && bytes.Contains(args, []byte(text)) && syscall.Kill(pid, syscall.SIGSTOP) == nil {
				held = append(held, pid)
			}
		}
		if len(held) == 0 {
			return errors.New("none")
		}
		return nil
	})
	return release
}

// descendants returns the processes that a process has started, and those that they have started.
func descendants(pid int) (all []int) {
	children, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", pid)) // fails only for a bad pattern
	for _, file := range children {
		b, _ := os.ReadFile(file) // the thread may have ended
		for _, f := range strings.Fields(string(b)) {
			if child, err := strconv.Atoi(f); err == nil {
				all = append(append(all, child), descendants(child)...)
			}
		}
	}
	return all
}
