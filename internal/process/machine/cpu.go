package machine

import (
	"math"
	"os"
	"path/filepath"
	"strconv"
	"time"
)

// CPUQuota returns the lowest CPU limit of this process's control groups, in CPUs: 0.5 is half of one.
// 0 means no limit.
func CPUQuota() float64 {
	lowest := 0.0
	apply := func(content [][]byte) {
		if q := quota(content); q > 0 && (lowest == 0 || q < lowest) {
			lowest = q
		}
	}
	groups("", func(dir string) { apply(fields(filepath.Join(dir, "cpu.max"))) })
	groups("cpu", func(dir string) {
		apply(append(fields(filepath.Join(dir, "cpu.cfs_quota_us")), fields(filepath.Join(dir, "cpu.cfs_period_us"))...))
	})
	return lowest
}

// quota parses the CPU time and the period in microseconds. "max" and -1 mean no limit.
func quota(content [][]byte) float64 {
	if len(content) != 2 {
		return 0
	}
	share, err := strconv.ParseFloat(string(content[0]), 64)
	if err != nil {
		return 0
	}
	period, err := strconv.ParseFloat(string(content[1]), 64)
	if q := share / period; err == nil && q > 0 && !math.IsInf(q, 0) {
		return q
	}
	return 0
}

// CPUWait returns how long the threads of this process have waited for a CPU, in total: because
// other processes used it, or because the quota was exhausted. Only running threads count, so the
// value may fall.
func CPUWait() time.Duration { return waited("/proc/self/task") }

func waited(tasks string) (all time.Duration) {
	threads, _ := os.ReadDir(tasks) // none if the folder does not exist
	for _, t := range threads {
		// Nanoseconds running, nanoseconds waiting, number of time slices (Documentation/scheduler/sched-stats).
		if f := fields(filepath.Join(tasks, t.Name(), "schedstat")); len(f) > 1 {
			ns, _ := strconv.ParseInt(string(f[1]), 10, 64)
			all += time.Duration(ns)
		}
	}
	return all
}
