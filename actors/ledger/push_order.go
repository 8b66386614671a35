package ledger

import (
	"context"
	"sync"
	"time"

	"github.com/streamgate/streamgate/cluster/fanout"
	"github.com/streamgate/streamgate/internal/model"
)

// maxHeadStart bounds how long the other edges wait for those whose sessions may end.
const maxHeadStart = 5 * time.Millisecond

// pushOrder is the order in which edges get one batch. Edges with sessions that the batch may end
// come first, so that the others do not delay them when CPU or bandwidth is short. Safe for
// concurrent use.
type pushOrder struct {
	generation uint64
	upTo       uint64 // last entry of the batch

	mu        sync.Mutex              // guards first
	first     map[model.NodeName]bool // edges that come first and have not acknowledged yet
	firstDone chan struct{}           // closed when first is empty
}

// noOrder lets all edges get a batch at once.
var noOrder = newPushOrder(nil, fanout.Batch{})

func newPushOrder(first []model.NodeName, b fanout.Batch) *pushOrder {
	r := &pushOrder{generation: b.Generation, upTo: b.After + uint64(len(b.Entries)), first: map[model.NodeName]bool{}, firstDone: make(chan struct{})}
	for _, name := range first {
		r.first[name] = true
	}
	if len(r.first) == 0 {
		close(r.firstDone)
	}
	return r
}

// await returns when the edge may get the batch.
func (r *pushOrder) await(ctx context.Context, edge model.NodeName) {
	r.mu.Lock()
	mine := r.first[edge]
	r.mu.Unlock()
	if mine {
		return
	}
	select {
	case <-r.firstDone:
		return
	default:
	}
	limit := time.NewTimer(maxHeadStart)
	defer limit.Stop()
	select {
	case <-r.firstDone:
	case <-limit.C:
	case <-ctx.Done():
	}
}

// acked notes that an edge has applied the batch.
func (r *pushOrder) acked(edge model.NodeName, a fanout.Ack) {
	if a.Generation != r.generation || a.Seq < r.upTo {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.first[edge] {
		return
	}
	if delete(r.first, edge); len(r.first) == 0 {
		close(r.firstDone)
	}
}
