package processors

import (
	"runtime"
	"sync/atomic"
	"time"
)

// hurry is for how long a process keeps all processors after a call of Hurry.
const hurry = 300 * time.Millisecond

var (
	start    = time.Now()
	hurryEnd atomic.Int64 // time since start
)

// Hurry gives the process all processors for a moment, because somebody may be watching without a right.
// It costs next to nothing if the process has them all, or was already told.
func Hurry() {
	now := time.Since(start)
	if n := int(full.Load()); n > 0 && time.Duration(hurryEnd.Swap(int64(now+hurry))) < now && runtime.GOMAXPROCS(0) < n {
		runtime.GOMAXPROCS(n)
	}
}

func hurrying() bool { return time.Since(start) < time.Duration(hurryEnd.Load()) }
