package edge

import "time"

// cursorKeep is how long a feed's cursor is kept after it last moved, so that those of publishers that have left do not
// accumulate. Without its cursor, an edge that starts rechecks everything that depends on the feed.
const cursorKeep = 400 * 24 * time.Hour

// expiringBucket stores rows that expire; a *kv.Bucket is one.
type expiringBucket interface {
	Get(key []byte) ([]byte, error)
	PutTTL(key, value []byte, ttl time.Duration) error
}

// cursorStore implements actors/ledger.Store.
type cursorStore struct{ expiringBucket }

func (s cursorStore) Put(key, value []byte) error { return s.PutTTL(key, value, cursorKeep) }
