package processors

import (
	"testing"
	"time"
)

func TestProcessorsFollowWhatIsUsed(t *testing.T) {
	n := newNeed(8)
	for _, step := range []struct {
		name      string
		used      float64
		delay     time.Duration
		hurry     bool
		intervals int
		want      int
	}{
		{"as few as needed, at once", 1.5, 0, false, 1, 3},
		{"and no fewer", 1.5, 0, false, trial, 3},
		{"never fewer than one", 0, 0, false, trial, 1},
		{"below the comfortable share", 0.6, 0, false, 5 * trial, 1},
		{"above it, at once", 0.7, 0, false, 1, 2},
		{"as many as needed, at once", 2.5, 0, false, 1, 4},
		{"never more than there are", 9, 0, false, 1, 8},
		{"one again", 0.1, 0, false, 2 * trial, 1},
		{"a short delay changes nothing", 0.1, late - 1, false, 1, 1},
		{"all if goroutines wait", 0.1, late, false, 1, 8},
		{"one as soon as they no longer do", 0.1, 0, false, 1, 1},
		{"all in a hurry", 0.1, 0, true, 3, 8},
		{"and for a while after it", 0.1, 0, false, afterHurry, 8},
		{"but not for longer", 0.1, 0, false, 1, 1},
	} {
		got := 0
		for range step.intervals {
			got = n.after(step.used, step.delay, step.hurry)
		}
		if got != step.want {
			t.Fatalf("%s: %d processors, want %d", step.name, got, step.want)
		}
	}
}

// workload is how many processors a process uses if it has one, and if it has more.
type workload struct{ alone, shared float64 }

// run returns in how many of these intervals the process had a single processor.
func (w workload) run(n *need, intervals int) (alone int) {
	for range intervals {
		used := w.shared
		if n.now == 1 {
			used = w.alone
			alone++
		}
		n.after(used, 0, false)
	}
	return alone
}

func TestWakingThreadsDoesNotKeepASecondProcessor(t *testing.T) {
	n := newNeed(2)
	if got := (workload{alone: 0.45, shared: 0.7}).run(&n, 100); got != 99 {
		t.Errorf("one processor in %d of 100 intervals, want all but the first", got)
	}
}

func TestFailedTrialsBecomeRare(t *testing.T) {
	n, tooMuch := newNeed(2), workload{alone: 0.75, shared: 0.8}
	tooMuch.run(&n, 100)
	if got := tooMuch.run(&n, 10*(maxPatience+1)); got != 10 {
		t.Errorf("%d trials, want 10", got)
	}
	(workload{alone: 0.3, shared: 0.4}).run(&n, maxPatience+trial+1)
	n.after(0.3, late, false)
	if got := n.after(0.4, 0, false); got != 1 {
		t.Errorf("%d processors after a successful trial and one delay, want 1", got)
	}
}

func TestReductionCoversTheBusiestInterval(t *testing.T) {
	n := newNeed(8)
	n.patience = 4
	for i, step := range []struct {
		used float64
		want int
	}{{1, 8}, {5, 8}, {1, 8}, {2.5, 8}, {1, 8}, {1, 4}} {
		if got := n.after(step.used, 0, false); got != step.want {
			t.Fatalf("interval %d: %d processors, want %d", i, got, step.want)
		}
	}
}
