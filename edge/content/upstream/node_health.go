package upstream

import (
	"maps"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// avoidTime is how long a node that failed is tried last. It is long enough that not every
	// block waits for that node, and short enough to notice its recovery.
	avoidTime = 2 * time.Second
	// corruptAvoidTime replaces avoidTime for a node that sent wrong bytes.
	corruptAvoidTime = time.Minute
	// maxUnhealthy is the number of nodes above which expired records are removed.
	maxUnhealthy = 256
)

// nodeHealth remembers which nodes failed recently. Safe for concurrent use.
type nodeHealth struct {
	avoidTime time.Duration // the constant, except in tests
	log       *zap.Logger

	mu    sync.Mutex // guards nodes
	nodes map[model.NodeName]healthRecord
}

type healthRecord struct {
	avoidUntil time.Time
	slow       time.Time // when the node was first slow since its last success; zero if it was not
}

// record records the result of a call.
func (h *nodeHealth) record(node model.NodeName, err error, now time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	r := h.nodes[node]
	switch {
	case fault.KindOf(err) == fault.Corrupt:
		r.avoidUntil = now.Add(corruptAvoidTime)
	case err != nil && retryable(err):
		if now.After(r.avoidUntil) { // one line, however many viewers wait for the node
			h.log.Warn("node failed", zap.String("peer", string(node)), zap.Error(err))
		}
		r.avoid(now.Add(h.avoidTime))
	default:
		r.slow = time.Time{}
	}
	h.set(node, r, now)
}

// recordOvertaken avoids an origin that was slower to respond than one that was asked later. It may only be further away.
func (h *nodeHealth) recordOvertaken(node model.NodeName, now time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()

	r := h.nodes[node]
	if now.After(r.avoidUntil) {
		h.log.Warn("node is slow: another one answered first", zap.String("peer", string(node)))
	}
	r.avoid(now.Add(h.avoidTime))
	h.set(node, r, now)
}

// recordSlow records that a node was slower to respond than another one that was asked later. The
// request to the slow node began at begun. An edge of the region is avoided only if that happens
// twice, because its deputy would fetch from an origin what the edge has already fetched. The
// second request must have begun after the edge was first slow.
func (h *nodeHealth) recordSlow(node model.NodeName, begun, now time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	r := h.nodes[node]
	switch {
	case r.slow.IsZero():
		r.slow = now
	case begun.After(r.slow):
		r.slow = time.Time{}
		r.avoid(now.Add(h.avoidTime))
	}
	h.set(node, r, now)
}

// avoidUntil avoids a node for longer than its failure would cause.
func (h *nodeHealth) avoidUntil(node model.NodeName, until time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()

	r := h.nodes[node]
	r.avoid(until)
	h.set(node, r, time.Now())
}

func (r *healthRecord) avoid(until time.Time) {
	if until.After(r.avoidUntil) {
		r.avoidUntil = until
	}
}

// set stores or removes the record of a node. The caller holds h.mu.
func (h *nodeHealth) set(node model.NodeName, r healthRecord, now time.Time) {
	if h.nodes == nil {
		h.nodes = map[model.NodeName]healthRecord{}
	}
	if len(h.nodes) > maxUnhealthy {
		maps.DeleteFunc(h.nodes, func(_ model.NodeName, r healthRecord) bool { return now.After(r.avoidUntil) })
	}
	if r.slow.IsZero() && now.After(r.avoidUntil) {
		delete(h.nodes, node)
		return
	}
	h.nodes[node] = r
}

// avoids reports whether a node is to be avoided now.
func (h *nodeHealth) avoids(node model.NodeName, now time.Time) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return now.Before(h.nodes[node].avoidUntil)
}

// sort moves the nodes to avoid to the end.
func (h *nodeHealth) sort(nodes []model.Node, now time.Time) []model.Node {
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.nodes) == 0 {
		return nodes
	}
	var healthy, avoided []model.Node
	for _, n := range nodes {
		if now.Before(h.nodes[n.Name].avoidUntil) {
			avoided = append(avoided, n)
		} else {
			healthy = append(healthy, n)
		}
	}
	return append(healthy, avoided...)
}
