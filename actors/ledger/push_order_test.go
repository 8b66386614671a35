package ledger

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/cluster/fanout"
	"github.com/streamgate/streamgate/internal/model"
)

// awaitTurn returns a channel that gets how long the edge had to wait.
func awaitTurn(ctx context.Context, r *pushOrder, edge model.NodeName) <-chan time.Duration {
	began, came := time.Now(), make(chan time.Duration, 1)
	go func() {
		r.await(ctx, edge)
		came <- time.Since(began)
	}()
	return came
}

func TestEdgesWithAffectedSessionsAreServedFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		batch := fanout.Batch{Generation: 7, After: 3, Entries: make([]fanout.Entry, 2)}
		r := newPushOrder([]model.NodeName{"north", "south", "north"}, batch)
		if took := <-awaitTurn(t.Context(), r, "north"); took != 0 {
			t.Errorf("north waited %v", took)
		}
		other := awaitTurn(t.Context(), r, "west")
		time.Sleep(time.Millisecond) // fake time
		for _, a := range []struct {
			edge model.NodeName
			ack  fanout.Ack
		}{
			{"north", fanout.Ack{Generation: 7, Seq: 5}},
			{"north", fanout.Ack{Generation: 7, Seq: 5}}, // duplicate
			{"south", fanout.Ack{Generation: 7, Seq: 4}}, // of an earlier entry
			{"south", fanout.Ack{Generation: 6, Seq: 5}}, // of another generation
			{"west", fanout.Ack{Generation: 7, Seq: 5}},
		} {
			r.acked(a.edge, a.ack)
		}
		synctest.Wait()
		if len(other) != 0 {
			t.Error("west was served before south acknowledged")
		}
		r.acked("south", fanout.Ack{Generation: 7, Seq: 6})
		if took := <-other; took != time.Millisecond {
			t.Errorf("west waited %v", took)
		}
		if took := <-awaitTurn(t.Context(), r, "east"); took != 0 {
			t.Errorf("after all acknowledgements east waited %v", took)
		}
	})
}

func TestSilentEdgeDelaysOthersOnlyBriefly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newPushOrder([]model.NodeName{"gone"}, fanout.Batch{Generation: 1, Entries: make([]fanout.Entry, 1)})
		if took := <-awaitTurn(t.Context(), r, "west"); took != maxHeadStart {
			t.Errorf("west waited %v", took)
		}
		if took := <-awaitTurn(t.Context(), noOrder, "west"); took != 0 {
			t.Errorf("without an order west waited %v", took)
		}
	})
}
