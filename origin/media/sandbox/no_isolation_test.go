package sandbox_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/origin/media/sandbox/seccomp"
)

// oldVar makes this test binary a program in a container of Docker 20. With "enter" it sets up the container's restrictions, with
// "ask" it tries to make a sandbox.
const oldVar = "STREAMGATE_TEST_SANDBOX_OLD"

// old forbids what Docker 20 forbids: namespaces and Landlock.
func old() error {
	if os.Getenv(oldVar) == "ask" {
		b, err := sandbox.New(context.Background(), sandbox.NewMetrics(nil))
		if err == nil {
			return fmt.Errorf("unexpected isolation: %s", b.Isolation())
		}
		fmt.Println(err)
		return nil
	}
	runtime.LockOSThread()
	no := seccomp.Refuse(unix.EPERM)
	rules := []seccomp.Rule{{Call: unix.SYS_UNSHARE, Do: no}, {Call: unix.SYS_LANDLOCK_CREATE_RULESET, Do: no}, {Call: unix.SYS_CLONE3, Do: seccomp.Refuse(unix.ENOSYS)}}
	for _, ns := range []uint64{unix.CLONE_NEWUSER, unix.CLONE_NEWNS, unix.CLONE_NEWPID, unix.CLONE_NEWNET} {
		rules = append(rules, seccomp.Rule{Call: unix.SYS_CLONE, Checks: []seccomp.Check{{Arg: 0, Mask: ns, Want: ns}}, Do: no})
	}
	filter, err := seccomp.Compile(rules, seccomp.Allow)
	if err != nil {
		return err
	}
	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		return err
	}
	if err := seccomp.Install(filter); err != nil {
		return err
	}
	if err := os.Setenv(oldVar, "ask"); err != nil {
		return err
	}
	return syscall.Exec("/proc/self/exe", os.Args, os.Environ())
}

func TestErrorWithoutAnyIsolationNamesTheRemedy(t *testing.T) {
	boxes(t)
	cmd := exec.CommandContext(t.Context(), os.Args[0])
	cmd.Env = append(os.Environ(), oldVar+"=enter")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for _, want := range []string{sandbox.Remedy, string(sandbox.Bubblewrap) + ": ", string(sandbox.Landlock) + ": "} {
		if !strings.Contains(string(out), want) {
			t.Errorf("%q is missing in:\n%s", want, out)
		}
	}
	t.Logf("%s", out)
}
