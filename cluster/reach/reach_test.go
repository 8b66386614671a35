package reach

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/model"
)

// oneEdge is a cluster with a single edge that stays.
type oneEdge struct{}

func (oneEdge) Self() model.Node           { return model.Node{Name: "origin"} }
func (oneEdge) Changed() <-chan struct{}   { return nil }
func (oneEdge) Share(string, []byte) error { return nil }
func (oneEdge) View() *membership.View {
	return &membership.View{Nodes: []model.Node{{Name: "edge", Roles: []model.Role{model.EdgeRole}, PublicURL: "https://edge.example"}}}
}

// checksOf returns the times of the first minute's checks of an edge that becomes ready at readyAt.
func checksOf(t *testing.T, readyAt time.Duration) (times []time.Duration) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		o, began := New(oneEdge{}, zap.NewNop()), time.Now()
		o.check = func(context.Context, model.Node) result {
			times = append(times, time.Since(began))
			if time.Since(began) < readyAt {
				return result{fault: "not ready"}
			}
			return result{}
		}
		if err := o.Run(ctx); err != nil {
			t.Error(err)
		}
	})
	return times
}

func TestStartingEdgeIsUsedSoonAfterItIsReady(t *testing.T) {
	for _, readyAt := range []time.Duration{time.Millisecond, time.Second, 5 * time.Second} {
		times := checksOf(t, readyAt)
		first, _ := slices.BinarySearch(times, readyAt)
		if late := times[first] - readyAt; late > 330*time.Millisecond {
			t.Errorf("ready after %v: noticed %v later", readyAt, late)
		}
		if next := times[first+1] - times[first]; next < interval {
			t.Errorf("ready after %v: an edge that works is checked again after %v", readyAt, next)
		}
	}
}

func TestEdgeThatNeverGetsReadyIsCheckedAtTheUsualInterval(t *testing.T) {
	times := checksOf(t, time.Hour)
	if last := times[len(times)-1] - times[len(times)-2]; last < interval {
		t.Errorf("it is checked again after %v", last)
	}
}
