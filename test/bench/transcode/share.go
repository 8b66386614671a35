package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	// groups is where cgroup v1 limits processor time.
	groups = "/sys/fs/cgroup/cpu"
	// period is the time in which a group gets its share. With a short one, a worker that has used up its share still answers soon.
	period = 20 * time.Millisecond
	// emptyWithin is how long the last processes of a group may need to end.
	emptyWithin = 10 * time.Second
)

// group is the folder of a cgroup.
type group string

// limitCPU creates a cgroup whose processes together get a share of one processor.
func limitCPU(share float64) (group, error) {
	dir, err := os.MkdirTemp(groups, "streamgate-bench-")
	if err != nil {
		return "", fmt.Errorf("cannot limit processor time, which needs cgroup version 1: %w", err)
	}
	g := group(dir)
	err = errors.Join(g.set("cpu.cfs_period_us", period), g.set("cpu.cfs_quota_us", time.Duration(share*float64(period))))
	if err != nil {
		return "", errors.Join(err, g.remove())
	}
	return g, nil
}

func (g group) set(file string, v time.Duration) error {
	return os.WriteFile(filepath.Join(string(g), file), []byte(strconv.FormatInt(v.Microseconds(), 10)), 0o644)
}

// remove deletes the group once its processes have ended.
func (g group) remove() error {
	return wait.Within(context.Background(), emptyWithin, "empty cgroup", func(context.Context) error { return os.Remove(string(g)) })
}
