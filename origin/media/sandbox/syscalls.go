//go:build amd64 || arm64

package sandbox

import (
	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/origin/media/sandbox/seccomp"
)

// Any system call that is not listed here fails with ENOSYS, as on an older kernel, so that C libraries fall back to an
// older call. The most important ones that are missing:
//
//   - socket and socketpair, and everything that reaches other processes: signals, ptrace,
//     process_vm_*, pidfds, shared memory, queues
//   - fork, vfork, wait, and clone except for threads; setsid and setpgid
//   - chmod, chown, utime, setxattr and truncate, which not every version of Landlock restricts
//   - memfd_create, whose memory no limit covers
//   - mounts, namespaces, io_uring, bpf, perf, keys, clocks, other processes' resource limits

// allowed are the calls that are allowed with any arguments, on every architecture.
var allowed = []uintptr{
	unix.SYS_FUTEX, unix.SYS_READ, unix.SYS_WRITE, unix.SYS_MMAP, unix.SYS_MPROTECT, unix.SYS_MUNMAP, unix.SYS_MREMAP, unix.SYS_MADVISE, unix.SYS_BRK,
	unix.SYS_CLOSE, unix.SYS_LSEEK, unix.SYS_PREAD64, unix.SYS_PWRITE64, unix.SYS_READV, unix.SYS_WRITEV, unix.SYS_PREADV, unix.SYS_PWRITEV,
	unix.SYS_FSTAT, unix.SYS_STATX, unix.SYS_STATFS, unix.SYS_FSTATFS, unix.SYS_GETDENTS64, unix.SYS_GETCWD, unix.SYS_READLINKAT, unix.SYS_FACCESSAT, unix.SYS_FACCESSAT2,
	unix.SYS_FTRUNCATE, unix.SYS_FALLOCATE, unix.SYS_FSYNC, unix.SYS_FDATASYNC, unix.SYS_FADVISE64,
	unix.SYS_MKDIRAT, unix.SYS_UNLINKAT, unix.SYS_RENAMEAT2,
	unix.SYS_DUP, unix.SYS_DUP3, unix.SYS_PIPE2, unix.SYS_EVENTFD2, unix.SYS_PPOLL, unix.SYS_PSELECT6, unix.SYS_EPOLL_CREATE1, unix.SYS_EPOLL_CTL, unix.SYS_EPOLL_PWAIT,
	unix.SYS_RT_SIGACTION, unix.SYS_RT_SIGPROCMASK, unix.SYS_RT_SIGRETURN, unix.SYS_RT_SIGTIMEDWAIT, unix.SYS_SIGALTSTACK, unix.SYS_RESTART_SYSCALL,
	unix.SYS_SET_ROBUST_LIST, unix.SYS_SET_TID_ADDRESS, unix.SYS_RSEQ, unix.SYS_SCHED_YIELD, unix.SYS_EXIT, unix.SYS_EXIT_GROUP,
	unix.SYS_NANOSLEEP, unix.SYS_CLOCK_NANOSLEEP, unix.SYS_CLOCK_GETTIME, unix.SYS_CLOCK_GETRES, unix.SYS_GETTIMEOFDAY, unix.SYS_TIMES,
	unix.SYS_GETPID, unix.SYS_GETTID, unix.SYS_GETUID, unix.SYS_GETEUID, unix.SYS_GETGID, unix.SYS_GETEGID, unix.SYS_GETRUSAGE, unix.SYS_GETRANDOM,
	unix.SYS_UNAME, unix.SYS_SYSINFO, unix.SYS_UMASK,
	// Landlock only lets a run execute its own program and the loader.
	unix.SYS_EXECVE,
}

// whole is the mask for an int argument.
const whole = 0xffffffff

// only allows a call if an int argument has one of these values.
func only(call uintptr, arg int, values ...uint64) (out []seccomp.Rule) {
	for _, v := range values {
		out = append(out, seccomp.Rule{Call: call, Checks: []seccomp.Check{{Arg: arg, Mask: whole, Want: v}}, Do: seccomp.Allow})
	}
	return out
}

// open allows a call that opens files, but not O_TRUNC together with O_RDONLY: Landlock restricts that only from version 3.
func open(call uintptr, flags int) []seccomp.Rule {
	is := func(mask, want uint64) seccomp.Rule {
		return seccomp.Rule{Call: call, Checks: []seccomp.Check{{Arg: flags, Mask: mask, Want: want}}, Do: seccomp.Allow}
	}
	return []seccomp.Rule{is(unix.O_TRUNC, 0), is(unix.O_ACCMODE, unix.O_WRONLY), is(unix.O_ACCMODE, unix.O_RDWR)}
}

// calls returns the rules for the process pid.
func calls(pid int) []seccomp.Rule {
	var out []seccomp.Rule
	for _, call := range append(allowed, allowedHere...) {
		out = append(out, seccomp.Rule{Call: call, Do: seccomp.Allow})
	}
	self := uint64(pid)
	for _, some := range [][]seccomp.Rule{
		open(unix.SYS_OPENAT, 2), openHere(),
		{{Call: unix.SYS_CLONE, Checks: []seccomp.Check{{Arg: 0, Mask: unix.CLONE_THREAD, Want: unix.CLONE_THREAD}}, Do: seccomp.Allow}},
		only(unix.SYS_TGKILL, 0, self), only(unix.SYS_TKILL, 0, self),
		only(unix.SYS_PRLIMIT64, 0, 0), only(unix.SYS_SCHED_GETAFFINITY, 0, 0, self),
		only(unix.SYS_PRCTL, 0, unix.PR_SET_NAME, unix.PR_GET_NAME, unix.PR_CAPBSET_READ, unix.PR_SET_VMA),
		only(unix.SYS_IOCTL, 1, unix.TCGETS, unix.TIOCGWINSZ, unix.TIOCINQ),
		// F_SETOWN is missing: with it the kernel would send signals to any process.
		only(unix.SYS_FCNTL, 1, unix.F_DUPFD, unix.F_DUPFD_CLOEXEC, unix.F_GETFD, unix.F_SETFD, unix.F_GETFL, unix.F_SETFL),
	} {
		out = append(out, some...)
	}
	return out
}
