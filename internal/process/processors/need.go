package processors

import (
	"math"
	"time"
)

const (
	// comfortable is the share of its processors that a process may use. Above it, it gets another.
	comfortable = 0.65
	// onOne estimates the CPU time on a single processor, relative to that on several. Without it, the
	// overhead of threads that wake each other could keep a process from ever going back to one.
	onOne = 0.75
	// late is the 95th percentile of the scheduling delay at which a process gets all processors,
	// whatever it uses: the only one may be waiting for a disk. It allows for the 2 ms that an edge on
	// a single processor pauses on purpose.
	late = 7 * time.Millisecond
	// On a single processor, one interval above comfortable or late is ignored unless it reaches saturated or
	// veryLate. Such spikes are common on virtual machines, and a second processor makes the same work more
	// expensive for at least a second.
	saturated = 0.85
	veryLate  = 20 * time.Millisecond
	// trial is for how many intervals fewer processors must be enough to count as a success.
	trial = 10
	// minPatience and maxPatience limit need.patience, in intervals. An edge that is behind has single
	// intervals that look calm, and must not lose a processor for them.
	minPatience = 10
	maxPatience = 80
)

// need decides how many processors a process needs.
type need struct {
	now, most int
	// patience is for how many intervals in a row fewer processors must be enough before the process
	// gives some back. It doubles with each failed trial.
	patience int
	calm     int  // intervals in a row in which fewer were enough
	peak     int  // most processors needed in any of these intervals
	strained bool // the last interval was too much for a single processor
	onTrial  int  // intervals until the last reduction counts as a success
}

func newNeed(most int) need { return need{now: most, most: most, patience: minPatience} }

// after returns the number after an interval in which the process used so many processors, and its
// goroutines waited so long for one.
func (n *need) after(used float64, delay time.Duration) int {
	enough := n.enough(used, delay)
	n.strained = used > comfortable || delay >= late
	n.judgeTrial(enough)
	if enough >= n.now {
		n.now, n.calm, n.peak = enough, 0, 0
		return n.now
	}
	n.calm, n.peak = n.calm+1, max(n.peak, enough)
	if n.calm >= n.patience {
		n.now, n.calm, n.peak, n.onTrial = n.peak, 0, 0, trial
	}
	return n.now
}

// enough returns how many processors would have been enough in an interval.
func (n *need) enough(used float64, delay time.Duration) int {
	switch {
	case n.now == 1 && !n.strained && used < saturated && delay < veryLate:
		return 1
	case delay >= late:
		return n.most
	case n.now > 1 && used*onOne <= comfortable:
		return 1
	}
	return min(max(int(math.Ceil(used/comfortable)), 1), n.most)
}

// judgeTrial adapts the patience once it is known whether the last reduction was right.
func (n *need) judgeTrial(enough int) {
	switch {
	case n.onTrial == 0:
	case enough > n.now:
		n.onTrial, n.patience = 0, min(2*n.patience, maxPatience)
	case n.onTrial == 1:
		n.onTrial, n.patience = 0, minPatience
	default:
		n.onTrial--
	}
}
