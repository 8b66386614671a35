package priority_test

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/edge/content/priority"
)

// transfer takes turns until its test ends.
type transfer struct {
	*priority.Fetch
	running atomic.Bool
}

func begin(t *testing.T, q *priority.Queue, viewers int) *transfer {
	tr := &transfer{Fetch: q.Add()}
	for range viewers {
		tr.Join()
	}

	go func(ctx context.Context) {
		for ctx.Err() == nil {
			turn, end := tr.Turn(ctx)
			tr.running.Store(true)
			<-turn.Done()
			tr.running.Store(false)
			end()
		}
	}(t.Context())
	synctest.Wait()
	return tr
}

func (tr *transfer) want(t *testing.T, running bool, when string) {
	t.Helper()
	synctest.Wait()
	if tr.running.Load() != running {
		t.Fatalf("%s: want running %t", when, running)
	}
}

func TestPrefetchWaitsOnlyForTheViewersBeforeIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := priority.NewQueue()
		earlier, prefetch, later := begin(t, q, 1), begin(t, q, 0), begin(t, q, 1)
		prefetch.want(t, false, "behind a viewer")
		later.want(t, true, "a second viewer")

		earlier.Done()
		prefetch.want(t, true, "after that viewer")
	})
}

func TestPrefetchGivesWayToAViewerWhoHasWaitedASecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := priority.NewQueue()
		prefetch, viewer := begin(t, q, 0), begin(t, q, 1)
		time.Sleep(time.Second - time.Millisecond)
		prefetch.want(t, true, "at first")

		time.Sleep(time.Millisecond)
		prefetch.want(t, false, "after a second")
		viewer.want(t, true, "the viewer's own fetch")

		viewer.Done()
		viewer.Leave()
		prefetch.want(t, true, "after that viewer")
	})
}

func TestFetchIsUrgentOnlyWhileItHasViewers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := priority.NewQueue()
		begin(t, q, 1)
		time.Sleep(time.Second)
		prefetch := begin(t, q, 0)

		prefetch.Join()
		prefetch.Join()
		prefetch.Leave()
		prefetch.want(t, true, "with a viewer")

		prefetch.Leave()
		prefetch.want(t, false, "after the last one has left")
	})
}
