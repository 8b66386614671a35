// Container runs a command as Docker does by default, without Docker: with its own namespaces,
// Docker's capabilities, masked /proc and system call profile, which forbids further namespaces.
//
//	container [-user 1000] [-data DIR] ROOT COMMAND [ARG...]
//
// ROOT is a directory with a root file system, or / for this machine's. It is not changed. DIR is
// writable at /mnt. Needs root. The only network is loopback.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/origin/media/sandbox/seccomp"
)

// insideVar is set in the process that already is inside the namespaces.
const insideVar = "STREAMGATE_TEST_INSIDE"

func main() {
	user := flag.Int("user", 0, "user and group of the command")
	data := flag.String("data", "", "directory that is writable at /mnt")
	flag.Parse()
	if flag.NArg() < 2 {
		flag.Usage()
		os.Exit(2)
	}
	var err error
	if os.Getenv(insideVar) == "" {
		err = start()
	} else {
		err = inside(flag.Arg(0), *data, *user, flag.Args()[1:])
	}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		os.Exit(exit.ExitCode())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "container:", err)
		os.Exit(125)
	}
}

// start runs this program again as the first process of the namespaces. When either process ends,
// all processes inside end.
func start() error {
	runtime.LockOSThread() // Pdeathsig depends on the thread
	cmd := exec.Command("/proc/self/exe", os.Args[1:]...)
	cmd.Env = append(os.Environ(), insideVar+"=yes")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL,
		Cloneflags: syscall.CLONE_NEWPID | syscall.CLONE_NEWNS | syscall.CLONE_NEWNET | syscall.CLONE_NEWIPC | syscall.CLONE_NEWUTS}
	return cmd.Run()
}

// inside sets up the container for this thread and executes the command.
func inside(root, data string, user int, line []string) error {
	runtime.LockOSThread()
	if err := world(root, data); err != nil {
		return err
	}
	if err := loopback(); err != nil {
		return err
	}
	path, err := exec.LookPath(line[0])
	if err != nil {
		return err
	}
	rules, otherwise, err := profile()
	if err != nil {
		return err
	}
	filter, err := seccomp.Compile(rules, otherwise)
	if err != nil {
		return err
	}
	for c := uintptr(0); c <= unix.CAP_LAST_CAP; c++ {
		if capabilities&(1<<c) == 0 {
			if err := unix.Prctl(unix.PR_CAPBSET_DROP, c, 0, 0, 0); err != nil {
				return fmt.Errorf("drop capability %d: %w", c, err)
			}
		}
	}
	if err := seccomp.Install(filter); err != nil {
		return err
	}
	if err := become(user); err != nil {
		return err
	}
	env := []string{"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/tmp", "HOSTNAME=container", "USER=" + strconv.Itoa(user)}
	return fmt.Errorf("execute %s: %w", path, syscall.Exec(path, line, env))
}

// become switches to the user's IDs and the remaining capabilities. It uses raw system calls,
// because the other threads of this process end anyway.
func become(user int) error {
	id := uintptr(user)
	for _, call := range [][4]uintptr{{unix.SYS_SETGROUPS, 0, 0, 0}, {unix.SYS_SETRESGID, id, id, id}, {unix.SYS_SETRESUID, id, id, id}} {
		if _, _, errno := unix.RawSyscall(call[0], call[1], call[2], call[3]); errno != 0 {
			return fmt.Errorf("become user %d: %w", user, errno)
		}
	}
	if user != 0 {
		return nil
	}
	head := unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}
	caps := [2]unix.CapUserData{{Effective: capabilities, Permitted: capabilities}}
	if err := unix.Capset(&head, &caps[0]); err != nil {
		return fmt.Errorf("set capabilities: %w", err)
	}
	return nil
}

// loopback enables the only network interface.
func loopback() error {
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return err
	}
	defer unix.Close(fd)
	req, err := unix.NewIfreq("lo")
	if err != nil {
		return err
	}
	req.SetUint16(unix.IFF_UP)
	if _, _, errno := unix.Syscall(unix.SYS_IOCTL, uintptr(fd), unix.SIOCSIFFLAGS, uintptr(unsafe.Pointer(req))); errno != 0 {
		return fmt.Errorf("start loopback: %w", errno)
	}
	return nil
}
