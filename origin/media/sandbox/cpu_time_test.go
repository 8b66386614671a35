package sandbox_test

import (
	"context"
	"errors"
	"os"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// measured runs a job and returns the CPU time that the metric shows.
func measured(ctx context.Context, t *testing.T, b *sandbox.Box, j sandbox.Job) (time.Duration, error) {
	t.Helper()
	reg := prometheus.NewRegistry()
	runErr := b.With(sandbox.NewMetrics(reg)).Run(ctx, j)
	families, err := reg.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range families {
		if f.GetName() == "streamgate_origin_media_cpu_seconds_total" {
			return time.Duration(f.GetMetric()[0].GetCounter().GetValue() * float64(time.Second)), runErr
		}
	}
	t.Fatal("no metric of the CPU time")
	return 0, nil
}

func TestRunThatReachesItsCPULimitIsCountedAndReported(t *testing.T) {
	const limit = 3 * time.Second
	eachNew(t, func(t *testing.T, b *sandbox.Box) {
		cpu, err := measured(t.Context(), t, b, sandbox.Job{Tool: sandbox.FFmpeg, Args: ffmpeg("-f", "lavfi", "-i", "testsrc2=s=1280x720", "-f", "null", "-"),
			Limits: sandbox.Limits{CPU: limit, Wall: 5 * hang}})
		var f *sandbox.Failure
		if !errors.As(err, &f) || f.Limit != "cpu" || fault.KindOf(err) != fault.TooLarge {
			t.Errorf("%v (%+v)", err, f)
		}
		if cpu < limit || cpu > 2*limit {
			t.Errorf("counted %v of CPU time, want about %v", cpu, limit)
		}
	})
}

// The kernel's limit is for each process, so only the Box's own check ends this run.
func TestCPULimitCoversAllProcessesOfARun(t *testing.T) {
	const shortSpins = `while :; do (i=0; while [ $i -lt 50000 ]; do i=$((i + 1)); done); done`
	tier.Needs(t, "bwrap")
	b := boxes(t)["bubblewrap"] // with Landlock, a tool cannot start processes
	if b == nil {
		t.Skip("bubblewrap does not work here")
	}
	if _, err := os.Stat("/proc/thread-self/children"); err != nil {
		t.Skip("this kernel does not list the children of a process")
	}
	err := b.Using("/usr/bin/sh").Run(t.Context(), sandbox.Job{Tool: sandbox.FFmpeg, Args: []string{"-c", shortSpins},
		Limits: sandbox.Limits{CPU: time.Second, Wall: hang}})
	var f *sandbox.Failure
	if !errors.As(err, &f) || f.Limit != "cpu" {
		t.Errorf("%v (%+v)", err, f)
	}
}

func TestFailureBelowTheCPULimitIsNotBlamedOnIt(t *testing.T) {
	eachNew(t, func(t *testing.T, b *sandbox.Box) {
		err := b.Using("/usr/bin/false").Run(t.Context(), sandbox.Job{Tool: sandbox.FFmpeg, Limits: sandbox.Limits{CPU: time.Second}})
		var f *sandbox.Failure
		if !errors.As(err, &f) || f.Limit != "" || f.Code != 1 {
			t.Errorf("%v (%+v)", err, f)
		}
	})
}

func TestCPUTimeOfACancelledRunIsCounted(t *testing.T) {
	// The shell reports once it has used 20 clock ticks, 0.2 s.
	const spin = `read s < /proc/self/stat || exit 7
while set -- $s; [ $((${14} + ${15})) -lt 20 ]; do read s < /proc/self/stat; done; echo used; while :; do :; done`
	tier.Needs(t, "bwrap")
	b := boxes(t)["bubblewrap"] // with Landlock, the tool is the process that is waited for
	if b == nil {
		t.Skip("bubblewrap does not work here")
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	cpu, err := measured(ctx, t, b.Using("/usr/bin/sh"), sandbox.Job{Tool: sandbox.FFmpeg, Args: []string{"-c", spin}, Stdout: writer(func([]byte) { cancel() })})
	if !errors.Is(err, context.Canceled) || cpu < 200*time.Millisecond {
		t.Errorf("counted %v, %v", cpu, err)
	}
}
