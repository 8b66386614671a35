package membership

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// expectedFor is how long a node that left is expected to return. After that it was most likely stopped
// permanently.
const expectedFor = time.Hour

// Absent lists the nodes that this process has seen and that are not in the view, by name.
// Removed nodes are not among them.
func (m *Members) Absent() []Gone { return absent(m.Gone(), m.View()) }

// Expected lists the absent nodes of a role that left within the last hour without draining.
// They may still be serving where this node cannot reach them, so an answer gathered from all
// nodes of the role is incomplete.
func (m *Members) Expected(r model.Role) []Gone { return expected(m.Absent(), r, time.Now()) }

func absent(gone []Gone, v *View) []Gone {
	return slices.DeleteFunc(gone, func(g Gone) bool {
		_, here := v.Node(g.Name) // the next view will be without it
		return here
	})
}

func expected(gone []Gone, r model.Role, now time.Time) []Gone {
	return slices.DeleteFunc(gone, func(g Gone) bool {
		return !g.Has(r) || g.Draining || now.Sub(g.Since) > expectedFor
	})
}
