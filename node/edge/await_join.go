package edge

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/cluster/membership"
)

// joinWait is how long an edge that cannot reach its cluster delays its port.
const joinWait = time.Second

// views is this node's view of the cluster; a *membership.Members is one.
type views interface {
	View() *membership.View
	Changed() <-chan struct{}
}

// awaitJoin returns when the node has joined its cluster, after joinWait, or when ctx ends. Until then it knows no watcher
// and no other edge, so it could only refuse a player, and ffmpeg skips a segment that is refused.
func awaitJoin(ctx context.Context, members views) {
	ctx, cancel := context.WithTimeout(ctx, joinWait)
	defer cancel()
	for changed := members.Changed(); members.View().Epoch == 0 && ctx.Err() == nil; changed = members.Changed() {
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
}
