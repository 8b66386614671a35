package cache

import (
	"github.com/maypok86/otter/v2"
)

// largestShare is the share of the memory that one blob may take: an eighth, because a larger one
// would evict too many others.
const largestShare = 8

// memory keeps complete blobs up to a limit in bytes. It prefers those requested often or recently
// (W-TinyLFU, docs/decisions on the segment cache), so it may drop a new blob at once.
type memory struct {
	blobs   *otter.Cache[string, []byte]
	largest int64
	metrics *Metrics
}

func newMemory(limit int64, m *Metrics) (*memory, error) {
	blobs, err := otter.New(&otter.Options[string, []byte]{
		MaximumWeight: uint64(limit),
		Weigher:       func(_ string, v []byte) uint32 { return uint32(len(v)) }, // maxBlobBytes fits
		OnDeletion: func(e otter.DeletionEvent[string, []byte]) {
			m.memoryBytes.Sub(float64(len(e.Value)))
			if e.WasEvicted() {
				m.evicted.WithLabelValues("memory").Inc()
			}
		},
	})
	if err != nil {
		return nil, err
	}
	return &memory{blobs: blobs, largest: max(limit/largestShare, 1), metrics: m}, nil
}

func (m *memory) get(cid string) []byte {
	v, _ := m.blobs.GetIfPresent(cid)
	return v
}

// has reports whether a blob is in memory. It does not count as a request.
func (m *memory) has(cid string) bool {
	_, ok := m.blobs.GetEntryQuietly(cid)
	return ok
}

// peek is like get, but does not count as a request.
func (m *memory) peek(cid string) []byte {
	e, ok := m.blobs.GetEntryQuietly(cid)
	if !ok {
		return nil
	}
	return e.Value
}

// add keeps v, which must not be modified afterwards.
func (m *memory) add(cid string, v []byte) {
	if int64(len(v)) > m.largest {
		return
	}
	if _, isNew := m.blobs.SetIfAbsent(cid, v); isNew {
		m.metrics.memoryBytes.Add(float64(len(v)))
	}
}

func (m *memory) remove(cid string) { m.blobs.Invalidate(cid) }
