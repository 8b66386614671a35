package closing

import (
	"hash/maphash"
	"maps"
	"sync"
	"sync/atomic"
	"time"
)

// shards is large enough that a purge holds each lock for well under a millisecond.
const shards = 1024

// table remembers ids until they expire, in 15 to 30 bytes each. Safe for concurrent use.
type table struct {
	seed   maphash.Seed
	size   atomic.Int64
	shards [shards]shard
}

type shard struct {
	mu    sync.Mutex        // guards until
	until map[idHash]uint32 // Unix time
}

// idHash is two halves, because a uint64 would pad each entry from 12 to 16 bytes.
type idHash struct{ high, low uint32 }

func newTable() *table { return &table{seed: maphash.MakeSeed()} }

func (t *table) locate(id string) (*shard, idHash) {
	sum := maphash.String(t.seed, id)
	return &t.shards[sum%shards], idHash{uint32(sum >> 32), uint32(sum)}
}

// len includes the expired ids that were not purged yet.
func (t *table) len() int { return int(t.size.Load()) }

// get returns when an id expires, rounded up to a second.
func (t *table) get(id string) (until time.Time, isKnown bool) {
	s, key := t.locate(id)
	s.mu.Lock()
	defer s.mu.Unlock()

	seconds, isKnown := s.until[key]
	return time.Unix(int64(seconds), 0), isKnown
}

// put adds an id, or postpones its expiry.
func (t *table) put(id string, until time.Time) {
	s, key := t.locate(id)
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.until == nil {
		s.until = map[idHash]uint32{}
	}
	old, isKnown := s.until[key]
	s.until[key] = max(old, uint32(until.Unix()+1))
	if !isKnown {
		t.size.Add(1)
	}
}

// purge removes the ids that have expired.
func (t *table) purge(now time.Time) {
	for i := range t.shards {
		t.size.Add(-int64(t.shards[i].purge(uint32(now.Unix()))))
	}
}

func (s *shard) purge(now uint32) (removed int) {
	s.mu.Lock()
	defer s.mu.Unlock()

	before := len(s.until)
	maps.DeleteFunc(s.until, func(_ idHash, until uint32) bool { return until < now })
	if len(s.until) == 0 {
		s.until = nil // a map never shrinks
	}
	return before - len(s.until)
}
