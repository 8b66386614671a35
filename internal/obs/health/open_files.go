package health

import (
	"context"
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/process/sharedtick"
)

const (
	filesEvery = 2 * time.Second
	// filesShare is the part of the limit above which the node accepts no new viewers, because
	// they need sockets and the databases must still be able to open files.
	filesShare = 0.9
)

// Files counts the open files and sockets of this process.
type Files struct{ open, limit atomic.Int64 }

// Run counts them until ctx ends.
func (f *Files) Run(ctx context.Context) error {
	tick := sharedtick.Ticker(filesEvery)
	defer tick.Stop()
	for {
		f.look()
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

func (f *Files) look() {
	open, err := countOpenFiles()
	var lim unix.Rlimit
	if err != nil || unix.Getrlimit(unix.RLIMIT_NOFILE, &lim) != nil {
		return // no /proc, so the check is disabled
	}
	f.open.Store(open)
	f.limit.Store(int64(min(lim.Cur, 1<<40)))
}

// Check reports that the limit is near.
func (f *Files) Check() []Reason {
	open, limit := f.open.Load(), f.limit.Load()
	if limit == 0 || float64(open) < filesShare*float64(limit) {
		return nil
	}
	return []Reason{{Code: "files-near-limit", Says: fmt.Sprintf("%d files and sockets are open, limit %d", open, limit),
		Fix: "Raise the limit (LimitNOFILE, ulimit -n) or add edges"}}
}

// countOpenFiles returns the number of the process's file descriptors.
func countOpenFiles() (int64, error) {
	const fds = "/proc/self/fd"
	if info, err := os.Stat(fds); err == nil && info.Size() > 0 { // since Linux 6.2, the size is the count
		return info.Size(), nil
	}
	dir, err := os.Open(fds)
	if err != nil {
		return 0, err
	}
	defer dir.Close()
	names, err := dir.Readdirnames(-1)
	return int64(len(names) - 1), err // without dir itself
}
