package catalog

import (
	"sync"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// defaultMaxRecords stops a runaway script. The records are the creators' own and never expire, so it is far above
// any library. Concurrent requests can exceed it by a few.
const defaultMaxRecords = 1_000_000

// roomForVideo fails with TooMany if the catalog is full. A video's file can be replaced even then.
func (c *Catalog) roomForVideo(v model.Video) error {
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	if v.Replaces != nil {
		return nil
	}
	return c.room(len(c.index.byID), "videos: delete some, or add an origin")
}

// counts has upper bounds for the numbers of records in buckets.
type counts struct {
	mu     sync.Mutex
	atMost map[*kv.Bucket]int
}

// roomIn makes room for one record, or fails with TooMany if a bucket is full. What names its records, and says what to
// do. It counts them only the first time, and when the bucket may be full.
func (c *Catalog) roomIn(b *kv.Bucket, what string) error {
	c.counts.mu.Lock()
	defer c.counts.mu.Unlock()
	n, counted := c.counts.atMost[b]
	if !counted || n >= c.cfg.MaxRecords {
		n = 0
		if err := b.Sizes(func([]byte, int64) { n++ }); err != nil {
			return fault.Wrap("origin/catalog.roomIn", err)
		}
	}
	if c.counts.atMost == nil {
		c.counts.atMost = map[*kv.Bucket]int{}
	}
	c.counts.atMost[b] = n + 1
	return c.room(n, what)
}

func (c *Catalog) room(n int, what string) error {
	if n < c.cfg.MaxRecords {
		return nil
	}
	return fault.New("origin/catalog.room", fault.TooMany, "this origin has reached its limit of %d %s", c.cfg.MaxRecords, what)
}
