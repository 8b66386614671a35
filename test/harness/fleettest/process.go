package fleettest

import (
	"bytes"
	"context"
	"crypto/tls"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"time"
)

// tick is the unit of /proc/<pid>/stat: USER_HZ, 100 on every Linux.
const tick = 10 * time.Millisecond

// Trust returns a TLS configuration for clients of the edges.
func (f *Fleet) Trust() *tls.Config { return f.trust() }

// RSS returns the resident set size of the node's process in bytes.
func (n *Node) RSS() (float64, error) { return rss(n.pid) }

// PID returns the process ID of the dev chain.
func (c *Chain) PID() int { return c.cmd.Process.Pid }

// CPU returns the user and system time of a process.
func CPU(pid int) (time.Duration, error) {
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0, err
	}
	// The program's name is in parentheses and may contain any character.
	fields := bytes.Fields(b[bytes.LastIndexByte(b, ')')+1:])
	sum := time.Duration(0)
	for _, i := range []int{11, 12} { // utime and stime, the 14th and 15th
		n, err := strconv.ParseInt(string(fields[i]), 10, 64)
		if err != nil {
			return 0, err
		}
		sum += time.Duration(n) * tick
	}
	return sum, nil
}

// Profile saves a profile of the node, such as "heap?gc=1" or "profile?seconds=10", to a file.
func (n *Node) Profile(ctx context.Context, what, file string, within time.Duration) error {
	b, status, err := n.admin(ctx, "/debug/pprof/"+what, within)
	if err == nil && status != http.StatusOK {
		err = fmt.Errorf("status %d: %s", status, b)
	}
	if err != nil {
		return fmt.Errorf("%s of %s: %w", what, n.Name, err)
	}
	return os.WriteFile(file, b, 0o644)
}
