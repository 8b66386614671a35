package reach

import (
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/cluster/steering"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// fall and rise are how many checks in a row must fail or succeed until an edge counts as down, or as
	// up again.
	fall = 3
	rise = 3
	// startChecks is the number of failed checks for which a new or restarted edge counts as starting.
	startChecks = 30
	// rememberFor is how long an edge that left is remembered. If it returns, it is one that recovers.
	rememberFor = 24 * time.Hour
	// recoveryTime is how long a recovery is reported, longer than it takes.
	recoveryTime = 5 * time.Minute
	maxEdges     = 1024
	// firstChecks is how long a new observer says nothing, unless it has checked all edges before.
	firstChecks = 5 * time.Second
)

// result is the outcome of a check: why viewers cannot use the edge, and why they cannot use HTTP/3. Both
// are empty if all is well.
type result struct{ fault, http3 string }

// tracker turns health checks into observations. It is a pure state machine.
type tracker struct {
	edges   map[model.NodeName]*tracked
	last    []steering.Observation // the last ones while any edge answered
	started time.Time              // when it first saw edges
	// answered is whether any edge has ever answered. If not, this node's results are unreliable.
	answered bool
}

type tracked struct {
	incarnation   uint64
	version       string
	checked       bool // since it started
	worked        bool // since it started
	returning     bool // it has worked before it was away
	fails, passes int
	noHTTP3       int // fails over HTTP/3 alone
	down          bool
	reason        string
	since         time.Time
	recovered     time.Time
	left          time.Time // zero while it is in the cluster
}

// starting reports whether the edge is probably still starting: edges join the cluster before they are ready.
func (e *tracked) starting() bool { return !e.worked && e.fails < startChecks }

func newTracker() *tracker { return &tracker{edges: map[model.NodeName]*tracked{}} }

// view notes which edges are in the cluster. One that has returned or restarted is recovering, unless it was
// switched to another release: that gets no viewers until it has passed a trial.
func (t *tracker) view(edges []model.Node, now time.Time) {
	if t.started.IsZero() && len(edges) > 0 {
		t.started = now
	}
	here := map[model.NodeName]bool{}
	for _, n := range edges {
		here[n.Name] = true
		e, known := t.edges[n.Name]
		switch {
		case !known && len(t.edges) < maxEdges:
			t.edges[n.Name] = &tracked{incarnation: n.Incarnation, version: n.Version}
		case known && (e.incarnation != n.Incarnation || !e.left.IsZero()):
			planned := n.Version != e.version
			*e = tracked{incarnation: n.Incarnation, version: n.Version, returning: (e.worked || e.returning) && !planned}
			if e.returning {
				e.recovered = now
			}
		}
	}
	for name, e := range t.edges {
		switch {
		case here[name]:
		case e.left.IsZero():
			e.left = now
		case now.Sub(e.left) > rememberFor:
			delete(t.edges, name)
		}
	}
}

// check notes the result of a check. The first one after an edge has started decides at once.
func (t *tracker) check(n model.Node, r result, now time.Time) {
	e := t.edges[n.Name]
	if e == nil || e.incarnation != n.Incarnation {
		return
	}
	if r.fault == "" {
		e.fails, e.passes = 0, e.passes+1
		if !e.worked || e.down && e.passes >= rise { // a new edge may have been checked too early
			if e.worked || e.returning {
				e.recovered = now
			}
			e.worked, e.down, e.reason = true, false, ""
			t.answered = true
		}
		if e.noHTTP3++; r.http3 == "" {
			e.noHTTP3 = 0
		}
		switch {
		case e.down:
		case e.noHTTP3 == 0:
			e.reason = ""
		case e.noHTTP3 == fall || e.reason == "" && e.noHTTP3 > fall:
			e.reason, e.since = r.http3, now
		}
	} else {
		e.fails, e.passes = e.fails+1, 0
		if !e.down && (e.fails >= fall || !e.checked) {
			e.down, e.reason, e.since = true, r.fault, now
		}
	}
	e.checked = true
}

// observations lists the observations to report. ok is false until this node has enough results. While no
// edge answers, the fault is most likely near this node: then the last observations are kept, and alone
// is true.
func (t *tracker) observations(now time.Time) (out []steering.Observation, alone, ok bool) {
	here, checked, answering := 0, 0, 0
	for name, e := range t.edges {
		if !e.left.IsZero() {
			continue
		}
		here++
		if e.checked {
			checked++
			if e.fails == 0 {
				answering++
			}
		}
		o := steering.Observation{Edge: name, Incarnation: e.incarnation, Down: e.down, Reason: e.reason}
		if e.reason != "" {
			o.Since = e.since
		}
		if now.Sub(e.recovered) < recoveryTime {
			o.Recovered = e.recovered
		}
		if o.Reason != "" || !o.Recovered.IsZero() {
			out = append(out, o)
		}
	}
	if !t.answered || checked < here && now.Sub(t.started) < firstChecks {
		return nil, false, false
	}
	if checked > 1 && answering == 0 {
		return t.last, true, true
	}
	slices.SortFunc(out, func(a, b steering.Observation) int { return strings.Compare(string(a.Edge), string(b.Edge)) })
	t.last = out
	return out, false, true
}
