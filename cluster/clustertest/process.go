// Package clustertest runs tests that need several processes: the test binary starts itself again as
// another node. Two actor transports in one process would race inside the library, and only a process
// can be killed.
//
// The TestMain of a package calls Main with its programs. A test and its programs exchange lines: a
// program reads Commands and prints with Say.
package clustertest

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/tier"
)

// Hang bounds every wait, so that a test fails instead of hanging.
const Hang = 60 * time.Second

const (
	programVar = "STREAMGATE_TEST_PROGRAM"
	configVar  = "STREAMGATE_TEST_CONFIG"
)

// Program runs in a child process until ctx ends, which is at SIGTERM.
type Program func(ctx context.Context, config []byte) error

// Main runs the tests or, in a child process, its program.
func Main(m *testing.M, programs map[string]Program) {
	name := os.Getenv(programVar)
	if name == "" {
		os.Exit(m.Run())
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	go func() {
		// The pipe closes when the test process ends. No child may survive it.
		<-commandsClosed()
		os.Exit(3)
	}()
	if err := programs[name](ctx, []byte(os.Getenv(configVar))); err != nil {
		fmt.Fprintln(os.Stderr, name, err)
		os.Exit(1)
	}
	os.Exit(0)
}

// stdin starts reading the process's standard input, once.
var stdin = sync.OnceValues(func() (chan string, chan struct{}) {
	lines, closed := make(chan string, 64), make(chan struct{})
	go func() {
		defer close(closed)
		sc := bufio.NewScanner(os.Stdin)
		for sc.Scan() {
			lines <- sc.Text()
		}
	}()
	return lines, closed
})

// Commands returns, in a program, the lines that the test sends.
func Commands() <-chan string { lines, _ := stdin(); return lines }

// RunCommands returns a service for Node.Run that calls do for each line that the test sends.
func RunCommands(do func(ctx context.Context, command string) error) func(context.Context) error {
	return func(ctx context.Context) error {
		for {
			select {
			case <-ctx.Done():
				return nil
			case c := <-Commands():
				if err := do(ctx, c); err != nil {
					return err
				}
			}
		}
	}
}

func commandsClosed() <-chan struct{} { _, closed := stdin(); return closed }

var saying sync.Mutex // guards stdout, so that lines do not mix

// Say sends v to the test, as a line of JSON. Safe for concurrent use.
func Say(v any) {
	b, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	saying.Lock()
	defer saying.Unlock()
	_, _ = os.Stdout.Write(append(b, '\n')) // fails only if the test has ended
}

// Process is a running program.
type Process struct {
	t     testing.TB
	name  string
	cmd   *exec.Cmd
	in    io.WriteCloser
	lines chan string
	done  chan struct{}
}

// Start starts a program with a config, which it receives as JSON. The process is killed when the test
// ends.
func Start(t testing.TB, program string, config any) *Process {
	t.Helper()
	tier.Slow(t)
	raw, err := json.Marshal(config)
	if err != nil {
		t.Fatal(err)
	}
	p := &Process{t: t, name: program, cmd: exec.Command(os.Args[0]), lines: make(chan string, 1<<16), done: make(chan struct{})}
	p.cmd.Env = append(os.Environ(), programVar+"="+program, configVar+"="+string(raw),
		"GORACE=halt_on_error=1") // a data race ends the child, which its test notices
	p.cmd.Stderr = os.Stderr
	if p.in, err = p.cmd.StdinPipe(); err != nil {
		t.Fatal(err)
	}
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		defer close(p.done)
		sc := bufio.NewScanner(out)
		sc.Buffer(nil, 1<<20)
		for sc.Scan() {
			p.lines <- sc.Text()
		}
		_ = p.cmd.Wait() // usually killed
	}()
	t.Cleanup(p.Kill)
	return p
}

// Send sends a command.
func (p *Process) Send(format string, args ...any) {
	p.t.Helper()
	if _, err := fmt.Fprintf(p.in, format+"\n", args...); err != nil {
		p.t.Fatalf("%s: send: %v", p.name, err)
	}
}

// Kill kills the process (SIGKILL) and waits until it has ended.
func (p *Process) Kill() {
	_ = p.cmd.Process.Kill() // may have ended already
	<-p.done
}

// Stop asks the process to end (SIGTERM) and waits until it has ended.
func (p *Process) Stop() {
	p.Signal(syscall.SIGTERM)
	select {
	case <-p.done:
	case <-time.After(Hang):
		p.t.Errorf("%s did not stop", p.name)
	}
}

// Signal sends a signal, for example SIGSTOP.
func (p *Process) Signal(s syscall.Signal) { _ = p.cmd.Process.Signal(s) }

// Expect reads the program's lines until match returns true, and returns that line. T is the type that
// the program passes to Say.
func Expect[T any](p *Process, what string, match func(T) bool) T {
	p.t.Helper()
	return ExpectWithin(p, Hang, what, match)
}

// ExpectWithin is Expect for events that the program itself may delay by half of Hang or more.
func ExpectWithin[T any](p *Process, hang time.Duration, what string, match func(T) bool) T {
	p.t.Helper()
	deadline := time.After(hang)
	for {
		var line string
		select {
		case line = <-p.lines:
		case <-p.done:
			select {
			case line = <-p.lines: // printed before the program ended
			default:
				p.t.Fatalf("%s ended before %s", p.name, what)
			}
		case <-deadline:
			p.t.Fatalf("%s: timeout while waiting for %s", p.name, what)
		}
		var v T
		if err := json.Unmarshal([]byte(line), &v); err != nil {
			p.t.Fatalf("%s printed %q: %v", p.name, line, err)
		}
		if match(v) {
			return v
		}
	}
}
