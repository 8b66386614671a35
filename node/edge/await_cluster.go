package edge

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/edge/playback"
)

const (
	// clusterWait is how long an edge that cannot reach its cluster or a chain delays its port.
	clusterWait = 3 * time.Second
	clusterPoll = 10 * time.Millisecond
)

// canAnswer reports whether a starting edge has more than a refusal for a player: it has joined its cluster, and either
// knows every chain's head or is on trial, when it sends players elsewhere.
func (r *role) canAnswer(views playback.Views) bool {
	trial, _ := r.Trial.Trial()
	for _, c := range r.Chains {
		if _, seen := views.Confirmed(c.ID); !seen && trial.Stage.InService() {
			return false
		}
	}
	return r.Members.View().Epoch > 0
}

// awaitCluster returns when canAnswer is true, after clusterWait, or when ctx ends. Connections wait meanwhile, which is
// better than a refusal: ffmpeg skips a segment that is refused.
func awaitCluster(ctx context.Context, canAnswer func() bool) {
	ctx, cancel := context.WithTimeout(ctx, clusterWait)
	defer cancel()
	for tick := time.Tick(clusterPoll); !canAnswer() && ctx.Err() == nil; {
		select {
		case <-tick:
		case <-ctx.Done():
		}
	}
}
