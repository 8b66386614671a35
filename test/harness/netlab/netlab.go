// Package netlab makes machines for tests: network namespaces on one bridge, which can be cut off from each
// other. The test itself is on the bridge. It must run in network and mount namespaces of its own, which
// test/faults/origins/run.sh makes, so that nothing is left behind.
package netlab

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"

	"golang.org/x/sys/unix"
)

// network has the addresses of all machines. Driver is the test's own.
const (
	network = "10.88.0."
	Driver  = network + "1"
)

// Host is a machine.
type Host struct {
	Name string // of its namespace; empty for the one of the test
	Addr string
}

// Loopback is for servers that need no machine of their own.
var Loopback = Host{Addr: "127.0.0.1"}

// Start makes the bridge.
func Start() error {
	return run("", "ip", "-batch", "-").with(`link set lo up
link add br0 type bridge
addr add ` + Driver + `/24 dev br0
link set br0 up`)
}

// New makes a machine. The number, from 2 to 254, is the end of its address.
func New(name string, number int) (Host, error) {
	h := Host{name, fmt.Sprint(network, number)}
	err := run("", "ip", "-batch", "-").with(fmt.Sprintf(`netns add %[1]s
link add v-%[1]s type veth peer name eth0 netns %[1]s
link set v-%[1]s master br0 up
`, name))
	if err == nil {
		err = run(name, "ip", "-batch", "-").with(fmt.Sprintf("addr add %s/24 dev eth0\nlink set eth0 up\nlink set lo up\n", h.Addr))
	}
	if err == nil {
		err = run(name, "nft", "-f", "-").with("table inet lab { chain in { type filter hook input priority 0; }; chain out { type filter hook output priority 0; }; }")
	}
	return h, err
}

// Cut drops all packets between the machine and others, or the whole network without any. They are not told.
func (h Host) Cut(from ...Host) error {
	rules := ""
	for _, o := range from {
		rules += fmt.Sprintf("add rule inet lab in ip saddr %[1]s drop\nadd rule inet lab out ip daddr %[1]s drop\n", o.Addr)
	}
	if len(from) == 0 {
		rules = "add rule inet lab in iifname eth0 drop\nadd rule inet lab out oifname eth0 drop\n"
	}
	return run(h.Name, "nft", "-f", "-").with(rules)
}

// Mend ends all cuts of the machine.
func (h Host) Mend() error {
	return run(h.Name, "nft", "-f", "-").with("flush chain inet lab in\nflush chain inet lab out\n")
}

// Start starts a process on the machine.
func (h Host) Start(cmd *exec.Cmd) error {
	if h.Name == "" {
		return cmd.Start()
	}
	return h.inside(cmd.Start)
}

// inside calls fn on a thread in the machine's namespace, which processes inherit.
func (h Host) inside(fn func() error) error {
	there, err := os.Open("/run/netns/" + h.Name)
	if err != nil {
		return err
	}
	defer there.Close()
	runtime.LockOSThread()
	here, err := os.Open(fmt.Sprintf("/proc/self/task/%d/ns/net", unix.Gettid()))
	if err != nil {
		runtime.UnlockOSThread()
		return err
	}
	defer here.Close()
	if err := unix.Setns(int(there.Fd()), unix.CLONE_NEWNET); err != nil {
		runtime.UnlockOSThread()
		return fmt.Errorf("enter %s: %w", h.Name, err)
	}
	err = fn()
	if back := unix.Setns(int(here.Fd()), unix.CLONE_NEWNET); back != nil {
		return errors.Join(err, back) // the thread stays locked, and ends with its goroutine
	}
	runtime.UnlockOSThread()
	return err
}

// command is a program that reads its commands from standard input.
type command []string

func run(namespace string, args ...string) command {
	if namespace == "" {
		return args
	}
	return append([]string{"ip", "netns", "exec", namespace}, args...)
}

func (c command) with(input string) error {
	cmd := exec.Command(c[0], c[1:]...)
	cmd.Stdin = strings.NewReader(input)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", strings.Join(c, " "), err, bytes.TrimSpace(out))
	}
	return nil
}
