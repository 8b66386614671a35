package sandbox_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// A run is left behind only if the origin is killed at a certain short moment of its start. So the test starts many runs of a
// program that ends at once, and kills the origin several times.
const (
	atOnce = 16
	kills  = 6
	brief  = "/usr/bin/true"
)

// outVar makes this test binary an origin that only runs jobs, in the isolation that howVar names.
const (
	outVar = "STREAMGATE_TEST_SANDBOX_OUT"
	howVar = "STREAMGATE_TEST_SANDBOX_HOW"
)

func TestMain(m *testing.M) {
	sandbox.Enter()
	if len(os.Args) > 1 && os.Args[1] == hostileArg {
		hostile(os.Args[2:])
		return
	}
	if os.Getenv(oldVar) != "" {
		if err := old(); err != nil {
			fmt.Println(err)
			os.Exit(1)
		}
		return
	}
	out := os.Getenv(outVar)
	if out == "" {
		os.Exit(m.Run())
	}
	if err := runForEver(out, os.Getenv(howVar)); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func runForEver(out, how string) error {
	all, err := ways(context.Background())
	if err != nil {
		return err
	}
	b := all[how].Using(brief)
	failed := make(chan error)
	for range atOnce {
		go func() { // ends with the process
			for {
				if err := b.Run(context.Background(), sandbox.Job{Tool: sandbox.FFmpeg, Out: out, Stdout: io.Discard}); err != nil {
					failed <- err
				}
			}
		}()
	}
	fmt.Println("running")
	return <-failed
}

// An origin may be killed at any moment, even while it starts a run.
func TestKilledOriginLeavesNoProcesses(t *testing.T) {
	eachNew(t, func(t *testing.T, b *sandbox.Box) {
		if b.Isolation() == sandbox.Bubblewrap && os.Geteuid() != 0 {
			t.Skip("not root: bubblewrap may be left behind")
		}
		_, how, _ := strings.Cut(t.Name(), "/")
		out := t.TempDir()
		for range kills {
			killOrigin(t, out, strings.ReplaceAll(how, "_", " "))
		}
		if left := running(t, out); left != "" {
			t.Errorf("still running: %s", left)
		}
	})
}

func killOrigin(t *testing.T, out, how string) {
	t.Helper()
	tier.Slow(t)
	cmd := exec.CommandContext(t.Context(), os.Args[0])
	cmd.Env = append(os.Environ(), outVar+"="+out, howVar+"="+how)
	cmd.Stderr = os.Stderr
	pipe, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	if _, err := bufio.NewReader(pipe).ReadString('\n'); err != nil {
		t.Fatal(err)
	}
	time.Sleep(rand.N(200 * time.Millisecond)) // any moment
	_ = cmd.Process.Kill()                     // it runs until it is killed
	_ = cmd.Wait()                             // killed
}
