package verdict

import (
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// window is how many of the last requests count. With maxFailures, it finds faults in a tenth of the requests within a
	// hundred requests, and practically never rejects a release that fails 0.05 % of them.
	window      = 200
	maxFailures = 5
	// tolerated is how many failures a window may have for a candidate to pass, and for a baseline to count as healthy.
	tolerated = 1
	// slowFrom is the duration from which a lack of CPU time can explain a failure.
	slowFrom = time.Second
)

// verdict is what a trial has found so far.
type verdict struct {
	model.Trial
	wrong bool // the failure is final
}

func waiting(reason string) verdict {
	return verdict{Trial: model.Trial{Stage: model.TrialWaiting, Reason: reason}}
}

func inconclusive(reason string) verdict {
	return verdict{Trial: model.Trial{Stage: model.TrialWaiting, Reason: reason, Inconclusive: true}}
}

func failed(reason string) verdict {
	return verdict{Trial: model.Trial{Stage: model.TrialFailed, Reason: reason}}
}

// round is the evidence of some concurrent plays.
type round struct {
	requests []model.TrialRequest
	baseline []model.TrialRequest // at an edge in service, at about the same time
	// viewers and baselineViewers count the requests of real viewers since the round before.
	viewers, baselineViewers Counts
	// starved says why slow answers prove nothing; it is empty if they do.
	starved string
	// unresponsive means that the candidate does not answer other nodes either. Whether it lacked CPU time is unknown.
	unresponsive bool
	full         bool // real viewers have filled the candidate to capacity
}

// sample is a request in the window.
type sample struct {
	round   int
	problem string
	// unexplained marks a failure of a candidate that did not respond at all. If it responds again, its machine or
	// the network had stalled.
	unexplained bool
}

// judge turns rounds into verdicts. It is a pure state machine.
type judge struct {
	need int // requests that a candidate must have answered to pass

	rounds                   int
	samples, baseline        []sample
	answered                 int // requests since the last failure that was excused
	viewers, baselineViewers tally
	excuse                   string // for that failure
	wrong                    string
}

// add returns the verdict after a round.
func (j *judge) add(r round) verdict {
	j.rounds++
	if !r.unresponsive && slices.ContainsFunc(j.samples, func(s sample) bool { return s.unexplained }) {
		j.samples = slices.DeleteFunc(j.samples, func(s sample) bool { return s.unexplained })
		j.answered, j.excuse = 0, "the node did not respond for a while"
	}
	excuse := ""
	for _, q := range r.requests {
		switch {
		case q.Wrong:
			if j.wrong == "" {
				j.wrong = q.Problem
			}
		case q.Problem != "" && r.full:
			excuse = "the edge is at capacity: " + q.Problem
		case q.Problem != "" && q.Took >= slowFrom && r.starved != "":
			excuse = r.starved + ": " + q.Problem
		default:
			j.samples = append(j.samples, sample{j.rounds, q.Problem, q.Problem != "" && r.unresponsive})
			j.answered++
		}
	}
	if excuse != "" {
		j.answered, j.excuse = 0, excuse
	}
	for _, q := range r.baseline {
		j.baseline = append(j.baseline, sample{problem: q.Problem})
	}
	j.samples, j.baseline = newest(j.samples), newest(j.baseline)
	j.viewers.add(r.viewers)
	j.baselineViewers.add(r.baselineViewers)
	return j.decide()
}

func (j *judge) decide() verdict {
	if j.wrong != "" {
		v := failed(j.wrong)
		v.wrong = true
		return v
	}
	bad := failures(j.samples)
	// One lost connection fails all plays of a round, so failures must recur.
	if len(bad) >= maxFailures && bad[0].round != bad[len(bad)-1].round {
		last := bad[len(bad)-1].problem
		if len(failures(j.baseline)) <= tolerated {
			return failed(fmt.Sprintf("%d of the last %d requests failed; the last: %s", len(bad), len(j.samples), last))
		}
		return j.restart("an edge in service fails the trial too: " + last)
	}
	if c := j.viewers.sum(); c.Errors >= maxFailures && c.Errors*window >= maxFailures*c.Requests {
		if j.baselineViewers.sum().Errors <= tolerated {
			return failed(fmt.Sprintf("%d of the last %d requests of viewers ended with an internal error", c.Errors, c.Requests))
		}
		return j.restart("viewers get internal errors from an edge in service too")
	}
	switch {
	case j.answered >= j.need && len(bad) <= tolerated:
		j.excuse = ""
		return verdict{Trial: model.Trial{Stage: model.TrialPassed}}
	case j.excuse != "":
		return inconclusive(j.excuse)
	case len(bad) > 0:
		return waiting(bad[len(bad)-1].problem)
	}
	return waiting("")
}

// restart discards the evidence after a fault that is not the candidate's. The baseline's window would otherwise recover
// first, and leave the candidate with the blame.
func (j *judge) restart(reason string) verdict {
	*j = judge{need: j.need, excuse: reason}
	return inconclusive(reason)
}

func newest(s []sample) []sample { return s[max(0, len(s)-window):] }

func failures(all []sample) (out []sample) {
	for _, s := range all {
		if s.problem != "" {
			out = append(out, s)
		}
	}
	return out
}

// Counts are requests of real viewers, and those of them that ended with an error of the edge itself.
type Counts struct{ Requests, Errors uint64 }

// since returns the increase from earlier counts, or nothing if they were reset.
func (c Counts) since(earlier Counts) Counts {
	if c.Requests < earlier.Requests || c.Errors < earlier.Errors {
		return Counts{}
	}
	return Counts{c.Requests - earlier.Requests, c.Errors - earlier.Errors}
}

// tally has the counts of as many of the last rounds as cover the window.
type tally []Counts

func (t *tally) add(c Counts) {
	if c.Requests == 0 {
		return
	}
	for *t = append(*t, c); (*t)[1:].sum().Requests >= window; {
		*t = (*t)[1:]
	}
}

func (t tally) sum() (all Counts) {
	for _, c := range t {
		all.Requests += c.Requests
		all.Errors += c.Errors
	}
	return all
}
