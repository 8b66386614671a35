package memo

import (
	"slices"
	"sync"
)

// keysPerLoad keeps a load short, so that few of them overlap with a write.
const keysPerLoad = 1_000

// Mirror keeps rows of a database in memory, and remembers which are missing. It is never out of date, as long as all
// writes go through this process and call Forget. Safe for concurrent use.
type Mirror[K comparable, V any] struct {
	limit int
	load  func([]K) (map[K]V, error)

	mu     sync.Mutex // guards the rest
	rows   map[K]V    // the zero value for a missing row
	writes int
}

// NewMirror returns a Mirror that starts over when it has limit rows. load returns those that exist.
func NewMirror[K comparable, V any](limit int, load func([]K) (map[K]V, error)) *Mirror[K, V] {
	return &Mirror[K, V]{limit: limit, load: load, rows: map[K]V{}}
}

// Get returns a value for each key: the zero value if it has no row.
func (m *Mirror[K, V]) Get(keys []K) (map[K]V, error) {
	out := make(map[K]V, len(keys))
	var unknown []K
	m.mu.Lock()
	for _, key := range keys {
		if v, known := m.rows[key]; known {
			out[key] = v
		} else {
			unknown = append(unknown, key)
		}
	}
	m.mu.Unlock()
	for some := range slices.Chunk(unknown, keysPerLoad) {
		if err := m.fill(some, out); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func (m *Mirror[K, V]) fill(keys []K, out map[K]V) error {
	m.mu.Lock()
	before := m.writes
	m.mu.Unlock()
	loaded, err := m.load(keys)
	if err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.rows)+len(keys) > m.limit {
		clear(m.rows)
	}
	for _, key := range keys {
		out[key] = loaded[key]
		if m.writes == before { // otherwise it may have been read before that write
			m.rows[key] = loaded[key]
		}
	}
	return nil
}

// Forget must be called after each write of some rows, also one that has failed.
func (m *Mirror[K, V]) Forget(keys ...K) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.writes++
	for _, key := range keys {
		delete(m.rows, key)
	}
}
