package gateinfo

import (
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

const (
	// maxEntries bounds the contracts in memory, and likewise the sales. Only creators add to them, by their gates and offers.
	maxEntries = 4096
	// maxQueued bounds the keys that wait to be read. A later lookup queues the rest.
	maxQueued = 256
)

// entry is the latest answer for a key.
type entry[V any] struct {
	value  V
	read   time.Time     // zero if there is no answer yet
	ttl    time.Duration // of the answer
	due    time.Time     // from then on, a lookup queues the key again
	queued bool          // or being read
	failed bool          // the latest read
}

// table is a cache with a queue of the keys to read. Cache.mu guards it.
type table[K comparable, V any] struct {
	entries *simplelru.LRU[K, entry[V]]
	queue   []K
}

func newTable[K comparable, V any]() table[K, V] {
	entries, _ := simplelru.NewLRU[K, entry[V]](maxEntries, nil) // fails only for a size below 1
	return table[K, V]{entries: entries}
}

// get returns a key's entry. If that is missing or due, it queues the key and signals wake.
func (t *table[K, V]) get(key K, wake chan<- struct{}) entry[V] {
	e, _ := t.entries.Get(key)
	if e.queued || time.Now().Before(e.due) || len(t.queue) == maxQueued {
		return e
	}
	e.queued = true
	t.entries.Add(key, e)
	t.queue = append(t.queue, key)
	select {
	case wake <- struct{}{}:
	default:
	}
	return e
}

func (t *table[K, V]) put(key K, value V, ttl time.Duration) {
	now := time.Now()
	t.entries.Add(key, entry[V]{value: value, read: now, ttl: ttl, due: now.Add(ttl)})
}

// fail keeps the previous answer.
func (t *table[K, V]) fail(key K) {
	e, _ := t.entries.Peek(key)
	e.queued, e.failed, e.due = false, true, time.Now().Add(retryAfter)
	t.entries.Add(key, e)
}

// take empties the queue into batches of at most size keys of one chain. A key whose latest read failed gets a batch
// of its own, so that one broken contract cannot keep the others from being read.
func take[K comparable, V any, C comparable](t *table[K, V], size int, chainOf func(K) C) (batches [][]K) {
	open := map[C]int{}
	for _, key := range t.queue {
		if e, _ := t.entries.Peek(key); e.failed {
			batches = append(batches, []K{key})
			continue
		}
		i, ok := open[chainOf(key)]
		if !ok || len(batches[i]) == size {
			i = len(batches)
			open[chainOf(key)], batches = i, append(batches, nil)
		}
		batches[i] = append(batches[i], key)
	}
	t.queue = nil
	return batches
}
