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
		intervals int
		want      int
	}{
		{"a short pause changes nothing", 0.2, 0, minPatience - 1, 8},
		{"more after a pause", 5.1, 0, 1, 8},
		{"as few as needed after a calm second", 1.5, 0, minPatience, 3},
		{"and no fewer", 1.5, 0, 3 * minPatience, 3},
		{"never fewer than one", 0, 0, 3 * minPatience, 1},
		{"below the comfortable share", 0.6, 0, 5 * minPatience, 1},
		{"above it for a moment", 0.8, 0, 1, 1},
		{"below it again", 0.6, 0, 1, 1},
		{"above it twice in a row", 0.7, 0, 2, 2},
		{"one after a calm second", 0.1, 0, 3 * minPatience, 1},
		{"far above it, at once", 0.9, 0, 1, 2},
		{"as many as needed, at once", 2.5, 0, 1, 4},
		{"never more than there are", 9, 0, 1, 8},
		{"one again", 0.1, 0, 3 * minPatience, 1},
		{"a short delay changes nothing", 0.1, late - 1, 2, 1},
		{"nor does a single longer one", 0.1, veryLate - 1, 1, 1},
		{"all if goroutines wait again", 0.1, late, 1, 8},
		{"three after calm seconds", 1.5, 0, maxPatience + trial, 3},
		{"from several, all at the first delay", 1.5, late, 1, 8},
		{"one after calm seconds", 0.1, 0, maxPatience + trial, 1},
		{"all at once after a long delay", 0.1, veryLate, 1, 8},
	} {
		got := 0
		for range step.intervals {
			got = n.after(step.used, step.delay)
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
		n.after(used, 0)
	}
	return alone
}

func TestWakingThreadsDoesNotKeepASecondProcessor(t *testing.T) {
	n := newNeed(2)
	if got := (workload{alone: 0.45, shared: 0.7}).run(&n, 100); got != 100-minPatience {
		t.Errorf("one processor in %d of 100 intervals, want all after the first second", got)
	}
}

func TestFailedTrialsBecomeRare(t *testing.T) {
	n, tooMuch := newNeed(2), workload{alone: 0.75, shared: 0.8}
	tooMuch.run(&n, 3*maxPatience)
	if got := tooMuch.run(&n, 10*(maxPatience+1)); got != 10 {
		t.Errorf("%d trials, want 10", got)
	}
	(workload{alone: 0.3, shared: 0.4}).run(&n, maxPatience+trial+1)
	n.after(0.3, veryLate)
	if got := (workload{alone: 0.3, shared: 0.4}).run(&n, minPatience+1); got != 1 {
		t.Errorf("after a successful trial and one delay: one processor in %d intervals, want 1", got)
	}
}

func TestReductionCoversTheBusiestInterval(t *testing.T) {
	n := newNeed(8)
	n.patience = 4
	for i, step := range []struct {
		used float64
		want int
	}{{1, 8}, {5, 8}, {1, 8}, {2.5, 8}, {1, 8}, {1, 4}} {
		if got := n.after(step.used, 0); got != step.want {
			t.Fatalf("interval %d: %d processors, want %d", i, got, step.want)
		}
	}
}

// The intervals come from a peak of bench-viewers.
func TestCalmMomentsInAPeakDoNotCostAProcessor(t *testing.T) {
	n := newNeed(2)
	for i, m := range []struct {
		used        float64
		delayMillis int
	}{{0.82, 2}, {0.47, 8}, {0.63, 5}, {0.77, 3}, {0.49, 4}, {0.45, 10}, {0.86, 7}, {0.81, 1}, {0.93, 3}, {0.82, 8}, {0.39, 0}, {0.46, 4}} {
		if got := n.after(m.used, time.Duration(m.delayMillis)*time.Millisecond); got != 2 {
			t.Fatalf("interval %d: %d processors, want 2", i, got)
		}
	}
}
