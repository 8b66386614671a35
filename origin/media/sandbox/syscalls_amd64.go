package sandbox

import (
	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/origin/media/sandbox/seccomp"
)

// allowedHere are older calls that other architectures do not have.
var allowedHere = []uintptr{
	unix.SYS_NEWFSTATAT, unix.SYS_STAT, unix.SYS_LSTAT, unix.SYS_ACCESS, unix.SYS_READLINK, unix.SYS_GETDENTS, unix.SYS_MKDIR, unix.SYS_RMDIR, unix.SYS_UNLINK, unix.SYS_RENAME, unix.SYS_RENAMEAT,
	unix.SYS_DUP2, unix.SYS_PIPE, unix.SYS_POLL, unix.SYS_SELECT, unix.SYS_EPOLL_CREATE, unix.SYS_EPOLL_WAIT, unix.SYS_TIME, unix.SYS_GETRLIMIT, unix.SYS_ARCH_PRCTL,
}

func openHere() []seccomp.Rule { return open(unix.SYS_OPEN, 1) }
