package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"
	"time"
)

const slowestShown = 20

// report prints the slowest tests, the table of steps, and what has failed. It counts steps, not tests.
func report(w io.Writer, p *plan, took time.Duration) {
	printSlowest(w, p.steps)
	printSteps(w, p.all(), took)

	count := map[result]int{}
	for _, s := range p.all() {
		count[s.Result]++
		switch s.Result {
		case failed:
			fmt.Fprintf(w, "FAILED: %s\n", s)
		case flaky:
			fmt.Fprintf(w, "FLAKE: %s passed only on retry\n", s)
		}
		for _, test := range s.Failures {
			fmt.Fprintf(w, "  %s\n", test)
		}
	}
	fmt.Fprintf(w, "steps: %d passed, %d failed, %d skipped\n", count[passed]+count[flaky], count[failed], count[notRun])
}

func printSlowest(w io.Writer, steps []*step) {
	var tests []testTime
	for _, s := range steps {
		for _, t := range s.Tests {
			tests = append(tests, testTime{s.String() + ": " + t.Name, t.Took})
		}
	}
	if len(tests) == 0 {
		return
	}

	slices.SortStableFunc(tests, func(a, b testTime) int { return cmp.Compare(b.Took, a.Took) })
	fmt.Fprintf(w, "\nThe slowest of %d tests:\n", len(tests))
	for _, t := range tests[:min(len(tests), slowestShown)] {
		fmt.Fprintf(w, "%7.1f s  %s\n", t.Took.Seconds(), t.Name)
	}
}

func printSteps(out io.Writer, steps []*step, took time.Duration) {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	defer w.Flush()

	const row = "%s\t%6s\t%6s\t%s\n"
	fmt.Fprintf(w, "\n"+row, "step", "wall", "CPU", "result")
	var cpu time.Duration
	for _, s := range steps {
		fmt.Fprintf(w, row, s, clock(s.Wall), clock(s.CPU), s.verdict())
		if !s.resumed {
			cpu += s.CPU
		}
	}
	fmt.Fprintf(w, row+"\n", "this run", clock(took), clock(cpu), "")
}

func (s *step) verdict() string {
	if s.resumed {
		return string(s.Result) + " earlier"
	}
	return cmp.Or(string(s.Result), "skipped")
}

// clock writes a duration as minutes and seconds.
func clock(d time.Duration) string {
	seconds := int(d.Round(time.Second).Seconds())
	return fmt.Sprintf("%d:%02d", seconds/60, seconds%60)
}
