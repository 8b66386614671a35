package harness

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

// tick is the unit of /proc/<pid>/stat: USER_HZ, 100 on every Linux.
const tick = 10 * time.Millisecond

// RSS returns the resident set size of the process in bytes.
func (p *Process) RSS() (float64, error) { return RSS(p.PID()) }

// CPU returns the user and system time of a process.
func CPU(pid int) (time.Duration, error) { return times(pid, 11, 12) } // utime and stime, the 14th and 15th

// CPUWithChildren adds the time of the children that have ended.
func CPUWithChildren(pid int) (time.Duration, error) { return times(pid, 11, 12, 13, 14) }

// times adds up fields of /proc/<pid>/stat, counted from the one after the program's name.
func times(pid int, numbers ...int) (time.Duration, error) {
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0, err
	}
	// The program's name is in parentheses and may contain any character.
	fields := bytes.Fields(b[bytes.LastIndexByte(b, ')')+1:])
	sum := time.Duration(0)
	for _, i := range numbers {
		n, err := strconv.ParseInt(string(fields[i]), 10, 64)
		if err != nil {
			return 0, err
		}
		sum += time.Duration(n) * tick
	}
	return sum, nil
}

// RSS returns the resident set size of a process in bytes.
func RSS(pid int) (float64, error) {
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return 0, err
	}
	for line := range strings.Lines(string(b)) {
		if rest, ok := strings.CutPrefix(line, "VmRSS:"); ok {
			kib, err := strconv.ParseFloat(strings.Fields(rest)[0], 64)
			return kib * 1024, err
		}
	}
	return 0, fmt.Errorf("process %d has no VmRSS", pid)
}
