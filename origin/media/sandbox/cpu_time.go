package sandbox

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

const (
	// clockTick is the unit of times in /proc, USER_HZ.
	clockTick = 10 * time.Millisecond
	// maxTree limits the processes that cpuOfTree reads. A run has three, unless its tool is compromised.
	maxTree = 16
)

// reached reports whether a run has used up its CPU time. The kernel applies the limit to a time that it samples, which
// differs a little from the one that it reports.
func reached(cpu, limit time.Duration) bool { return cpu >= limit-limit/5 }

// cpuOfTree returns the CPU time of a running process and its descendants, as far as /proc shows them.
func cpuOfTree(root int) (cpu time.Duration) {
	pids := []string{strconv.Itoa(root)}
	for i := 0; i < len(pids) && i < maxTree; i++ {
		stat, err := os.ReadFile("/proc/" + pids[i] + "/stat")
		if err != nil {
			continue // it has ended
		}
		// proc_pid_stat(5): fields 14 to 17 are utime, stime, cutime and cstime. Field 2 ends with the last ")".
		if fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:])); len(fields) >= 15 {
			for _, field := range fields[11:15] {
				ticks, _ := strconv.ParseInt(field, 10, 64)
				cpu += time.Duration(ticks) * clockTick
			}
		}
		children, _ := os.ReadFile(fmt.Sprintf("/proc/%s/task/%[1]s/children", pids[i])) // some kernels lack the file
		pids = append(pids, strings.Fields(string(children))...)
	}
	return cpu
}
