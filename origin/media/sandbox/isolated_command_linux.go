package sandbox

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// environment is the whole environment of a run.
var environment = []string{"PATH=/usr/local/bin:/usr/bin:/bin", "HOME=/tmp", "LC_ALL=C", "MALLOC_ARENA_MAX=" + heaps}

// reaper is the first process inside bubblewrap. bubblewrap exits without waiting for its own first process, so the
// kernel would not add the tool's CPU time to it; with --as-pid-1 it waits. The tool itself must not be that process,
// because it could then clear its death signal and outlive the run.
var reaper = []string{"/bin/sh", "-c", `"$@"; exit $?`, "sh"}

// command prepares the process. The caller connects its pipes.
func (b *Box) command(ctx context.Context, j Job) (*exec.Cmd, error) {
	line := append([]string{b.tools[j.Tool]}, j.Args...)
	attr := &syscall.SysProcAttr{Setsid: true, Pdeathsig: syscall.SIGKILL}
	if b.how == Bubblewrap {
		line = slices.Concat(j.Limits.prlimit(), wrap(j, line[0]), reaper, line)
		if inheritsCapabilities() {
			line = append([]string{"setpriv", "--ambient-caps=-all"}, line...)
		}
		if os.Geteuid() == 0 {
			// bubblewrap's first process waits for its second half before it sets up the death signal. If it
			// is killed in between, for example with the origin, the second half stays forever, with all its
			// open files. In a pid namespace of its own the kernel kills both. Only root can create one
			// without bubblewrap's help.
			attr.Cloneflags = syscall.CLONE_NEWPID
		}
	} else {
		for i := range line {
			line[i] = strings.ReplaceAll(line[i], SourcePath, j.Source)
		}
		spec, err := json.Marshal(confinement{Parent: os.Getpid(), Landlock: b.landlock, Source: j.Source, Out: j.Out, Limits: j.Limits})
		if err != nil {
			return nil, err
		}
		// This program, even if its file was replaced after the start.
		line = slices.Concat([]string{"/proc/self/exe", enterArg, string(spec)}, line)
	}
	cmd := exec.CommandContext(ctx, line[0], line[1:]...)
	cmd.Env, cmd.Dir, cmd.SysProcAttr = environment, "/", attr
	return cmd, nil
}

// inheritsCapabilities reports whether programs that this process starts get capabilities, such as
// that of a systemd service to open ports below 1024. bubblewrap then refuses to run.
func inheritsCapabilities() bool {
	for c := range uintptr(unix.CAP_LAST_CAP + 1) {
		if set, err := unix.PrctlRetInt(unix.PR_CAP_AMBIENT, unix.PR_CAP_AMBIENT_IS_SET, c, 0, 0); err == nil && set == 1 {
			return true
		}
	}
	return false
}

// wrap returns the bubblewrap command for an otherwise empty file system with /usr, the tool, the
// source and the output folder.
func wrap(j Job, tool string) []string {
	line := []string{"bwrap", "--unshare-all", "--as-pid-1", "--die-with-parent", "--new-session", "--clearenv", "--cap-drop", "ALL",
		"--ro-bind", "/usr", "/usr", "--symlink", "usr/bin", "/bin", "--symlink", "usr/lib", "/lib",
		"--symlink", "usr/lib64", "/lib64", "--ro-bind-try", "/etc/alternatives", "/etc/alternatives",
		"--ro-bind-try", "/etc/ld.so.cache", "/etc/ld.so.cache", "--proc", "/proc", "--dev", "/dev", "--tmpfs", "/tmp",
		"--setenv", "PATH", "/usr/local/bin:/usr/bin", "--setenv", "HOME", "/tmp", "--setenv", "LC_ALL", "C", "--setenv", "MALLOC_ARENA_MAX", heaps}
	if !strings.HasPrefix(tool, "/usr/") {
		line = append(line, "--ro-bind", tool, tool)
	}
	if j.Source != "" {
		line = append(line, "--ro-bind", j.Source, SourcePath)
	}
	if j.Out != "" {
		return append(line, "--bind", j.Out, "/out", "--chdir", "/out", "--")
	}
	return append(line, "--chdir", "/tmp", "--")
}
