package machine

import (
	"strconv"
	"time"
)

// CPUWaitOf is CPUWait for another process.
func CPUWaitOf(pid int) time.Duration { return waited("/proc/" + strconv.Itoa(pid) + "/task") }
