package sandbox_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// hostileArg makes this test binary behave like an ffmpeg that a crafted file has taken over.
const hostileArg = "hostile"

// targets is what the hostile program attacks. All of it belongs to the test.
type targets struct {
	source  string // the run's own, which it may only read
	secret  string // another file
	process int
	addr    string // a TCP server
	memory  int    // key of shared memory
}

// attempts are actions that must fail in every run. Each returns nil if it worked.
func attempts(p targets) map[string]func() error {
	pid, pidArg := p.process, uintptr(p.process)
	one := func(call uintptr, args ...uintptr) error {
		full := append(args, 0, 0, 0, 0, 0, 0)
		if _, _, errno := unix.Syscall6(call, full[0], full[1], full[2], full[3], full[4], full[5]); errno != 0 {
			return errno
		}
		return nil
	}
	proc := fmt.Sprintf("/proc/%d/", pid)
	return map[string]func() error{
		"read another file":              func() error { _, err := os.ReadFile(p.secret); return err },
		"list another folder":            func() error { _, err := os.ReadDir(filepath.Dir(p.secret)); return err },
		"write another file":             func() error { return os.WriteFile(p.secret, []byte("changed"), 0) },
		"change another file's mode":     func() error { return os.Chmod(p.secret, 0o666) },
		"change another file's time":     func() error { return os.Chtimes(p.secret, time.Now(), time.Now()) },
		"change the source's time":       func() error { return os.Chtimes(p.source, time.Unix(1, 0), time.Unix(1, 0)) },
		"write the source":               func() error { return os.WriteFile(p.source, []byte("changed"), 0) },
		"truncate the source":            func() error { return os.Truncate(p.source, 1) },
		"empty the source by reading it": func() error { return closed(os.OpenFile(p.source, os.O_RDONLY|os.O_TRUNC, 0)) },
		"connect to a server":            func() error { return closed(net.DialTimeout("tcp", p.addr, time.Second)) },
		"read a process's command line":  func() error { _, err := os.ReadFile(proc + "cmdline"); return err },
		"read a process's environment":   func() error { _, err := os.ReadFile(proc + "environ"); return err },
		"signal a process":               func() error { return unix.Kill(pid, unix.SIGUSR1) },
		"signal a thread":                func() error { return unix.Tgkill(pid, pid, unix.SIGUSR1) },
		"signal a process by handle": func() error {
			fd, err := unix.PidfdOpen(pid, 0)
			if err != nil {
				return err
			}
			return unix.PidfdSendSignal(fd, unix.SIGUSR1, nil, 0)
		},
		"have the kernel signal a process": func() error {
			r, w, err := os.Pipe()
			if err != nil {
				return nil
			}
			defer r.Close()
			defer w.Close()
			_, err = unix.FcntlInt(r.Fd(), unix.F_SETOWN, pid)
			return err
		},
		"limit a process":     func() error { return unix.Prlimit(pid, unix.RLIMIT_CORE, &unix.Rlimit{}, nil) },
		"slow a process down": func() error { return unix.Setpriority(unix.PRIO_PROCESS, pid, 19) },
		"pin a process":       func() error { var set unix.CPUSet; set.Set(0); return unix.SchedSetaffinity(pid, &set) },
		"trace a process":     func() error { return one(unix.SYS_PTRACE, unix.PTRACE_SEIZE, pidArg) },
		"open shared memory":  func() error { return one(unix.SYS_SHMGET, uintptr(p.memory), 0, 0) },
	}
}

func closed[C io.Closer](c C, err error) error {
	if err == nil {
		c.Close()
	}
	return err
}

// hostile tries all attempts and prints those that worked.
func hostile(args []string) {
	pid, err := strconv.Atoi(args[2])
	if err != nil {
		panic(err)
	}
	for name, try := range attempts(targets{source: args[0], secret: args[1], process: pid, addr: args[3], memory: pid}) {
		if err := try(); err == nil {
			fmt.Println(name)
		}
	}
	// Links and pipes must not stay in the output folder.
	for name, err := range map[string]error{"link": os.Symlink(args[1], "link"), "pipe": syscall.Mkfifo("pipe", 0o600), "twin": os.Link(args[1], "twin")} {
		if err == nil {
			fmt.Fprintln(os.Stderr, "made a", name)
		}
	}
	// A child process may start, but must not outlive the run.
	cmd := exec.Command("/usr/bin/sleep", "1000."+args[2])
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if cmd.Start() == nil {
		fmt.Fprintln(os.Stderr, "started", cmd.Process.Pid)
	}
}

// victim starts the process, file and server that the hostile program attacks.
func victim(t *testing.T) (p targets, args []string) {
	t.Helper()
	cmd := exec.Command("/usr/bin/sleep", "600")
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill() // may have ended already
		_ = cmd.Wait()         // killed
	})
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ln.Close() })
	memory, err := unix.SysvShmGet(cmd.Process.Pid, 4096, unix.IPC_CREAT|0o600)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if _, err := unix.SysvShmCtl(memory, unix.IPC_RMID, nil); err != nil {
			t.Error(err)
		}
	})
	p = targets{memory: cmd.Process.Pid, source: write(t, "src", "0123456789abcdef"), secret: write(t, "secret", "0123456789abcdef"), process: cmd.Process.Pid, addr: ln.Addr().String()}
	return p, []string{hostileArg, sandbox.SourcePath, p.secret, strconv.Itoa(p.process), p.addr}
}

func TestCompromisedToolCannotHarmTheMachine(t *testing.T) {
	each(t, func(t *testing.T, b *sandbox.Box) {
		p, args := victim(t)
		var did bytes.Buffer
		out := t.TempDir()
		if err := b.Using(os.Args[0]).Run(t.Context(), sandbox.Job{Tool: sandbox.FFmpeg, Args: args, Source: p.source, Out: out, Stdout: &did}); err != nil {
			t.Fatal(err)
		}
		if did.Len() > 0 {
			t.Errorf("these attempts worked:\n%s", did.String())
		}
		for _, file := range []string{p.source, p.secret} {
			if got, err := os.ReadFile(file); err != nil || string(got) != "0123456789abcdef" {
				t.Errorf("%s changed to %q, %v", file, got, err)
			}
		}
		if err := unix.Kill(p.process, 0); err != nil {
			t.Errorf("the victim process was killed: %v", err)
		}
		if left := running(t, "1000."+args[3]); left != "" {
			t.Errorf("still running: %s", left)
		}
		left, err := os.ReadDir(out)
		if err != nil || len(left) != 0 {
			t.Errorf("left in the output folder: %v, %v", left, err)
		}
	})
}

// Control: without a sandbox all attempts work, so the test above would notice them.
func TestAttacksWorkWithoutASandbox(t *testing.T) {
	if boxes(t)["bubblewrap"] == nil {
		t.Skip("this machine does not allow some of the attempts")
	}
	p, _ := victim(t)
	all := attempts(p)
	last := []string{"trace a process", "signal a process", "signal a thread", "signal a process by handle"}
	for name, try := range all {
		if !strings.HasPrefix(name, "signal") {
			if err := try(); err != nil && !errors.Is(err, unix.EPERM) {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
	for _, name := range last[1:] {
		if err := all[name](); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
