package origin

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// edgeRunning implements origin/events/activity.Running. A node's incarnation is the time of its start.
func (r *role) edgeRunning(edge model.NodeName, since time.Time) bool {
	for _, n := range r.Members.View().With(model.EdgeRole) {
		if n.Name == edge {
			return n.Incarnation <= uint64(since.UnixMilli())
		}
	}
	return false
}
