package secrets

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

// minAccepted is how long an old secret is accepted at least: no login message lives longer.
const minAccepted = 24 * time.Hour

// report is what a node answered.
type report struct {
	edge    bool // only edges sign with the secrets
	origin  bool
	secrets []secret.Secret
	now     time.Time // on the node's clock
	login   time.Duration
	unsaved string
	err     error // why it did not answer
}

// has reports whether the node has all of these secrets, and signs with the first one.
func (r report) has(all []secret.Secret) bool {
	if r.err != nil || len(r.secrets) == 0 || r.secrets[0].ID != all[0].ID {
		return false
	}
	return !slices.ContainsFunc(all, func(s secret.Secret) bool {
		i := indexOf(r.secrets, s.ID)
		return i < 0 && (s.Until.IsZero() || r.now.Before(s.Until)) || i >= 0 && r.secrets[i].Retired.Before(s.Retired)
	})
}

// next returns the secrets of the cluster's next step, or the same ones if there is none. All nodes must
// have the current ones.
func next(own []secret.Secret, nodes map[model.NodeName]report, now time.Time) []secret.Secret {
	if newest := newestOf(own); newest.NewerThan(own[0]) {
		rest := slices.DeleteFunc(slices.Clone(own), func(s secret.Secret) bool { return s.ID == newest.ID })
		return append([]secret.Secret{newest}, rest...)
	}
	if own[0].Made.IsZero() || !slices.ContainsFunc(own[1:], inUse) {
		return own // made by hand, or settled
	}
	// Edges stopped signing with the old secrets at this time, each by its own clock.
	var stopped time.Time
	var login time.Duration
	for _, r := range nodes {
		if r.edge && r.err == nil {
			login = max(login, r.login)
			if r.now.After(stopped) {
				stopped = r.now
			}
		}
	}
	if stopped.IsZero() {
		stopped = now
	}
	out := slices.Clone(own)
	for i := range out[1:] {
		if s := &out[i+1]; inUse(*s) {
			s.Retired, s.Until, s.Login = stopped, stopped.Add(max(login, minAccepted)), login
		}
	}
	return out
}

// unknown returns the creation time of the newest orphaned secret: one that a node signs with but no
// origin has. It returns zero if there is none. A secret is orphaned if it was made while this origin
// was offline, by an origin that has since been lost.
func unknown(own []secret.Secret, nodes map[model.NodeName]report) time.Time {
	var made time.Time
	for _, n := range nodes {
		if len(n.secrets) == 0 || !n.secrets[0].NewerThan(newestOf(own)) {
			continue
		}
		if n.origin {
			return time.Time{}
		}
		made = later(made, n.secrets[0].Made)
	}
	return made
}

// inUse reports whether a secret still has no end.
func inUse(s secret.Secret) bool { return s.Retired.IsZero() }

func newestOf(all []secret.Secret) secret.Secret {
	newest := all[0]
	for _, s := range all[1:] {
		if s.NewerThan(newest) {
			newest = s
		}
	}
	return newest
}

// merge returns a node's secrets after an origin has sent it those of the cluster. The side that signs
// with the newer secret wins. Secrets that only the other side has are kept if they are newer still;
// older ones have expired or were never used. merge is idempotent.
func merge(own, told []secret.Secret) []secret.Secret {
	if len(told) == 0 {
		return own
	}
	current, other := told, own
	if own[0].NewerThan(told[0]) {
		current, other = own, told
	}
	byHand := current[0].Made.IsZero() // and so are both: such secrets have no order
	all := map[string]secret.Secret{}
	for _, s := range current {
		all[s.ID] = s
	}
	for _, s := range other {
		was, both := all[s.ID]
		if both {
			s.Retired, s.Until, s.Login = later(s.Retired, was.Retired), later(s.Until, was.Until), max(s.Login, was.Login)
		}
		if both || byHand || s.NewerThan(current[0]) {
			all[s.ID] = s
		}
	}
	first := all[current[0].ID]
	if byHand {
		first = all[own[0].ID]
	}
	delete(all, first.ID)
	first.Retired, first.Until, first.Login = time.Time{}, time.Time{}, 0
	rest := slices.SortedFunc(maps.Values(all), func(a, b secret.Secret) int {
		return cmp.Or(b.Made.Compare(a.Made), cmp.Compare(a.ID, b.ID))
	})
	return append([]secret.Secret{first}, rest...)
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

func indexOf(all []secret.Secret, id string) int {
	return slices.IndexFunc(all, func(s secret.Secret) bool { return s.ID == id })
}

func sortedNames(nodes map[model.NodeName]report) []model.NodeName {
	return slices.Sorted(maps.Keys(nodes))
}
