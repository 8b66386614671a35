package edge

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// clusterWait is how long an edge that cannot reach its cluster or a chain holds viewers back.
	clusterWait = 3 * time.Second
	clusterPoll = 10 * time.Millisecond
)

// canDecide reports whether a starting edge has joined its cluster and knows the head of every chain that waiting players
// may need.
func (r *role) canDecide(views playback.Views) bool {
	for _, c := range r.Chains {
		if _, seen := views.Confirmed(c.ID); !seen && !slices.Contains(r.AddedChains, c.ID) {
			return false
		}
	}
	return r.Members.View().Epoch > 0
}

// startingEdge keeps an edge out of service, as a trial does, until it can decide who may watch. Players are redirected or
// wait meanwhile, which is better than a refusal: ffmpeg skips a segment that is refused.
type startingEdge struct {
	server.Standing
	started chan struct{}
}

// Trial implements server.Standing.
func (s startingEdge) Trial() (model.Trial, <-chan struct{}) {
	trial, changed := s.Standing.Trial()
	select {
	case <-s.started:
	default:
		if trial.Stage.InService() {
			return model.Trial{Stage: model.TrialWaiting}, s.started
		}
	}
	return trial, changed
}

// run ends the start when canDecide is true, or after clusterWait. It returns when ctx ends.
func (s startingEdge) run(ctx context.Context, canDecide func() bool) error {
	waiting, cancel := context.WithTimeout(ctx, clusterWait)
	defer cancel()
	for tick := time.Tick(clusterPoll); !canDecide() && waiting.Err() == nil; {
		select {
		case <-tick:
		case <-waiting.Done():
		}
	}
	close(s.started)
	<-ctx.Done()
	return nil
}
