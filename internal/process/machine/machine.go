// Package machine reads the resources of the machine, its container and this process: memory, CPU
// quota, load and disk space. It returns 0 for what it cannot read.
package machine

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// Load returns the load average of the last minute.
func Load() float64 {
	f := fields("/proc/loadavg")
	if len(f) == 0 {
		return 0
	}
	load, _ := strconv.ParseFloat(string(f[0]), 64)
	return load
}

// RSS returns the resident memory of this process in bytes.
func RSS() uint64 {
	f := fields("/proc/self/statm")
	if len(f) < 2 {
		return 0
	}
	pages, _ := strconv.ParseUint(string(f[1]), 10, 64)
	return pages * uint64(os.Getpagesize())
}

// Memory returns how many bytes this process may use: the memory of the machine, or the lowest
// limit of its control groups.
func Memory() uint64 {
	var bytes uint64
	if f := fields("/proc/meminfo"); len(f) > 1 && string(f[0]) == "MemTotal:" {
		kib, _ := strconv.ParseUint(string(f[1]), 10, 64)
		bytes = kib << 10
	}
	groups("", func(dir string) { bytes = lower(bytes, fields(filepath.Join(dir, "memory.max"))) })
	groups("memory", func(dir string) { bytes = lower(bytes, fields(filepath.Join(dir, "memory.limit_in_bytes"))) })
	return bytes
}

// groups calls each for the folders of this process's control group and its parents. Controller
// names a controller of cgroup version 1; it is empty for version 2.
func groups(controller string, each func(dir string)) {
	groupsOf(fields("/proc/self/cgroup"), controller, each)
}

func groupsOf(content [][]byte, controller string, each func(dir string)) {
	for _, f := range content {
		part := strings.SplitN(string(f), ":", 3)
		if len(part) != 3 || !slices.Contains(strings.Split(part[1], ","), controller) {
			continue
		}
		// In a container, the process's own group is the root, whatever the path says.
		for dir := filepath.Clean("/" + part[2]); ; dir = filepath.Dir(dir) {
			each(filepath.Join("/sys/fs/cgroup", controller, dir))
			if dir == "/" {
				break
			}
		}
	}
}

// lower returns the lower of bytes and the limit in a group's file: a number, "max", or nothing if
// the file does not exist.
func lower(bytes uint64, content [][]byte) uint64 {
	if len(content) == 0 {
		return bytes
	}
	limit, err := strconv.ParseUint(string(content[0]), 10, 64)
	if err != nil || bytes != 0 && bytes < limit {
		return bytes
	}
	return limit
}

// DiskFree returns the free bytes on the disk of a folder.
func DiskFree(dir string) uint64 {
	var s syscall.Statfs_t
	if syscall.Statfs(dir, &s) != nil {
		return 0
	}
	return s.Bavail * uint64(s.Bsize)
}

func fields(file string) [][]byte {
	b, err := os.ReadFile(file)
	if err != nil {
		return nil
	}
	return bytes.Fields(b)
}
