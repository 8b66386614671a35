package rollout

import (
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Member is a node of the cluster with its own report.
type Member struct {
	model.Node                     // a standby origin has the origin role here
	Drained    bool                // by an order that the cluster keeps
	Releases   *model.NodeReleases // nil if it did not answer
	Error      string              // why it did not
}

// Survey is what an origin sees of the cluster at one moment.
type Survey struct {
	Self    model.NodeName
	Members []Member         // by name; also those that are away, but no workers
	Removed []model.NodeName // nodes of the plan that an operator has removed
	Shows   []model.VideoID  // that are running on this origin
}

// member returns the node with a name. One that the origin has not heard of is away.
func (s Survey) member(name model.NodeName) Member {
	if i, found := slices.BinarySearchFunc(s.Members, Member{Node: model.Node{Name: name}}, byName); found {
		return s.Members[i]
	}
	return Member{Node: model.Node{Name: name}}
}

// staged returns when each version was last staged, and how many nodes have it. A release that a commit has
// replaced, or that was withdrawn, has no time and does not count.
func (s Survey) staged() (at map[string]time.Time, holders map[string]int) {
	at, holders = map[string]time.Time{}, map[string]int{}
	for _, m := range s.Members {
		if m.Releases == nil {
			continue
		}
		holders[m.Releases.Running]++
		for _, r := range m.Releases.Staged {
			if !r.StagedAt.IsZero() {
				holders[r.Version]++
			}
			if r.StagedAt.After(at[r.Version]) {
				at[r.Version] = r.StagedAt
			}
		}
	}
	return at, holders
}

// refusedByAll reports whether some nodes have a version, and all of those refuse it.
func (s Survey) refusedByAll(version string) bool {
	return slices.ContainsFunc(s.Members, func(m Member) bool { return m.release(version) != nil }) && !s.accepted(version)
}

// accepted reports whether any node runs a version, or could.
func (s Survey) accepted(version string) bool {
	return slices.ContainsFunc(s.Members, func(m Member) bool {
		r := m.release(version)
		return m.runs(version) || r != nil && r.Problem == ""
	})
}

// release returns a staged release, nil if the node has none with that version.
func (m Member) release(version string) *model.Release {
	if m.Releases == nil {
		return nil
	}
	if i := slices.IndexFunc(m.Releases.Staged, func(r model.Release) bool { return r.Version == version }); i >= 0 {
		return &m.Releases.Staged[i]
	}
	return nil
}

// serves reports whether the node is an edge that gets new viewers.
func (m Member) serves() bool {
	return m.Has(model.EdgeRole) && m.Releases != nil && m.Releases.Trial.Stage.InService() && !m.Draining && !m.Drained && m.Weight > 0
}

// runs reports whether the node answered with this version.
func (m Member) runs(version string) bool { return m.Releases != nil && m.Releases.Running == version }

// canRevert reports whether the node runs this version and has another to fall back to.
func (m Member) canRevert(version string) bool {
	return m.runs(version) && m.Releases.Staging && m.Releases.Committed != version
}

// silence says why the node did not answer.
func (m Member) silence() string {
	const remedy = ": start it, or remove it with 'streamgate cluster remove'"
	if m.Error == "" {
		return "is away" + remedy
	}
	return "does not answer (" + m.Error + ")" + remedy
}

// obstacle says why the node cannot switch to a version, with the remedy. It is empty if the node can, or runs it.
func (m Member) obstacle(version string) string {
	r := m.Releases
	switch {
	case r == nil:
		return m.silence()
	case r.Running == version:
		return ""
	case !r.Staging:
		return "does not stage upgrades: set node.staged_upgrades and restart it"
	case r.Running != r.Committed:
		return "runs " + r.Running + " from another rollout that is not committed: commit or undo that one. If it is lost, start it again with --version " + r.Running
	}
	switch staged := m.release(version); {
	case staged != nil && staged.Problem != "":
		return "refuses " + version + ": " + staged.Problem
	case staged == nil && version != "":
		return "has not staged " + version + ": install it there" + alternatives(r.Staged)
	}
	return ""
}

// alternatives names the releases that a node could run, for an operator who has mistyped a version.
func alternatives(staged []model.Release) string {
	var versions []string
	for _, r := range staged {
		if r.Problem == "" {
			versions = append(versions, r.Version)
		}
	}
	if len(versions) == 0 {
		return ""
	}
	return " (it has " + strings.Join(versions, ", ") + ")"
}
