package sandbox

import (
	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/origin/media/sandbox/seccomp"
)

// allowedHere are calls that have another name on this architecture.
var allowedHere = []uintptr{unix.SYS_FSTATAT, unix.SYS_RENAMEAT, unix.SYS_GETRLIMIT}

func openHere() []seccomp.Rule { return nil }
