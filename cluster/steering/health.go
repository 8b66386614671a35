package steering

import (
	"cmp"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Observation is one observer's report on an unhealthy edge.
type Observation struct {
	Edge        model.NodeName `json:"-"`
	Incarnation uint64         `json:"-"` // of the edge; an observation about a former one does not count
	Observer    model.NodeName `json:"observer"`
	Down        bool           `json:"down"` // viewers cannot use the edge
	Reason      string         `json:"reason,omitempty"`
	Since       time.Time      `json:"since"`
	// Recovered is when the edge returned after it was away; zero if it was not, or long ago.
	Recovered time.Time `json:"-"`
}

// Health combines the observers' reports on an edge.
type Health struct {
	Down         bool
	FailedTrial  bool          // it is down because an observer has found its release bad
	NoHTTP3      bool          // it answers over HTTP/2 alone
	Since        time.Time     // zero if no observer has trouble with it
	Observations []Observation // of the observers that have
}

// String describes the problem; it is empty for a healthy edge.
func (h Health) String() string {
	if len(h.Observations) == 0 {
		return ""
	}
	var names []string
	for _, o := range h.Observations {
		names = append(names, string(o.Observer))
	}
	who, since := strings.Join(names, ", "), h.Since.UTC().Format("15:04:05")
	switch {
	case h.Down:
		return who + ": " + h.Observations[0].Reason + ", since " + since
	case h.NoHTTP3:
		return who + ": " + h.Observations[0].Reason + " (+20 ms), since " + since
	}
	return "only " + who + ": " + h.Observations[0].Reason + ", since " + since
}

// Report holds one observer's observations of all edges.
type Report struct {
	Observer     model.NodeName
	Observations []Observation // about the edges that it has trouble with, or had until a short while ago
	// Alone says that no edge answers the observer, so the fault is most likely near it. The observations
	// are then from the time when one did, and count only if all observers are alone.
	Alone bool
}

// maxAddresses is how many addresses of an edge are checked.
const maxAddresses = 4

// Addresses lists the host:port at which observers check an edge, none if its public URL is invalid.
func Addresses(n model.Node) (out []string) {
	u, err := url.Parse(n.PublicURL)
	if err != nil || u.Hostname() == "" {
		return nil
	}
	port := cmp.Or(u.Port(), "443")
	for _, a := range n.Public[:min(len(n.Public), maxAddresses)] {
		out = append(out, net.JoinHostPort(a.String(), port))
	}
	if len(out) == 0 {
		return []string{net.JoinHostPort(u.Hostname(), port)}
	}
	return out
}

// locate adds the addresses that were tried to the reason of a failed check. They would take too much room in a note.
func locate(reason string, n model.Node) string {
	if strings.Contains(reason, "not ready") { // the edge has answered
		return reason
	}
	if tried := Addresses(n); len(tried) > 0 {
		return reason + " at " + strings.Join(tried, " and ")
	}
	return reason
}

// failedTrial returns the health of an edge that has failed its trial. One observer's word is enough, because it has
// compared the edge with another one. It returns false for other edges.
func failedTrial(n model.Node, verdicts []Report) (Health, bool) {
	for _, r := range verdicts {
		for _, o := range r.Observations {
			if o.Edge == n.Name && o.Incarnation == n.Incarnation && o.Down {
				o.Observer, o.Reason = r.Observer, "failed its trial: "+o.Reason
				return Health{Down: true, FailedTrial: true, Since: o.Since, Observations: []Observation{o}}, true
			}
		}
	}
	return Health{}, false
}

// merge combines the reports about an edge. It is down only if all observers say so: one of them may have
// a fault in its own network. Observers do not judge edges on their own node.
func merge(n model.Node, reports []Report) (h Health, recovered time.Time) {
	observers, noHTTP3 := 0, 0
	judges := slices.ContainsFunc(reports, func(r Report) bool { return r.Observer != n.Name && !r.Alone })
	for _, r := range reports {
		if r.Observer == n.Name || r.Alone && judges {
			continue
		}
		observers++
		for _, o := range r.Observations {
			if o.Edge != n.Name || o.Incarnation != n.Incarnation {
				continue
			}
			if o.Recovered.After(recovered) {
				recovered = o.Recovered
			}
			if o.Reason == "" {
				continue
			}
			o.Observer, o.Reason = r.Observer, locate(o.Reason, n)
			h.Observations = append(h.Observations, o)
			if !o.Down {
				noHTTP3++
			}
		}
	}
	if len(h.Observations) == 0 {
		return h, recovered
	}
	slices.SortFunc(h.Observations, func(a, b Observation) int {
		return cmp.Or(a.Since.Compare(b.Since), strings.Compare(string(a.Observer), string(b.Observer)))
	})
	all := len(h.Observations) == observers
	h.Down = all && noHTTP3 == 0
	h.NoHTTP3 = all && noHTTP3 > 0
	h.Since = h.Observations[len(h.Observations)-1].Since // since when all of them agree
	return h, recovered
}
