package openingnight

import (
	"fmt"
	"os"
	"slices"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/test/harness/tier"
)

// What a buyer puts up with. They are judged only with TIMED=yes.
const (
	passWaitLimit = time.Minute
	gapLimit      = 15 * time.Second
)

// report prints how long buyers waited for their pass, and the longest gaps in their pictures.
func (n *night) report(screens map[string]screen) {
	var waits []time.Duration
	viewers, gaps := []string{"parts", "segments"}, map[string][]gap{}
	for _, b := range n.simulated {
		seen := b.now()
		waits = append(waits, seen.passWait)
		gaps[b.kind()] = append(gaps[b.kind()], seen.gaps...)
	}
	for _, b := range n.browsers {
		waits = append(waits, b.passWait)
		viewers = append(viewers, b.engine)
		gaps[b.engine] = screens[b.engine].gaps()
	}

	var longestGap time.Duration
	var where string
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprint(table, "\nlongest gap, in seconds")
	for _, viewer := range viewers {
		fmt.Fprintf(table, "\t%s", viewer)
	}
	for _, p := range n.phases[slices.IndexFunc(n.phases, func(p phase) bool { return p.name == "the show starts" }):] {
		fmt.Fprintf(table, "\n%s", p.name)
		for _, viewer := range viewers {
			longest := n.longestIn(p, gaps[viewer])
			fmt.Fprintf(table, "\t%.1f", longest.Seconds())
			if longest > longestGap {
				longestGap, where = longest, viewer+", when "+p.name
			}
		}
	}
	fmt.Fprint(table, "\n\n")
	n.must(table.Flush())

	slices.Sort(waits)
	longestWait := waits[len(waits)-1]
	fmt.Printf("longest wait for a pass:  %.1f s (median %.1f s)\n", longestWait.Seconds(), waits[len(waits)/2].Seconds())
	fmt.Printf("longest gap in a picture: %.1f s (%s)\n", longestGap.Seconds(), where)
	fmt.Printf("calls that the providers refused: %d\n\n", n.providers[0].Refused()+n.providers[1].Refused())
	tier.Within(n.t, "the longest wait for a pass", longestWait, passWaitLimit)
	tier.Within(n.t, "the longest gap", longestGap, gapLimit)
}

// longestIn returns the longest of the gaps that ended in a phase.
func (n *night) longestIn(p phase, gaps []gap) (longest time.Duration) {
	next := slices.Index(n.phases, p) + 1
	for _, g := range gaps {
		endedLater := next < len(n.phases) && g.to.After(n.phases[next].began)
		if g.to.After(p.began) && !endedLater {
			longest = max(longest, g.length())
		}
	}
	return longest
}
