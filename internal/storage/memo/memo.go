// Package memo has caches that never become stale. A Cache holds the results of a pure function by the content of its
// input, so that work which is the same for all viewers is done once. A Mirror holds what its owner has read from a store.
package memo

import (
	"bytes"
	"hash/maphash"
	"math"
	"sync"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

// entryBytes is what an entry counts besides its input, so that the limit holds for short inputs too.
const entryBytes = 512

// Cache holds results. They are shared: do not modify them. Safe for concurrent use. A nil Cache
// computes each result anew.
type Cache[T any] struct {
	seed     maphash.Seed
	maxBytes int

	mu      sync.Mutex // guards the rest
	entries *simplelru.LRU[uint64, entry[T]]
	bytes   int
}

type entry[T any] struct {
	input  []byte
	result func() (T, error)
}

// New returns a Cache that keeps the results for the latest maxBytes of input.
func New[T any](maxBytes int) *Cache[T] {
	c := &Cache[T]{seed: maphash.MakeSeed(), maxBytes: maxBytes}
	// Fails only for a size below 1. The callback runs under mu.
	c.entries, _ = simplelru.NewLRU(math.MaxInt, func(_ uint64, e entry[T]) { c.bytes -= len(e.input) + entryBytes })
	return c
}

// Get returns the result for an input, which may be an error. Concurrent callers share one call of compute.
func (c *Cache[T]) Get(input []byte, compute func() (T, error)) (T, error) {
	if c == nil {
		return compute()
	}
	return c.entryOf(input, compute).result()
}

func (c *Cache[T]) entryOf(input []byte, compute func() (T, error)) entry[T] {
	key := maphash.Bytes(c.seed, input)
	c.mu.Lock()
	defer c.mu.Unlock()
	e, found := c.entries.Get(key)
	if found && bytes.Equal(e.input, input) {
		return e
	}
	c.entries.Remove(key) // another input may have the same hash
	e = entry[T]{input: bytes.Clone(input), result: sync.OnceValues(compute)}
	c.entries.Add(key, e)
	c.bytes += len(input) + entryBytes
	for c.bytes > c.maxBytes {
		c.entries.RemoveOldest()
	}
	return e
}
