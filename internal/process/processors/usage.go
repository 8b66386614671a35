package processors

import (
	"cmp"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/process/machine"
)

// full is GOMAXPROCS without the effect of a Follower; 0 if that has none.
var full atomic.Int64

// Available returns how many processors this process may use: 0.5 is half of one.
func Available() float64 {
	n := float64(cmp.Or(int(full.Load()), runtime.GOMAXPROCS(0)))
	if q := machine.CPUQuota(); q > 0 { // GOMAXPROCS is the quota rounded up, at least 2
		return min(n, q)
	}
	return n
}

// Used returns the processor time that this process has used since it started.
func Used() time.Duration {
	var u syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_SELF, &u) != nil {
		return 0
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
